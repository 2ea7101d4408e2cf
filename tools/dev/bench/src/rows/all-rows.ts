import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ndjsonText, openGraph } from '@synod/conformance';
import { thousands } from '@synod/tla';
import { type Observed, writeLargeDot, writeLargeTrace } from '../inputs/large-inputs.js';
import { type Checked, type ModelFiles, type PaxosSize, paxosModel } from '../inputs/paxos-model.js';
import type { BenchFolder, Group, Row, Side, Wanted } from './row.js';
import { exploreSide, type Figures, readableSide, scriptSide, synod, tlcSide } from './row-sides.js';

/** Every row of these groups; their inputs are made as they are asked for. */
export async function rowsOf(
  chosen: readonly Group[],
  bench: BenchFolder,
  withLarge: boolean,
): Promise<readonly Row[]> {
  const makers: Readonly<Record<Group, () => Promise<readonly Row[]>>> = {
    explore: () => exploreRows(bench, withLarge),
    check: () => Promise.resolve(checkRows(bench)),
    read: () => readRows(bench),
    validate: () => validateRows(bench),
    growth: () => growthRows(bench, withLarge),
  };
  const rows: Row[] = [];
  for (const group of chosen) rows.push(...(await makers[group]()));
  return rows;
}

/** Reading what TLC wrote: every state decoded, and nothing kept; and whole graphs, by format. */
async function readRows({ root, scratch }: BenchFolder): Promise<readonly Row[]> {
  const traces = join(root, 'traces', 'tlc');
  const large = join(scratch, 'large.dot');
  const { states } = writeLargeDot(traces, large, 200_000_000);
  const small = join(scratch, 'small.dot');
  const { states: fewer } = writeLargeDot(traces, small, 40_000_000);
  const ndjson = join(scratch, 'small.ndjson');
  await writeFile(ndjson, [...ndjsonText(await openGraph(small))].join(''));
  const decoded = await row('dot', 'DOT, every state decoded, nothing kept', 'decode-dot', large, states);
  return [
    { ...decoded, wanted: { type: 'a second', atLeast: 100 } },
    // A fifth of it: the peak is to be the same, as nothing is kept.
    await row(
      'dot-small',
      'a fifth of that DOT, every state decoded, nothing kept',
      'decode-dot',
      small,
      fewer,
    ),
    await row('dot-graph', 'DOT, the graph', 'open-whole-graph', large, states),
    {
      ...(await row('ndjson-graph', 'NDJSON, the graph', 'open-whole-graph', ndjson, fewer)),
      against: scriptSide('JSON.parse of the lines', 'parse-json-lines', [ndjson], /^\d+ lines/m),
    },
  ];
}

async function row(id: string, work: string, script: string, file: string, found: number): Promise<Row> {
  return {
    id,
    group: 'read',
    work,
    side: scriptSide('synod', script, [file], new RegExp(`^${found} states`, 'm')),
    amount: { of: 'MB', count: Math.round((await stat(file)).size / 1e6) },
  };
}

/** Paxos with 3 ballots and with 4, as TLC counts them: specs/MCPaxosSmall and MCPaxosLarge. */
const three = { acceptors: 3, values: 2, ballots: 3, distinct: 185_369, generated: 1_361_380 };
const four = { acceptors: 3, values: 2, ballots: 4, distinct: 8_220_065, generated: 70_696_917 };

const sizes: readonly (PaxosSize & Figures)[] = [
  { acceptors: 3, values: 2, ballots: 2, distinct: 3921, generated: 23_563 },
  three,
  four,
  { acceptors: 4, values: 2, ballots: 2, distinct: 20_609, generated: 142_947 },
  { acceptors: 5, values: 2, ballots: 2, distinct: 701_505, generated: 6_147_491 },
];

/**
 * How states and seconds grow with the ballots and with the acceptors.
 *
 * @param withLarge also 4 ballots; against TLC these are measured among those that explore
 */
async function growthRows(bench: BenchFolder, withLarge: boolean): Promise<readonly Row[]> {
  const chosen = sizes.filter(({ ballots }) => withLarge || ballots < 4);
  return Promise.all(
    chosen.map(async (size): Promise<Row> => {
      const files = await paxosModel(join(bench.root, 'specs'), bench.scratch, size, 'nothing');
      return {
        id: `growth-${size.acceptors}-${size.ballots}`,
        group: 'growth',
        work: `${size.acceptors} acceptors, ${size.ballots} ballots, bare`,
        side: exploreSide(bench, files, size),
        ...(size.ballots < 4 ? { against: tlcSide(bench, files, size, 1) } : {}),
        amount: { of: 'states', count: size.distinct },
      };
    }),
  );
}

/**
 * The main job: every committed model, three ways. With nothing known from earlier runs; and as it is after a change of
 * the TypeScript alone, when the exports and the specifications are as they were.
 */
function checkRows({ root }: BenchFolder): readonly Row[] {
  const checked = (id: string, work: string, ...options: readonly string[]): Row => ({
    id,
    group: 'check',
    work: `synod check of all committed models, ${work}`,
    side: { name: 'synod', command: synod(root, ['check', ...options], ['conforms']) },
    wanted: { type: 'seconds', below: 3 },
  });
  return [
    checked('check', 'nothing known', '--fresh'),
    checked('check-again', 'exports and specifications as before'),
  ];
}

