import { join } from 'node:path';
import { thousands } from '@synod/tla/internal';
import { broadcasts, type JobFault, jobs, pipe, splitByProcess } from '../inputs/concurrent-runs.js';
import { type Workload, workloads, writeModel, writeTrace } from '../inputs/long-traces.js';
import type { BenchContext, Benchmark, Goal } from './row.js';
import { synodCommand } from './variants.js';

/** The same run with a wrong event or another order, and what its report must say. */
interface Variant {
  readonly workload: Workload;
  readonly work: string;
  readonly expected: string;
  readonly goal: Goal;
}

/** Compares a correct run in one file with a variant of it, or with the same run in a file per process. */
export function concurrentBenchmarks({ root, scratch, scale = 1 }: BenchContext): readonly Benchmark[] {
  const correct = join(scratch, 'correct.ndjson');
  const row = (id: string, workload: Workload, events: number, variant?: Variant): Benchmark => {
    const allowance = workload === pipe ? ['--allow', 'order-dependent'] : [];
    const options = [...writeModel(join(scratch, `${id}.cfg`), workload, events), ...allowance];
    const input = join(scratch, variant ? 'variant.ndjson' : 'parts');
    const args = ['validate', ...(variant ? [] : ['--together']), input, ...options];
    const command = {
      ...synodCommand(root, args, [variant?.expected ?? 'conforms']),
      exitCode: variant && variant.expected !== 'conforms' ? 1 : 0,
    };
    return {
      id,
      group: 'concurrent',
      task: `${id}: ${thousands(events)} events`,
      work: `${workload.description}; ${variant?.work ?? 'a file per process'}`,
      prepare() {
        writeTrace(correct, workload, events);
        if (variant) writeTrace(input, variant.workload, events);
        else splitByProcess(correct, input);
      },
      subject: { name: 'synod', command },
      baseline: {
        name: 'correct, one file',
        command: synodCommand(root, ['validate', correct, ...options], ['conforms']),
      },
      goal: variant?.goal ?? { type: 'cpu', max: 1.3 },
    };
  };
  const short = Math.ceil(10_000 * scale);
  const long = Math.ceil(300_000 * scale);
  const faults = { Finish: 'an unknown job', Start: 'a job started twice', Submit: 'a violated invariant' };
  const wrongJob = (id: string, action: JobFault['action'], percent: number, events = short): Benchmark => {
    const index = Math.floor((events * percent) / 100);
    // Either of two starts may be the wrong one.
    const expected = action === 'Start' ? 'does not allow Start' : `ndjson:${index + 2}: (Jobs|invariant)`;
    const work = `${faults[action]} at ${percent}%`;
    return row(id, jobs(16), events, {
      workload: jobs(16, { action, index }),
      work,
      expected,
      goal: { type: 'cpu', max: 5 },
    });
  };
  return [
    ...causalRows(row, scale, 'causal-fifo', 'Channels'),
    ...causalRows(row, scale, 'causal-bag', 'MessageBag'),
    wrongJob('jobs-early', 'Finish', 5),
    wrongJob('jobs-middle', 'Finish', 50),
    wrongJob('jobs-late', 'Finish', 99),
    wrongJob('jobs-twice', 'Start', 90),
    wrongJob('jobs-invariant', 'Submit', 90),
    wrongJob('jobs-long', 'Start', 90, long),
    row('clocks-bad', workloads.clocks, long, {
      workload: { ...workloads.clocks, lastParams: { total: 1e6 } },
      work: 'a bad last line',
      expected: `ndjson:${long + 1}: Gossip does not allow`,
      goal: { type: 'cpu', max: 3, maxPeakBytes: 400e6 },
    }),
    row('clocks-files', workloads.clocks, long),
    row('jobs-files', jobs(16), long),
    row('pipe-files', pipe, long),
  ];
}

type Row = (id: string, workload: Workload, events: number, variant: Variant) => Benchmark;

function causalRows(
  row: Row,
  scale: number,
  id: string,
  module: 'Channels' | 'MessageBag',
): readonly Benchmark[] {
  const events = Math.ceil(20_000 * scale);
  const workload = broadcasts(module, 'causal');
  const wrong = (percent: number): Benchmark => {
    const index = Math.floor((events * percent) / 100);
    return row(`${id}-bad${percent}`, workload, events, {
      workload: broadcasts(module, 'causal', index),
      work: `causal, a wrong version at ${percent}%`,
      expected: `ndjson:${index + 2}: .* does not lead to the logged state`,
      goal: { type: 'cpu', max: 2, maxPeakBytes: 400e6 },
    });
  };
  const goal = { type: 'cpu', max: 6, maxPeakBytes: 400e6 } as const;
  const work = 'causal, against total order';
  return [
    row(id, broadcasts(module, 'total'), events, { workload, work, expected: 'conforms', goal }),
    wrong(5),
    wrong(99),
  ];
}
