import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { thousands } from '@synod/tla/internal';
import { type Limits, run } from '../measure/process.js';
import { logProgress } from '../output/progress.js';
import { type Cells, markdownTable } from '../output/tables.js';
import { geometricMean, megabytes } from './large-models.js';
import type { CorpusModel } from './models.js';

interface Search {
  readonly seconds: number;
  readonly peakBytes: number | undefined;
  /** The output of `synod explore --json`. */
  readonly json: {
    readonly outcome?: string;
    readonly distinct?: number;
    readonly warnings?: readonly unknown[];
    readonly [field: string]: unknown;
  };
}

interface Pair {
  readonly name: string;
  readonly before: Search;
  readonly after: Search;
}

const headings: Cells = [
  'Model',
  'States',
  'Synod (s)',
  'Baseline (s)',
  'Speedup',
  'Peak RSS',
  'Peak RSS of baseline',
];
const comparedFields: readonly string[] = [
  'outcome',
  'name',
  'distinct',
  'generated',
  'depth',
  'path',
  'error',
  'exitCode',
];

/**
 * Lets a built clone search each model for some seconds, and times Synod up to as many states.
 *
 * @returns Markdown, and the models whose results differ
 */
export async function benchAgainstBaseline(
  models: readonly CorpusModel[],
  { root, baseline, seconds, ...limits }: Limits & { root: string; baseline: string; seconds: number },
): Promise<{ readonly text: string; readonly differing: readonly string[] }> {
  const long: Pair[] = [];
  const short: Pair[] = [];
  const differing: string[] = [];
  for (const model of models) {
    const before = await search(baseline, model, limits, '--timeout', String(seconds));
    const { outcome, distinct } = before.json;
    if (distinct === undefined) continue;
    const isLong = outcome === 'cancelled';
    const after = await search(
      root,
      model,
      limits,
      ...(isLong ? ['--limit', String(Math.max(1, distinct))] : []),
    );
    const isSame = isLong
      ? (after.json.distinct ?? 0) >= distinct
      : comparedFields.every((field) => isDeepStrictEqual(before.json[field], after.json[field]));
    const pair = { name: model.name, before, after };
    // A failed self-check changes nothing but the warnings.
    if (!isSame || (after.json.warnings?.length ?? 0) > (before.json.warnings?.length ?? 0))
      differing.push(model.name);
    (isLong ? long : short).push(pair);
    logProgress(
      [...cellsOf(pair), outcome, before.json['generated'], after.json['generated']].map(String).join('  '),
    );
  }
  const total = (side: 'before' | 'after'): string =>
    short.reduce((sum, pair) => sum + pair[side].seconds, 0).toFixed(0);
  const rows = [
    ...long.toSorted((a, b) => speedup(a) - speedup(b)).map(cellsOf),
    [
      `Geometric mean of ${long.length} models`,
      '',
      '',
      '',
      geometricMean(long.map(speedup)).toFixed(2),
      '',
      '',
    ],
  ];
  const summary = `The searches that end within ${seconds} s (${short.length}) take ${total('after')} s in total, and ${total('before')} s on the baseline.`;
  return { text: long.length === 0 ? summary : `${markdownTable(headings, rows)}\n\n${summary}`, differing };
}

async function search(
  root: string,
  { module, cfg, dir }: CorpusModel,
  limits: Limits,
  ...options: readonly string[]
): Promise<Search> {
  const args = [
    join(root, 'tools/trace/dist/bundle/main.js'),
    'explore',
    module,
    '--cfg',
    cfg,
    '--json',
    ...options,
  ];
  const { seconds, peakBytes, stdout } = await run(
    { command: process.execPath, arguments: args, cwd: dir },
    limits,
  );
  return { seconds, peakBytes, json: stdout.startsWith('{') ? (JSON.parse(stdout) as Search['json']) : {} };
}

const speedup = ({ before, after }: Pair): number => before.seconds / after.seconds;

function cellsOf(pair: Pair): Cells {
  const { name, before, after } = pair;
  const times = [after.seconds.toFixed(1), before.seconds.toFixed(1), speedup(pair).toFixed(2)];
  return [
    name,
    thousands(before.json.distinct ?? 0),
    ...times,
    megabytes(after.peakBytes),
    megabytes(before.peakBytes),
  ];
}
