// Coverage for the Paxos and Raft kits. They have no state graph, so their validators count situations instead.

import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import { type Colours, noColours } from '@synod/conformance/text';
import { escapeInvisible } from '@synod/conformance/text/internal';
import type { Project } from '@synod/models/internal';
import { counted, rejectOptions, thousands } from '@synod/tla/internal';
import type { TraceReport } from '@synod/validate';
import { concludeTraces } from '@synod/validate/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours } from '../../terminal/display.js';
import { plainTable } from '../../terminal/table.js';
import { writeToFile, writeToStandardOutput } from '../../terminal/write-output.js';
import { publishResult, verdictCase } from '../reports/publish.js';
import type { CoverageOptions } from './command.js';

interface Total {
  readonly name: string;
  readonly count: number;
  /** The number of runs that reach the situation. */
  readonly runs: number;
}

export async function situationCoverage(
  openProject: () => Promise<Project>,
  paths: readonly string[],
  options: CoverageOptions,
): Promise<Conclusion> {
  const { map, together, maxFrontier, timeout, out, merge, html, minActions, minSteps, minStates } = options;
  if ((merge ?? html ?? minActions ?? minSteps ?? minStates) !== undefined)
    rejectOptions(
      '--merge, --html and the thresholds need a model, and traces of ObservedPaxos, ObservedRaft and ObservedLog have none',
    );
  const timeoutMs = timeout === undefined ? undefined : timeout * 1000;
  const settings = {
    map,
    together,
    constant: options.constant,
    separately: options.separately,
    perDirectory: options.perDirectory,
    maxFrontier,
    timeoutMs,
    allow: options.allow,
    deny: options.deny,
    exclude: [out, options.junit].filter((file) => file !== undefined),
  };
  const { executions, conclusion } = await concludeTraces(paths, settings, { openProject });
  const excluded = executions.filter((report) => report.situations === undefined);
  const reasons = escapeInvisible(excluded).map(({ files, reason, divergence }) => {
    const cause =
      divergence === undefined
        ? (reason ?? 'it has another specification')
        : 'it diverges; run "synod validate" for details';
    return `${files.join(', ')}: excluded from coverage: ${cause}`;
  });
  for (const line of reasons) console.error(`synod: ${line}`);
  const runs = executions.length - excluded.length;
  const situations = totalsOf(executions);
  const json = `${conclusionJson(conclusion, { runs, situations })}\n`;
  if (out !== undefined) await writeToFile(out, [json]);
  if (options.json === true) await writeToStandardOutput([json]);
  else if (runs > 0)
    await writeToStandardOutput([
      `${situationsText(situations, runs, conclusion, colours(options.color))}\n`,
    ]);
  const text = [...reasons, situationsText(situations, runs, conclusion, noColours)].join('\n');
  await publishResult('coverage', conclusion, options, {
    cases: () => [verdictCase('situations', conclusion, { text })],
  });
  return conclusion;
}

function situationsText(
  situations: readonly Total[],
  runs: number,
  conclusion: Conclusion,
  paint: Colours,
): string {
  const rows = situations.map((total) => [
    total.name,
    thousands(total.runs),
    thousands(total.count),
    total.runs === 0 ? 'never reached' : '',
  ]);
  const reached = situations.filter(({ count }) => count > 0).length;
  return [
    plainTable(['situation', 'runs', 'times', ''], rows, paint),
    '',
    `${reached} of ${situations.length} situations reached in ${counted(runs, 'conforming run')}`,
    ...uncheckedLines(escapeInvisible(conclusion.unchecked)),
  ].join('\n');
}

function totalsOf(executions: readonly TraceReport[]): readonly Total[] {
  const totals = new Map<string, Total>();
  for (const { name, count } of executions.flatMap(({ situations = [] }) => situations)) {
    const earlier = totals.get(name) ?? { count: 0, runs: 0 };
    totals.set(name, { name, count: earlier.count + count, runs: earlier.runs + Math.sign(count) });
  }
  return [...totals.values()];
}
