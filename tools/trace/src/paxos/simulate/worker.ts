import { workerData } from 'node:worker_threads';
import { serveJobs } from '@synod/tla/node';
import { openRunContext, type RunContext, runBatch } from './batch.js';
import { type LogPlan, runLogBatch } from './log/batch.js';
import type { Plan, Seeds } from './options.js';

/** A thread makes the runs of some seeds, or says what all its runs exercise: a report of @synod/conformance. */
export type SimulateJob = { readonly type: 'seeds'; readonly seeds: Seeds } | { readonly type: 'exercised' };

let context: Promise<RunContext> | undefined;

serveJobs<SimulateJob, unknown>(async (job) => {
  const plan = workerData as Plan | LogPlan;
  if ('keepsLog' in plan) return job.type === 'seeds' ? runLogBatch(plan, job.seeds) : undefined;
  context ??= openRunContext(plan);
  const opened = await context;
  return job.type === 'seeds' ? runBatch(opened, job.seeds) : opened.suite?.report();
});
