import { workerData } from 'node:worker_threads';
import { serveJobs } from '@synod/tla/node';
import type { WorkerData } from '../worker.js';
import { type BugEvaluation, evaluateBug, type Task } from './evaluate.js';
import type { GuardsOf } from './validate-paxos.js';

/** The exports of the module at the URL `WorkerData.host`. `guards` loads the evaluator for the guards of Paxos.tla. */
export interface ProtocolHost {
  guards(project: string): Promise<GuardsOf>;
}

const { host: url, project, scratch } = workerData as WorkerData;
const host = (await import(url)) as ProtocolHost;
let guards: Promise<GuardsOf> | undefined;

serveJobs<Task, BugEvaluation>(async (task) => {
  guards ??= host.guards(project);
  return evaluateBug(task, await guards, scratch);
});