/** Validating executions of MCPaxosTiny: by every engine, and as long as they may get. */
async function validateRows({ root, scratch }: BenchFolder): Promise<readonly Row[]> {
  const trace = async (events: number, observed: Observed): Promise<string> => {
    const file = join(scratch, `${observed}-${events}.ndjson`);
    await writeLargeTrace(join(root, 'traces', 'tlc'), file, events, observed);
    return file;
  };
  const judged = (engine: string, file: string): Side => ({
    name: `${engine} engine`,
    command: synod(root, ['validate', '--model', 'MCPaxosTiny', '--engine', engine, file], ['conforms']),
  });
  const lengths = await Promise.all(
    [100, 1000, 5000].map(async (events) => ({ events, file: await trace(events, 'everything') })),
  );
  const rows = lengths.map(
    ({ events, file }): Row => ({
      id: `validate-${events}`,
      group: 'validate',
      work: `${thousands(events)} events, fully observed`,
      side: judged('spec', file),
      against: judged('tlc', file),
      amount: { of: 'events', count: events },
      ...(events === 5000 ? { wanted: { type: 'times faster', atLeast: 30 } satisfies Wanted } : {}),
    }),
  );
  const others = ['model', 'graph'].map(
    (engine): Row => ({
      id: `validate-${engine}`,
      group: 'validate',
      work: '5,000 events, fully observed',
      side: judged(engine, lengths.at(-1)?.file ?? ''),
      amount: { of: 'events', count: 5000 },
    }),
  );
  return [...rows, ...others, ...(await millions(trace, (file) => judged('spec', file)))];
}

async function millions(
  trace: (events: number, observed: Observed) => Promise<string>,
  judged: (file: string) => Side,
): Promise<readonly Row[]> {
  const [everything, nothing] = [await trace(1_000_000, 'everything'), await trace(1_000_000, 'nothing')];
  const amount = { of: 'events', count: 1_000_000 } as const;
  return [
    {
      id: 'validate-million',
      group: 'validate',
      work: '1,000,000 events, fully observed',
      side: judged(everything),
      against: scriptSide('JSON.parse of the lines', 'parse-json-lines', [everything], /^1000001 lines/m),
      amount,
      wanted: { type: 'times as long', atMost: 1.5 },
    },
    {
      id: 'validate-million-nothing',
      group: 'validate',
      work: '1,000,000 events, only the names of actions',
      side: judged(nothing),
      amount,
      wanted: { type: 'seconds', below: 3 },
    },
  ];
}

/**
 * Exploring: bare, and with what is checked in every state and over every step.
 *
 * @param withLarge also 4 ballots, of which TLC alone takes minutes
 */
async function exploreRows(bench: BenchFolder, withLarge: boolean): Promise<readonly Row[]> {
  const files = (size: PaxosSize, checked: Checked): Promise<ModelFiles> =>
    paxosModel(join(bench.root, 'specs'), bench.scratch, size, checked);
  const [bare, checked] = [await files(three, 'nothing'), await files(three, 'Inv and Voting')];
  const explored = (model: ModelFiles, figures: Figures): Row['side'] => exploreSide(bench, model, figures);
  const states = { of: 'states', count: three.distinct } as const;
  const rows: Row[] = [
    {
      id: 'small-bare',
      group: 'explore',
      work: '3 ballots, bare',
      side: explored(bare, three),
      against: tlcSide(bench, bare, three),
      amount: states,
      wanted: { type: 'times faster', atLeast: 15 },
    },
    {
      id: 'small-checked',
      group: 'explore',
      work: '3 ballots, Inv and the refinement of Voting at every step',
      side: explored(checked, three),
      against: tlcSide(bench, checked, three, 1),
      amount: states,
      wanted: { type: 'times faster', atLeast: 40 },
    },
    {
      id: 'small-readable',
      group: 'explore',
      work: '3 ballots, bare, the readable TypeScript',
      side: readableSide(bench, 'MCPaxosSmall', three),
      against: tlcSide(bench, bare, three),
      amount: states,
      wanted: { type: 'times faster', atLeast: 1 },
    },
  ];
  return withLarge ? [...rows, ...(await largeRows(bench, files, explored))] : rows;
}

async function largeRows(
  bench: BenchFolder,
  files: (size: PaxosSize, checked: Checked) => Promise<ModelFiles>,
  explored: (model: ModelFiles, figures: Figures) => Row['side'],
): Promise<readonly Row[]> {
  const bare = await files(four, 'nothing');
  const checked = await files(four, 'Inv, Voting and Consensus');
  const amount = { of: 'states', count: four.distinct } as const;
  return [
    {
      id: 'large-bare',
      group: 'explore',
      work: '4 ballots, bare',
      side: explored(bare, four),
      against: tlcSide(bench, bare, four, 1),
      amount,
      wanted: { type: 'times faster', atLeast: 30, peakBytes: 3e9 },
    },
    {
      id: 'large-checked',
      group: 'explore',
      work: '4 ballots, Inv and both refinements at every step',
      side: { ...explored(checked, four), mostRuns: 1 },
      amount,
      wanted: { type: 'seconds', below: 90 },
    },
  ];
}
