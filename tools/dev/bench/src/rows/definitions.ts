import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ndjsonText, openGraph } from '@synod/conformance';
import { thousands } from '@synod/tla';
import { type TraceDetail, writeLargeDot, writeLargeTrace } from '../inputs/large-inputs.js';
import { type ModelFiles, type PaxosSize, type PropertySet, writePaxosModel } from '../inputs/paxos-model.js';
import type { BenchContext, Goal, Group, Row, Variant } from './row.js';
import {
  exploreVariant,
  type StateCounts,
  scriptVariant,
  synodCommand,
  tlcVariant,
  transcriptionVariant,
} from './variants.js';

/** Creates the rows of the chosen groups, generating only the inputs that they need. */
export async function createRows(
  selected: readonly Group[],
  bench: BenchContext,
  withLarge: boolean,
): Promise<readonly Row[]> {
  const factories: Readonly<Record<Group, () => Promise<readonly Row[]>>> = {
    explore: () => exploreRows(bench, withLarge),
    check: () => Promise.resolve(checkRows(bench)),
    read: () => readRows(bench),
    validate: () => validateRows(bench),
    growth: () => growthRows(bench, withLarge),
  };
  const rows: Row[] = [];
  for (const group of selected) rows.push(...(await factories[group]()));
  return rows;
}

/** Benchmarks reading TLC's exports: streaming through all states, and loading whole graphs in each format. */
async function readRows({ root, scratch }: BenchContext): Promise<readonly Row[]> {
  const traces = join(root, 'traces', 'tlc');
  const large = join(scratch, 'large.dot');
  const { states } = writeLargeDot(traces, large, 200_000_000);
  const small = join(scratch, 'small.dot');
  const { states: smallStates } = writeLargeDot(traces, small, 40_000_000);
  const ndjson = join(scratch, 'small.ndjson');
  await writeFile(ndjson, [...ndjsonText(await openGraph(small))].join(''));
  const decoded = await readRow('dot', 'DOT, streaming decode', 'decode-dot', large, states);
  return [
    { ...decoded, goal: { type: 'throughput', min: 100 } },
    // A fifth of the input must need the same peak memory, because nothing is retained.
    await readRow(
      'dot-small',
      'DOT (one fifth the size), streaming decode',
      'decode-dot',
      small,
      smallStates,
    ),
    await readRow('dot-graph', 'DOT, full graph load', 'open-graph', large, states),
    {
      ...(await readRow('ndjson-graph', 'NDJSON, full graph load', 'open-graph', ndjson, smallStates)),
      baseline: scriptVariant('JSON.parse of the lines', 'parse-json-lines', [ndjson], /^\d+ lines/m),
    },
  ];
}

async function readRow(id: string, task: string, script: string, file: string, states: number): Promise<Row> {
  return {
    id,
    group: 'read',
    task,
    subject: scriptVariant('synod', script, [file], new RegExp(`^${states} states`, 'm')),
    amount: { unit: 'MB', count: Math.round((await stat(file)).size / 1e6) },
  };
}

/** TLC's counts for Paxos with 3 and 4 ballots: specs/MCPaxosSmall and MCPaxosLarge. */
const threeBallots = { acceptors: 3, values: 2, ballots: 3, distinct: 185_369, generated: 1_361_380 };
const fourBallots = { acceptors: 3, values: 2, ballots: 4, distinct: 8_220_065, generated: 70_696_917 };

const sizes: readonly (PaxosSize & StateCounts)[] = [
  { acceptors: 3, values: 2, ballots: 2, distinct: 3921, generated: 23_563 },
  threeBallots,
  fourBallots,
  { acceptors: 4, values: 2, ballots: 2, distinct: 20_609, generated: 142_947 },
  { acceptors: 5, values: 2, ballots: 2, distinct: 701_505, generated: 6_147_491 },
];

/**
 * Benchmarks how states and time grow with the number of ballots and acceptors.
 *
 * @param withLarge whether to include 4 ballots; only the `explore` group compares that size with TLC
 */
async function growthRows(bench: BenchContext, withLarge: boolean): Promise<readonly Row[]> {
  const selected = sizes.filter(({ ballots }) => withLarge || ballots < 4);
  return Promise.all(
    selected.map(async (size): Promise<Row> => {
      const files = await writePaxosModel(join(bench.root, 'specs'), bench.scratch, size, 'none');
      return {
        id: `growth-${size.acceptors}-${size.ballots}`,
        group: 'growth',
        task: `${size.acceptors} acceptors, ${size.ballots} ballots, no properties`,
        subject: exploreVariant(bench, files, size),
        ...(size.ballots < 4 ? { baseline: tlcVariant(bench, files, size, 1) } : {}),
        amount: { unit: 'states', count: size.distinct },
      };
    }),
  );
}

/**
 * Benchmarks `synod check` of all committed models: with a cold cache, and with the cache that remains valid when only
 * the TypeScript has changed.
 */
function checkRows({ root }: BenchContext): readonly Row[] {
  const checkRow = (id: string, task: string, ...options: readonly string[]): Row => ({
    id,
    group: 'check',
    task: `synod check of all committed models, ${task}`,
    subject: { name: 'synod', command: synodCommand(root, ['check', ...options], ['conforms']) },
    goal: { type: 'duration', maxSeconds: 3 },
  });
  return [checkRow('check', 'cold cache', '--fresh'), checkRow('check-warm', 'warm cache')];
}

