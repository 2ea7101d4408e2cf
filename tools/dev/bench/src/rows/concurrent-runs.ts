import { join } from 'node:path';
import { thousands } from '@synod/tla';
import { type JobFault, jobs, pipe, splitByProcess } from '../inputs/concurrent-runs.js';
import { type Workload, workloads, writeModel, writeTrace } from '../inputs/long-traces.js';
import type { BenchContext, Benchmark, Goal } from './row.js';
import { synodCommand } from './variants.js';

/** The same run with a wrong event, and what its report must say. */
interface Faulty {
  readonly workload: Workload;
  readonly work: string;
  readonly expected: string;
  readonly goal: Goal;
}

/** Compares a correct run in one file with the same run with a wrong event, or in a file per process. */
export function concurrentBenchmarks({ root, scratch, scale = 1 }: BenchContext): readonly Benchmark[] {
  const correct = join(scratch, 'correct.ndjson');
  const row = (id: string, workload: Workload, events: number, faulty?: Faulty): Benchmark => {
    const options = [...writeModel(join(scratch, `${id}.cfg`), workload, events), '--strict', '--invariants'];
    const input = join(scratch, faulty ? 'faulty.ndjson' : 'parts');
    const args = ['validate', ...(faulty ? [] : ['--together']), input, ...options];
    const command = {
      ...synodCommand(root, args, [faulty?.expected ?? 'conforms']),
      exitCode: faulty ? 1 : 0,
    };
    return {
      id,
      group: 'concurrent',
      task: `${id}: ${thousands(events)} events`,
      work: `${workload.description}; ${faulty?.work ?? 'a file per process'}`,
      prepare() {
        writeTrace(correct, workload, events);
        if (faulty) writeTrace(input, faulty.workload, events);
        else splitByProcess(correct, input);
      },
      subject: { name: 'synod', command },
      baseline: {
        name: 'correct, one file',
        command: synodCommand(root, ['validate', correct, ...options], ['conforms']),
      },
      goal: faulty?.goal ?? { type: 'cpu', max: 1.3 },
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
