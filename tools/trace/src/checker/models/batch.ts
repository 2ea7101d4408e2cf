// What a supervised process of `synod check` runs. Small models share it, because starting costs more than they do.
import { json } from 'node:stream/consumers';
import { filesRead, heapLimit } from '@synod/compiler/internal';
import { notifySupervisor } from '../../terminal/supervisor.js';
import type { ExploreFlags } from '../explore/flags.js';
import { limitHeapGrowth } from '../explore/heap-growth.js';
import { escapeWorkflowCommands } from '../reports/github.js';
import { isGitHub } from '../reports/request.js';
import type { ValidateOptions } from '../validate/options.js';
import { checkModel } from './check-model.js';
import type { Job } from './job.js';
import { orphanError } from './orphan.js';
import { type Problem, problemOf } from './problem.js';
import { errorRow, type JobResult, type Row } from './row.js';

export interface Batch {
  readonly jobs: readonly Job[];
  readonly flags: ExploreFlags;
  readonly traceFlags: ValidateOptions;
}

/** A larger process leaves the other jobs to a new one, so that no model runs out of memory because of an earlier one. */
const maxResidentBytes = 400e6;

/** Reads a batch from standard input, and sends the rows of each job to the supervisor. */
export async function runBatch(): Promise<void> {
  const batch = (await json(process.stdin)) as Batch;
  if (isGitHub()) escapeWorkflowCommands(process.stderr);
  limitHeapGrowth();
  for (const job of batch.jobs) {
    const value: JobResult = { ...(await runJob(job, batch)), filesRead: [...filesRead] };
    filesRead.clear();
    notifySupervisor?.({ type: 'result', value });
    if (process.memoryUsage.rss() > Math.min(maxResidentBytes, heapLimit() / 2)) return;
  }
}

async function runJob(job: Job, { flags, traceFlags }: Batch): Promise<JobResult> {
  try {
    if (job.type === 'traces') return await (await import('./check-traces.js')).checkTraces(job, traceFlags);
    if (job.type === 'error') return { rows: [failedRow(job, job.problem)] };
    if (job.type === 'orphan') throw await orphanError(job.model.cfg, job.modules, flags.library);
    return { rows: [await checkModel(job.model, flags)] };
  } catch (error) {
    return { rows: [failedRow(job, problemOf(error))] };
  }
}

function failedRow(job: Job, problem: Problem): Row {
  if (job.type === 'traces') {
    const row = errorRow({}, problem);
    return { ...row, test: { ...row.test, name: job.traces.join(', ') } };
  }
  // A file that TLC could not parse, and that no module goes with, may be another program's setup.cfg.
  const isForeign = job.type !== 'model' && ['cfg', 'syntax'].includes(problem.code ?? '');
  const message = `${problem.message} If it is not TLC's, pass it to --exclude.`;
  return errorRow(job.model, isForeign ? { ...problem, message } : problem);
}
