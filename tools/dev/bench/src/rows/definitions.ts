import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ndjsonText, openGraph } from '@synod/conformance';
import { thousands } from '@synod/tla/internal';
import { writeLargeDot } from '../inputs/large-inputs.js';
import { type PaxosSize, writePaxosModel } from '../inputs/paxos-model.js';
import { concurrentBenchmarks } from './concurrent-runs.js';
import { conditionsBenchmark } from './conditions.js';
import { historyBenchmarks } from './histories.js';
import { longTraceBenchmarks } from './long-traces.js';
import { lengthBenchmarks, publicBenchmarks } from './paired-traces.js';
import { partitionBenchmarks } from './partition.js';
import { raftKitBenchmarks } from './raft-kit.js';
import { reducerBenchmark } from './reducer.js';
import type { BenchContext, Benchmark, Group } from './row.js';
import { smallBenchmarks } from './small-commands.js';
import { tlcBatchBenchmarks } from './tlc-batches.js';
import { validateBenchmarks } from './validate.js';
import {
  exploreVariant,
  type StateCounts,
  scriptVariant,
  synodCommand,
  tlcVariant,
  transcriptionVariant,
} from './variants.js';

/** Creates the benchmarks of the selected groups, generating only the inputs that they need. */
export async function createBenchmarks(
  selected: readonly Group[],
  bench: BenchContext,
  withLarge: boolean,
): Promise<readonly Benchmark[]> {
  const factories: Readonly<Record<Group, () => Promise<readonly Benchmark[]>>> = {
    explore: () => exploreBenchmarks(bench, withLarge),
    check: () => Promise.resolve(checkBenchmarks(bench)),
    small: () => Promise.resolve(smallBenchmarks(bench)),
    read: () => exportReadingBenchmarks(bench),
    validate: () =>
      Promise.resolve([
        ...validateBenchmarks(bench),
        ...tlcBatchBenchmarks(bench),
        ...longTraceBenchmarks(bench),
      ]),
    lengths: () => Promise.resolve(lengthBenchmarks(bench)),
    public: () => Promise.resolve(publicBenchmarks(bench)),
    prove: () => Promise.resolve([proveBenchmark(bench)]),
    concurrent: () => Promise.resolve(concurrentBenchmarks(bench)),
    raft: () => Promise.resolve(raftKitBenchmarks(bench)),
    reducer: () => Promise.resolve([reducerBenchmark(bench)]),
    history: () => Promise.resolve(historyBenchmarks(bench)),
    conditions: () => Promise.resolve([conditionsBenchmark(bench)]),
    partition: () => partitionBenchmarks(bench),
    growth: () => growthBenchmarks(bench, withLarge),
  };
  const benchmarks: Benchmark[] = [];
  for (const group of selected) benchmarks.push(...(await factories[group]()));
  return benchmarks;
}

const distinctStates = (count: number): string => `${thousands(count)} distinct states`;

/** Benchmarks reading TLC's exports: streaming through all states, and loading whole graphs in each format. */
async function exportReadingBenchmarks({ root, scratch }: BenchContext): Promise<readonly Benchmark[]> {
  const traces = join(root, 'traces', 'tlc');
  const large = join(scratch, 'large.dot');
  const { states } = writeLargeDot(traces, large, 200_000_000);
  const small = join(scratch, 'small.dot');
  const { states: smallStates } = writeLargeDot(traces, small, 40_000_000);
  const ndjson = join(scratch, 'small.ndjson');
  await writeFile(ndjson, [...ndjsonText(await openGraph(small))].join(''));
  const decoded = await readingBenchmark('dot', 'DOT, streaming decode', 'decode-dot', large, states);
  return [
    { ...decoded, goal: { type: 'throughput', min: 100 } },
    // Peak memory should be the same for an input one fifth the size, because streaming retains nothing.
    await readingBenchmark(
      'dot-small',
      'DOT (one fifth the size), streaming decode',
      'decode-dot',
      small,
      smallStates,
    ),
    await readingBenchmark('dot-graph', 'DOT, full graph load', 'open-graph', large, states),
    {
      ...(await readingBenchmark(
        'ndjson-graph',
        'NDJSON, full graph load',
        'open-graph',
        ndjson,
        smallStates,
      )),
      baseline: scriptVariant('JSON.parse of the lines', 'parse-json-lines', [ndjson], /^\d+ lines/m),
    },
  ];
}

