import { join } from 'node:path';
import { thousands } from '@synod/tla/internal';
import { splitByProcess } from '../inputs/concurrent-runs.js';
import {
  lostAndWrong,
  overdrawnBank,
  type Workload,
  workloads,
  writeModel,
  writeTrace,
} from '../inputs/long-traces.js';
import type { BenchContext, Benchmark, Goal } from './row.js';
import { scriptVariant, synodCommand } from './variants.js';

const maxPeakBytes = 250e6;
const nearParsing: Goal = { type: 'cpu', max: 5, maxPeakBytes };
const slotsGoal: Goal = { type: 'cpu', max: 15, of: 'slots-short', maxPeakBytes: 300e6 };

/** Benchmarks each workload at two lengths, which shows how time and memory grow. */
export function longTraceBenchmarks(bench: BenchContext): readonly Benchmark[] {
  const pair = (name: keyof typeof workloads, events: number, goal?: Goal): readonly Benchmark[] => [
    row(bench, `${name}-short`, workloads[name], events / 10),
    {
      ...row(bench, `${name}-long`, workloads[name], events),
      goal: goal ?? { type: 'cpu', max: 15, of: `${name}-short` },
    },
  ];
  const huge = row(bench, 'bank-huge', workloads.bank, 10_000_000);
  return [
    ...pair('bank', 1_000_000, nearParsing),
    { ...row(bench, 'bank-bad', overdrawnBank, 1_000_000), goal: nearParsing },
    // The peaks of identical runs differ, because they depend on when V8 collects garbage.
    {
      ...huge,
      subject: { ...huge.subject, maxRuns: 1 },
      goal: { type: 'memory', max: 1.1, of: 'bank-long' },
    },
    ...pair('store10000', 1_000_000, { type: 'cpu', max: 3, of: 'bank-long', maxPeakBytes }),
    ...(['store100', 'leases', 'queue', 'oplog', 'files', 'hidden', 'clocks'] as const).flatMap((name) =>
      pair(name, 300_000),
    ),
    ...(['forum', 'versions', 'ids'] as const).flatMap((name) => pair(name, 300_000)),
    ...[4000, 100_000].flatMap((events): readonly Benchmark[] => {
      const size = events > 4000 ? 'long' : 'short';
      const of = `reliable-${size}`;
      return [
        row(bench, of, workloads.reliable, events),
        { ...row(bench, `lost-${size}`, workloads.lost, events), goal: { type: 'cpu', max: 3, of } },
        { ...row(bench, `lost-bad-${size}`, lostAndWrong, events), goal: { type: 'cpu', max: 10, of } },
      ];
    }),
    ...pair('paxos', 100_000),
    ...pair('decisions', 100_000),
    // A million slots, and their elections.
    ...pair('slots', 5_040_000, slotsGoal),
    { ...row(bench, 'slots-nodes', workloads.slots, 5_040_000, true), goal: slotsGoal },
  ];
}

function row(
  { root, scratch, scale = 1 }: BenchContext,
  id: string,
  workload: Workload,
  length: number,
  hasFilePerNode = false,
): Benchmark {
  const events = Math.ceil(length * scale);
  // The rows share one file, because a trace can take more than a gigabyte.
  const file = join(scratch, 'long.ndjson');
  const parts = join(scratch, 'parts');
  const model = writeModel(join(scratch, `${id}.cfg`), workload, events);
  const conforms = workload.lastParams === undefined;
  const command = synodCommand(
    root,
    ['validate', ...(hasFilePerNode ? ['--together', parts] : [file]), ...model, '--json'],
    [`"matched": ?${conforms ? events : events - 1}\\b`],
  );
  return {
    id,
    group: 'validate',
    task: `${id}: ${thousands(events)} events`,
    work: `${workload.description}${hasFilePerNode ? '; a file per node' : ''}`,
    prepare() {
      writeTrace(file, workload, events);
      if (hasFilePerNode) splitByProcess(file, parts);
    },
    subject: { name: 'synod', command: { ...command, exitCode: conforms ? 0 : 1 } },
    baseline: scriptVariant('JSON.parse of the lines', 'parse-json-lines', [file], /^\d+ lines/m),
    amount: { unit: 'events', count: events },
  };
}
