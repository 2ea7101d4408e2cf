// The output of `synod check` for several models.
import type { Conclusion } from '@synod/checklist/internal';
import { thousands } from '@synod/tla';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours, wrapToTerminal } from '../../terminal/display.js';
import { escapeXml } from '../../terminal/junit-xml.js';
import { clearStatusLine } from '../../terminal/progress.js';
import { shardText } from '../../terminal/shard.js';
import type { ExploreFlags } from '../explore/flags.js';
import { plainPage, preformatted } from '../reports/plain-page.js';
import { publishResult } from '../reports/publish.js';
import { filesOf, type Plan } from './plan.js';
import { detailText, type Row } from './row.js';

interface Result {
  readonly rows: readonly Row[];
  readonly plan: Plan;
  readonly conclusion: Conclusion;
}

const labels = { violated: 'failed', inconclusive: 'inconclusive', passed: 'passed' } as const;
const colourNames = { violated: 'red', inconclusive: 'yellow', passed: 'green' } as const;

const hasPassed = ({ conclusion }: Row): boolean => conclusion.verdict === 'passed';

/** It names the module unless that is evident. */
function verdictText({ conclusion, outcome, model: { cfg, module } = {} }: Row): string {
  const isEvident = module === undefined || cfg?.startsWith(module.slice(0, -'.tla'.length)) !== false;
  return `${labels[conclusion.verdict]}: ${outcome}${isEvident ? '' : ` (${module})`}`;
}

/** Prints the heading, and then each row as soon as it is known. With --json, they are the progress on standard error. */
export function rowPrinter({ jobs }: Plan, { json, color }: ExploreFlags): (row: Row) => void {
  const print = json === true ? console.error : console.log;
  const style = colours(color && json !== true);
  const width = jobs.flatMap(filesOf).reduce((max, { length }) => Math.max(max, length), 'model'.length);
  const line = (name: string, states: string, time: string, verdict: string): string =>
    wrapToTerminal([name.padEnd(width), states.padStart(11), time.padStart(7), verdict].join('  '));
  if (jobs.length > 0) print(style.bold(line('model', 'states', 'time', 'verdict')));
  return (row) => {
    const { test, states, conclusion } = row;
    const verdict = style[colourNames[conclusion.verdict]](verdictText(row));
    clearStatusLine();
    print(
      line(
        test.name,
        states === undefined ? '–' : thousands(states),
        `${test.seconds.toFixed(1)} s`,
        verdict,
      ),
    );
  };
}

export async function printResult(result: Result, flags: ExploreFlags): Promise<void> {
  const { rows, plan, conclusion } = result;
  console.log(flags.json === true ? resultJson(result) : resultText(result, flags));
  await publishResult('check', conclusion, flags, {
    // Some CI servers reject a report without a test case, which an empty shard would have.
    cases: () =>
      rows.length > 0 ? rows.map(({ test }) => test) : [{ name: planLines(plan).join(', '), seconds: 0 }],
    annotations: () => Promise.resolve(rows.flatMap(({ annotations }) => annotations)),
    html: () => Promise.resolve(resultPage(result)),
  });
}

function planLines({ shard, ignoredFiles }: Plan): readonly string[] {
  return [
    ...(ignoredFiles.length === 0 ? [] : [`not part of any check: ${ignoredFiles.join(', ')}`]),
    ...(shard === undefined ? [] : [shardText(shard, 'files')]),
  ];
}

function totals(rows: readonly Row[]): string {
  const counts = Object.entries(labels).flatMap(([verdict, label]) => {
    const { length } = rows.filter(({ conclusion }) => conclusion.verdict === verdict);
    return length === 0 ? [] : [`${length} ${label}`];
  });
  return [...counts, `${rows.length} total`].join(', ');
}

function resultText({ rows, plan }: Result, { color, coverage }: ExploreFlags): string {
  const { bold } = colours(color);
  const notes = rows
    .filter(hasPassed)
    .flatMap((row) => (row.notes ?? []).map((note) => `${row.test.name}: ${note}`));
  const details = rows
    .filter((row) => (!hasPassed(row) || coverage === true) && detailText(row) !== row.outcome)
    .map(
      (row) =>
        `${bold(`${labels[row.conclusion.verdict].toUpperCase()} ${row.test.name}`)}\n${detailText(row)}`,
    );
  const sections = [[...notes, ...planLines(plan)].join('\n'), ...details, bold(totals(rows))];
  return `\n${sections.filter(Boolean).join('\n\n')}`;
}

function resultJson({ rows, plan: { shard, ignoredFiles }, conclusion }: Result): string {
  const models = rows.flatMap(({ model, result, outcome, test, conclusion: own }) => {
    if ((model?.cfg ?? model?.module) === undefined) return [];
    return JSON.parse(
      conclusionJson(own, { format: undefined, ...model, says: outcome, error: test.error, result }),
    ) as unknown;
  });
  const executions = rows.flatMap(({ model, result }) => (model === undefined ? [result] : []));
  return conclusionJson(conclusion, { shard, models, executions, ignoredFiles });
}

function resultPage({ rows, plan }: Result): string {
  const sections = rows
    .toSorted((a, b) => Number(hasPassed(a)) - Number(hasPassed(b)))
    .map((row) => {
      const summary = `<summary><b>${escapeXml(row.test.name)}</b> ${escapeXml(verdictText(row))}</summary>`;
      return `<details${hasPassed(row) ? '' : ' open'}>${summary}${preformatted(detailText(row))}</details>`;
    });
  return plainPage(
    `synod check: ${totals(rows)}`,
    [...sections, preformatted(planLines(plan).join('\n'))].join('\n'),
  );
}
