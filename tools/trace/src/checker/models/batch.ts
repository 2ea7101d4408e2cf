// What a supervised process of `synod check` runs. Small models share it, because starting costs more than they do.
import { json } from 'node:stream/consumers';
import { heapLimit } from '@synod/compiler/internal';
import { notifySupervisor } from '../../terminal/supervisor.js';
import type { ExploreFlags } from '../explore/flags.js';
import { limitHeapGrowth } from '../explore/heap-growth.js';
import { escapeWorkflowCommands } from '../reports/github.js';
import { isGitHub } from '../reports/request.js';
import { checkModel } from './check-model.js';
import type { Job } from './job.js';
import { orphanError } from './orphan.js';
import { problemOf } from './problem.js';
import { errorRow, type Row } from './row.js';

export interface Batch {
  readonly jobs: readonly Job[];
  readonly flags: ExploreFlags;
}

/** A larger process leaves the other jobs to a new one, so that no model runs out of memory because of an earlier one. */
const maxResidentBytes = 400e6;

/** Reads a batch from standard input, and sends the rows of each job to the supervisor. */
export async function runBatch(): Promise<void> {
  const { jobs, flags } = (await json(process.stdin)) as Batch;
  if (isGitHub()) escapeWorkflowCommands(process.stderr);
  limitHeapGrowth();
  for (const job of jobs) {
    notifySupervisor?.({ type: 'result', value: await runJob(job, flags) });
    if (process.memoryUsage.rss() > Math.min(maxResidentBytes, heapLimit() / 2)) return;
  }
}

async function runJob(job: Job, flags: ExploreFlags): Promise<readonly Row[]> {
  if (job.type === 'traces')
    return (await import('./check-traces.js')).checkTraces(job.traces, job.modules, flags);
  if (job.type === 'error') return [errorRow(job.model, job.problem)];
  try {
    if (job.type === 'orphan') throw await orphanError(job.model.cfg, job.modules, flags.library);
    return [await checkModel(job.model, flags)];
  } catch (error) {
    return [errorRow(job.model, problemOf(error))];
  }
}
