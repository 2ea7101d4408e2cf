import { workerData } from 'node:worker_threads';
import { InputError } from '@synod/tla';
import { serveJobs } from '@synod/tla/node';
import type { Host, HostedModel } from './try-model.js';
import { type Judgement, judge, type Task } from './try-model.js';
import { unitTests } from './witnesses/unit-tests.js';

/** The data that a thread gets at its start. */
export interface WorkerData {
  /** The URL of the module whose export `host` is the {@link Host}. */
  readonly host: string;
  readonly project: string;
  /** The folder for damaged copies, which whoever starts the thread removes. */
  readonly scratch: string;
}

const { host: url, project, scratch } = workerData as WorkerData;
const { host } = (await import(url)) as { host: Host };
const tests = unitTests(scratch);
const opened = new Map<string, Promise<HostedModel>>();

/** Each model is read once, and only if a mutant needs it. */
function models(name: string): Promise<HostedModel> {
  const model = opened.get(name) ?? host.model(project, name);
  opened.set(name, model);
  return model;
}

serveJobs<Task, Judgement>(async (task) => {
  try {
    return await judge(task, models, tests, scratch);
  } catch (error) {
    // A defect must not pass for a judgement.
    if (error instanceof InputError) throw error;
    throw new Error(`${task.mutant.id} cannot be judged`, { cause: error });
  }
});