/** Benchmarks trace validation of MCPaxosTiny, with every engine and with very long traces. */
async function validateRows({ root, scratch }: BenchContext): Promise<readonly Row[]> {
  const trace = async (events: number, detail: TraceDetail): Promise<string> => {
    const file = join(scratch, `${detail}-${events}.ndjson`);
    await writeLargeTrace(join(root, 'traces', 'tlc'), file, events, detail);
    return file;
  };
  const validation = (engine: string, file: string): Variant => ({
    name: `${engine} engine`,
    command: synodCommand(
      root,
      ['validate', '--model', 'MCPaxosTiny', '--engine', engine, file],
      ['conforms'],
    ),
  });
  const lengths = await Promise.all(
    [100, 1000, 5000].map(async (events) => ({ events, file: await trace(events, 'full') })),
  );
  const rows = lengths.map(
    ({ events, file }): Row => ({
      id: `validate-${events}`,
      group: 'validate',
      task: `${thousands(events)} events, fully observed`,
      subject: validation('spec', file),
      baseline: validation('tlc', file),
      amount: { unit: 'events', count: events },
      ...(events === 5000 ? { goal: { type: 'speedup', min: 30 } satisfies Goal } : {}),
    }),
  );
  const engineRows = ['model', 'graph'].map(
    (engine): Row => ({
      id: `validate-${engine}`,
      group: 'validate',
      task: '5,000 events, fully observed',
      subject: validation(engine, lengths.at(-1)?.file ?? ''),
      amount: { unit: 'events', count: 5000 },
    }),
  );
  return [...rows, ...engineRows, ...(await millionEventRows(trace, (file) => validation('spec', file)))];
}

async function millionEventRows(
  trace: (events: number, detail: TraceDetail) => Promise<string>,
  validation: (file: string) => Variant,
): Promise<readonly Row[]> {
  const [fullTrace, actionsTrace] = [await trace(1_000_000, 'full'), await trace(1_000_000, 'actions')];
  const amount = { unit: 'events', count: 1_000_000 } as const;
  return [
    {
      id: 'validate-million',
      group: 'validate',
      task: '1,000,000 events, fully observed',
      subject: validation(fullTrace),
      baseline: scriptVariant('JSON.parse of the lines', 'parse-json-lines', [fullTrace], /^1000001 lines/m),
      amount,
      goal: { type: 'slowdown', max: 1.5 },
    },
    {
      id: 'validate-million-actions',
      group: 'validate',
      task: '1,000,000 events, action names only',
      subject: validation(actionsTrace),
      amount,
      goal: { type: 'duration', maxSeconds: 3 },
    },
  ];
}

/**
 * Benchmarks model checking, without and with invariants and refinement properties.
 *
 * @param withLarge whether to include 4 ballots, which takes TLC minutes
 */
async function exploreRows(bench: BenchContext, withLarge: boolean): Promise<readonly Row[]> {
  const files = (size: PaxosSize, properties: PropertySet): Promise<ModelFiles> =>
    writePaxosModel(join(bench.root, 'specs'), bench.scratch, size, properties);
  const [unchecked, checked] = [
    await files(threeBallots, 'none'),
    await files(threeBallots, 'Inv and Voting'),
  ];
  const exploration = (model: ModelFiles, counts: StateCounts): Row['subject'] =>
    exploreVariant(bench, model, counts);
  const states = { unit: 'states', count: threeBallots.distinct } as const;
  const rows: Row[] = [
    {
      id: 'small-unchecked',
      group: 'explore',
      task: '3 ballots, no properties',
      subject: exploration(unchecked, threeBallots),
      baseline: tlcVariant(bench, unchecked, threeBallots),
      amount: states,
      goal: { type: 'speedup', min: 15 },
    },
    {
      id: 'small-checked',
      group: 'explore',
      task: '3 ballots, Inv and refinement of Voting',
      subject: exploration(checked, threeBallots),
      baseline: tlcVariant(bench, checked, threeBallots, 1),
      amount: states,
      goal: { type: 'speedup', min: 40 },
    },
    {
      id: 'small-transcription',
      group: 'explore',
      task: '3 ballots, no properties, TypeScript transcription',
      subject: transcriptionVariant(bench, 'MCPaxosSmall', threeBallots),
      baseline: tlcVariant(bench, unchecked, threeBallots),
      amount: states,
      goal: { type: 'speedup', min: 1 },
    },
  ];
  return withLarge ? [...rows, ...(await largeRows(bench, files, exploration))] : rows;
}

async function largeRows(
  bench: BenchContext,
  files: (size: PaxosSize, properties: PropertySet) => Promise<ModelFiles>,
  exploration: (model: ModelFiles, counts: StateCounts) => Row['subject'],
): Promise<readonly Row[]> {
  const unchecked = await files(fourBallots, 'none');
  const checked = await files(fourBallots, 'Inv, Voting and Consensus');
  const amount = { unit: 'states', count: fourBallots.distinct } as const;
  return [
    {
      id: 'large-unchecked',
      group: 'explore',
      task: '4 ballots, no properties',
      subject: exploration(unchecked, fourBallots),
      baseline: tlcVariant(bench, unchecked, fourBallots, 1),
      amount,
      goal: { type: 'speedup', min: 30, maxPeakBytes: 3e9 },
    },
    {
      id: 'large-checked',
      group: 'explore',
      task: '4 ballots, Inv and both refinements',
      subject: { ...exploration(checked, fourBallots), maxRuns: 1 },
      amount,
      goal: { type: 'duration', maxSeconds: 90 },
    },
  ];
}
