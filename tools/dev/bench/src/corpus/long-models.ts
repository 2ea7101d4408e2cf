import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { logProgress } from '../output/progress.js';
import { type Cells, markdownTable } from '../output/tables.js';
import { type CheckerContext, type CheckerResult, runSynodOn, runTlcOn } from './checkers.js';
import { geometricMean, largeModelHeadings, megabytes, threadGain } from './large-models.js';
import type { CorpusModel, ModelSelection } from './models.js';

const minRuntime = '00:03:00';
const tlcSeconds = 60;

/** The manifests choose the models, so that the choice does not depend on Synod's speed. */
export const longestModel: ModelSelection = (entries) =>
  entries
    .filter(
      ({ mode, runtime = '' }) =>
        mode === 'exhaustive search' && /^\d/.test(runtime) && runtime >= minRuntime,
    )
    .toSorted((a, b) => `${a.runtime}`.localeCompare(`${b.runtime}`))
    .slice(-1);

/** The consensus systems of specula-org/specula-case-studies that have a long search, and that no engine was tuned on. */
const consensusSystems = [
  'aptosbft',
  'autobahn',
  'besu-qbft',
  'cometbft',
  'epaxos',
  'sofa-jraft',
  'substrate',
];

/**
 * Edits their cfg files, so pass the models of a copy.
 *
 * @throws InputError if one is missing, because the mean would then be that of other models
 */
export function selectConsensusModels(models: readonly CorpusModel[]): readonly CorpusModel[] {
  return consensusSystems.map((system) => {
    const name = `${system}/spec/MC`;
    const model = models.find((candidate) => candidate.name.endsWith(`/case-studies-${name}`));
    if (model === undefined) throw new InputError('corpus', `no clone in that directory has ${name}.cfg`);
    // A deadlock would end the search early.
    const cfg = join(model.dir, model.cfg);
    const text = readFileSync(cfg, 'utf8').replaceAll(/CHECK_DEADLOCK\s+\w+/g, '');
    writeFileSync(cfg, `CHECK_DEADLOCK FALSE\n${text}`);
    return { ...model, name, workers: 'auto' };
  });
}

interface LongRun {
  readonly name: string;
  readonly states: number;
  readonly tlc: CheckerResult;
  readonly synod: CheckerResult;
  readonly oneThread: CheckerResult;
}

/** Times both checkers up to the states that TLC finds in its first minute. @returns a Markdown table */
export async function benchLongModels(
  models: readonly CorpusModel[],
  context: CheckerContext,
  kind: 'long' | 'consensus' = 'long',
): Promise<string> {
  const runs: LongRun[] = [];
  const omitted: string[] = [];
  for (const model of models) {
    const { name } = model;
    const tlc = await runTlcOn(model, context, `-Dtlc2.TLC.stopAfter=${tlcSeconds}`);
    const { distinct: states } = tlc;
    if (states === undefined) {
      logProgress(`${name}: TLC: ${tlc.reason}`);
      omitted.push(`TLC gave no state count for ${name}.`);
      continue;
    }
    const runSynod = async (...options: readonly string[]): Promise<CheckerResult> => {
      const result = await runSynodOn(model, context, '--limit', String(states), ...options);
      if (result.distinct === states || (tlc.isPartial === true && result.isPartial === true)) return result;
      throw new Error(
        `${name}: Synod did not find TLC's ${states} states: ${result.reason ?? result.verdict}`,
      );
    };
    const run = { name, states, tlc, synod: await runSynod(), oneThread: await runSynod('--workers', '1') };
    logProgress(cellsOf(run).join('  '));
    runs.push(run);
  }
  const mean = geometricMean(runs.map(overTlc)).toFixed(1);
  const rows = [
    ...runs.toSorted((a, b) => overTlc(a) - overTlc(b)).map(cellsOf),
    [`Geometric mean of ${runs.length} ${kind} models`, '', '', '', mean, '', '', '', ''],
  ];
  return [markdownTable(headings, rows), ...omitted].join('\n\n');
}

const overTlc = ({ synod, tlc }: LongRun): number => tlc.seconds / synod.seconds;

const headings: Cells = [...largeModelHeadings, 'RSS per state (bytes)', 'Peak RSS of TLC'];

function cellsOf(run: LongRun): Cells {
  const { name, states, synod, tlc } = run;
  return [
    name,
    thousands(states),
    ...[synod.seconds, tlc.seconds, overTlc(run)].map((number) => number.toFixed(1)),
    threadGain(run.oneThread.seconds, synod.seconds),
    megabytes(synod.peakBytes),
    synod.peakBytes === undefined ? '' : thousands(Math.round(synod.peakBytes / states)),
    megabytes(tlc.peakBytes),
  ];
}
