import { workerData } from 'node:worker_threads';
import { serveJobs } from '@synod/tla/node';
import type { WorkerData } from '../mutant-worker.js';
import { type Judgement, judge, type Task } from './judge-mistake.js';
import type { GuardsOf } from './paxos-disagreement.js';

/** The exports of the module that {@link WorkerData} names. */
export interface ProtocolHost {
  guards(project: string): Promise<GuardsOf>;
}

const { host: url, project, scratch } = workerData as WorkerData;
const host = (await import(url)) as ProtocolHost;
let guards: Promise<GuardsOf> | undefined;

serveJobs<Task, Judgement>(async (task) => {
  guards ??= host.guards(project);
  return judge(task, await guards, scratch);
});
