import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ndjsonText, openGraph } from '@synod/conformance';
import { thousands } from '@synod/tla';
import { type Observed, writeLargeDot, writeLargeTrace } from '../inputs/large-inputs.js';
import { type Checked, type ModelFiles, type PaxosSize, writePaxosModel } from '../inputs/paxos-model.js';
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
  const decoded = await readRow('dot', 'DOT, every state decoded, nothing kept', 'decode-dot', large, states);
  return [
    { ...decoded, goal: { type: 'a second', atLeast: 100 } },
    // A fifth of the input must need the same peak memory, because nothing is retained.
    await readRow(
      'dot-small',
      'a fifth of that DOT, every state decoded, nothing kept',
      'decode-dot',
      small,
      smallStates,
    ),
    await readRow('dot-graph', 'DOT, the graph', 'open-graph', large, states),
    {
      ...(await readRow('ndjson-graph', 'NDJSON, the graph', 'open-graph', ndjson, smallStates)),
      baseline: scriptVariant('JSON.parse of the lines', 'parse-json-lines', [ndjson], /^\d+ lines/m),
    },
  ];
}

async function readRow(id: string, work: string, script: string, file: string, states: number): Promise<Row> {
  return {
    id,
    group: 'read',
    work,
    subject: scriptVariant('synod', script, [file], new RegExp(`^${states} states`, 'm')),
    amount: { of: 'MB', count: Math.round((await stat(file)).size / 1e6) },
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
      const files = await writePaxosModel(join(bench.root, 'specs'), bench.scratch, size, 'nothing');
      return {
        id: `growth-${size.acceptors}-${size.ballots}`,
        group: 'growth',
        work: `${size.acceptors} acceptors, ${size.ballots} ballots, bare`,
        subject: exploreVariant(bench, files, size),
        ...(size.ballots < 4 ? { baseline: tlcVariant(bench, files, size, 1) } : {}),
        amount: { of: 'states', count: size.distinct },
      };
    }),
  );
}

/**
 * Benchmarks `synod check` of all committed models: with a cold cache, and with the cache that remains valid when only
 * the TypeScript has changed.
 */
function checkRows({ root }: BenchContext): readonly Row[] {
  const checked = (id: string, work: string, ...options: readonly string[]): Row => ({
    id,
    group: 'check',
    work: `synod check of all committed models, ${work}`,
    subject: { name: 'synod', command: synodCommand(root, ['check', ...options], ['conforms']) },
    goal: { type: 'seconds', below: 3 },
  });
  return [
    checked('check', 'nothing known', '--fresh'),
    checked('check-again', 'exports and specifications as before'),
  ];
}

/** Benchmarks trace validation of MCPaxosTiny, with every engine and with very long traces. */
async function validateRows({ root, scratch }: BenchContext): Promise<readonly Row[]> {
  const trace = async (events: number, observed: Observed): Promise<string> => {
    const file = join(scratch, `${observed}-${events}.ndjson`);
    await writeLargeTrace(join(root, 'traces', 'tlc'), file, events, observed);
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
    [100, 1000, 5000].map(async (events) => ({ events, file: await trace(events, 'everything') })),
  );
  const rows = lengths.map(
    ({ events, file }): Row => ({
      id: `validate-${events}`,
      group: 'validate',
      work: `${thousands(events)} events, fully observed`,
      subject: validation('spec', file),
      baseline: validation('tlc', file),
      amount: { of: 'events', count: events },
      ...(events === 5000 ? { goal: { type: 'times faster', atLeast: 30 } satisfies Goal } : {}),
    }),
  );
  const engineRows = ['model', 'graph'].map(
    (engine): Row => ({
      id: `validate-${engine}`,
      group: 'validate',
      work: '5,000 events, fully observed',
      subject: validation(engine, lengths.at(-1)?.file ?? ''),
      amount: { of: 'events', count: 5000 },
    }),
  );
  return [...rows, ...engineRows, ...(await millionEventRows(trace, (file) => validation('spec', file)))];
}