async function readingBenchmark(
  id: string,
  task: string,
  script: string,
  file: string,
  states: number,
): Promise<Benchmark> {
  return {
    id,
    group: 'read',
    work: distinctStates(states),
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
 * Measures how the state count and the run time grow with the number of ballots and acceptors.
 *
 * @param withLarge whether to include 4 ballots; only the `explore` group compares that size with TLC
 */
async function growthBenchmarks(bench: BenchContext, withLarge: boolean): Promise<readonly Benchmark[]> {
  const selected = sizes.filter(({ ballots }) => withLarge || ballots < 4);
  return Promise.all(
    selected.map(async (size): Promise<Benchmark> => {
      const files = await writePaxosModel(join(bench.root, 'specs'), bench.scratch, size, 'none');
      return {
        id: `growth-${size.acceptors}-${size.ballots}`,
        group: 'growth',
        work: distinctStates(size.distinct),
        task: `${size.acceptors} acceptors, ${size.ballots} ballots, no properties`,
        subject: exploreVariant(bench, files, size),
        ...(size.ballots < 4 ? { baseline: tlcVariant(bench, files, size, 1) } : {}),
        amount: { unit: 'states', count: size.distinct },
      };
    }),
  );
}

/**
 * Benchmarks `synod conform` on all models with a committed TLC export: with a cold cache, and with a warm cache, as
 * after a change to the TypeScript sources only.
 */
function checkBenchmarks({ root }: BenchContext): readonly Benchmark[] {
  const checkBenchmark = (id: string, task: string, ...options: readonly string[]): Benchmark => ({
    id,
    group: 'check',
    work: 'three state graphs of each model',
    task: `synod conform of all committed models, ${task}`,
    subject: { name: 'synod', command: synodCommand(root, ['conform', ...options], ['conforms']) },
    goal: { type: 'duration', maxSeconds: 3 },
  });
  return [checkBenchmark('check', 'cold cache', '--fresh'), checkBenchmark('check-warm', 'warm cache')];
}

/** Benchmarks proving the bundled theorems, with their recorded solver strategies. */
function proveBenchmark({ root }: BenchContext): Benchmark {
  return {
    id: 'prove',
    group: 'prove',
    work: 'every theorem with a recorded proof',
    task: 'synod prove of the bundled specifications',
    subject: { name: 'synod', command: synodCommand(root, ['prove'], ['proved']), maxRuns: 1 },
  };
}

/**
 * Benchmarks model checking, without and with invariants and refinement properties.
 *
 * @param withLarge whether to include 4 ballots, which takes TLC minutes
 */
async function exploreBenchmarks(bench: BenchContext, withLarge: boolean): Promise<readonly Benchmark[]> {
  const specs = join(bench.root, 'specs');
  const unchecked = await writePaxosModel(specs, bench.scratch, threeBallots, 'none');
  const checked = await writePaxosModel(specs, bench.scratch, threeBallots, 'Inv and Voting');
  const common = {
    group: 'explore',
    work: distinctStates(threeBallots.distinct),
    amount: { unit: 'states', count: threeBallots.distinct },
  } as const;
  const benchmarks: Benchmark[] = [
    {
      ...common,
      id: 'small-unchecked',
      task: '3 ballots, no properties',
      subject: exploreVariant(bench, unchecked, threeBallots),
      baseline: tlcVariant(bench, unchecked, threeBallots),
      goal: { type: 'speedup', min: 15 },
    },
    {
      ...common,
      id: 'small-checked',
      task: '3 ballots, Inv and refinement of Voting',
      subject: exploreVariant(bench, checked, threeBallots),
      baseline: tlcVariant(bench, checked, threeBallots, 1),
      goal: { type: 'speedup', min: 40 },
    },
    {
      ...common,
      id: 'small-transcription',
      task: '3 ballots, no properties, TypeScript transcription',
      subject: transcriptionVariant(bench, 'MCPaxosSmall', threeBallots),
      baseline: tlcVariant(bench, unchecked, threeBallots),
      goal: { type: 'speedup', min: 1 },
    },
  ];
  return withLarge ? [...benchmarks, ...(await largeBenchmarks(bench))] : benchmarks;
}

async function largeBenchmarks(bench: BenchContext): Promise<readonly Benchmark[]> {
  const specs = join(bench.root, 'specs');
  const unchecked = await writePaxosModel(specs, bench.scratch, fourBallots, 'none');
  const checked = await writePaxosModel(specs, bench.scratch, fourBallots, 'Inv, Voting and Consensus');
  const common = {
    group: 'explore',
    work: distinctStates(fourBallots.distinct),
    amount: { unit: 'states', count: fourBallots.distinct },
  } as const;
  return [
    {
      ...common,
      id: 'large-unchecked',
      task: '4 ballots, no properties',
      subject: exploreVariant(bench, unchecked, fourBallots),
      baseline: tlcVariant(bench, unchecked, fourBallots, 1),
      goal: { type: 'speedup', min: 30, maxPeakBytes: 3e9 },
    },
    {
      ...common,
      id: 'large-checked-threads',
      task: '4 ballots, Inv and both refinements',
      subject: exploreVariant(bench, checked, fourBallots),
      baseline: { ...exploreVariant(bench, checked, fourBallots, '--workers', '1'), name: 'one thread' },
      goal: { type: 'speedup', min: 1.4 },
    },
  ];
}
