import { workerData } from 'node:worker_threads';
import { serveJobs } from '@synod/tla/node';
import { openRunContext, type RunContext, runBatch } from './batch.js';
import { type LogPlan, runLogBatch } from './log/batch.js';
import type { Seeds, SimulationPlan } from './options.js';

/** A worker job: simulate a range of seeds, or return the coverage report of the worker's runs. */
export type SimulateJob = { readonly type: 'seeds'; readonly seeds: Seeds } | { readonly type: 'coverage' };

let context: Promise<RunContext> | undefined;

serveJobs<SimulateJob, unknown>(async (job) => {
  const plan = workerData as SimulationPlan | LogPlan;
  if ('isReplicatedLog' in plan) return job.type === 'seeds' ? runLogBatch(plan, job.seeds) : undefined;
  context ??= openRunContext(plan);
  const opened = await context;
  return job.type === 'seeds' ? runBatch(opened, job.seeds) : opened.suite?.report();
});