async function millionEventRows(
  trace: (events: number, observed: Observed) => Promise<string>,
  validation: (file: string) => Variant,
): Promise<readonly Row[]> {
  const [everything, nothing] = [await trace(1_000_000, 'everything'), await trace(1_000_000, 'nothing')];
  const amount = { of: 'events', count: 1_000_000 } as const;
  return [
    {
      id: 'validate-million',
      group: 'validate',
      work: '1,000,000 events, fully observed',
      subject: validation(everything),
      baseline: scriptVariant('JSON.parse of the lines', 'parse-json-lines', [everything], /^1000001 lines/m),
      amount,
      goal: { type: 'times as long', atMost: 1.5 },
    },
    {
      id: 'validate-million-nothing',
      group: 'validate',
      work: '1,000,000 events, only the names of actions',
      subject: validation(nothing),
      amount,
      goal: { type: 'seconds', below: 3 },
    },
  ];
}

/**
 * Benchmarks model checking, without and with invariants and refinement properties.
 *
 * @param withLarge whether to include 4 ballots, which takes TLC minutes
 */
async function exploreRows(bench: BenchContext, withLarge: boolean): Promise<readonly Row[]> {
  const files = (size: PaxosSize, checked: Checked): Promise<ModelFiles> =>
    writePaxosModel(join(bench.root, 'specs'), bench.scratch, size, checked);
  const [bare, checked] = [await files(threeBallots, 'nothing'), await files(threeBallots, 'Inv and Voting')];
  const exploration = (model: ModelFiles, counts: StateCounts): Row['subject'] =>
    exploreVariant(bench, model, counts);
  const states = { of: 'states', count: threeBallots.distinct } as const;
  const rows: Row[] = [
    {
      id: 'small-bare',
      group: 'explore',
      work: '3 ballots, bare',
      subject: exploration(bare, threeBallots),
      baseline: tlcVariant(bench, bare, threeBallots),
      amount: states,
      goal: { type: 'times faster', atLeast: 15 },
    },
    {
      id: 'small-checked',
      group: 'explore',
      work: '3 ballots, Inv and the refinement of Voting at every step',
      subject: exploration(checked, threeBallots),
      baseline: tlcVariant(bench, checked, threeBallots, 1),
      amount: states,
      goal: { type: 'times faster', atLeast: 40 },
    },
    {
      id: 'small-readable',
      group: 'explore',
      work: '3 ballots, bare, the readable TypeScript',
      subject: transcriptionVariant(bench, 'MCPaxosSmall', threeBallots),
      baseline: tlcVariant(bench, bare, threeBallots),
      amount: states,
      goal: { type: 'times faster', atLeast: 1 },
    },
  ];
  return withLarge ? [...rows, ...(await largeRows(bench, files, exploration))] : rows;
}

async function largeRows(
  bench: BenchContext,
  files: (size: PaxosSize, checked: Checked) => Promise<ModelFiles>,
  exploration: (model: ModelFiles, counts: StateCounts) => Row['subject'],
): Promise<readonly Row[]> {
  const bare = await files(fourBallots, 'nothing');
  const checked = await files(fourBallots, 'Inv, Voting and Consensus');
  const amount = { of: 'states', count: fourBallots.distinct } as const;
  return [
    {
      id: 'large-bare',
      group: 'explore',
      work: '4 ballots, bare',
      subject: exploration(bare, fourBallots),
      baseline: tlcVariant(bench, bare, fourBallots, 1),
      amount,
      goal: { type: 'times faster', atLeast: 30, peakBytes: 3e9 },
    },
    {
      id: 'large-checked',
      group: 'explore',
      work: '4 ballots, Inv and both refinements at every step',
      subject: { ...exploration(checked, fourBallots), maxRuns: 1 },
      amount,
      goal: { type: 'seconds', below: 90 },
    },
  ];
}
