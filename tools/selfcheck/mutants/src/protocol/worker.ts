import { workerData } from 'node:worker_threads';
import { guardExplainerFactory, openProject } from '@synod/models/internal';
import { serveJobs } from '@synod/tla/node';
import type { WorkerData } from '../worker.js';
import { type BugEvaluation, evaluateBug, type Task } from './evaluate.js';
import type { GuardsOf } from './validate-paxos.js';

const { project, scratch } = workerData as WorkerData;
let guards: Promise<GuardsOf> | undefined;

serveJobs<Task, BugEvaluation>(async (task) => {
  guards ??= openProject(project).then((opened) => guardExplainerFactory(opened, 'Paxos'));
  return evaluateBug(task, await guards, scratch);
});
