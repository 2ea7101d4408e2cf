import { workerData } from 'node:worker_threads';
import { InputError } from '@synod/tla';
import { serveJobs } from '@synod/tla/node';
import { evaluateMutant, type Task, type Verdict } from './evaluate.js';
import type { Host, HostedModel } from './host.js';
import { createUnitTestRunner } from './witnesses/unit-tests.js';

/** The startup data of a worker thread. */
export interface WorkerData {
  /** The URL of the module that exports `host`, the {@link Host} that loads the models. */
  readonly host: string;
  readonly project: string;
  /** The directory for mutated copies. The parent thread removes it. */
  readonly scratch: string;
}

const { host: url, project, scratch } = workerData as WorkerData;
const { host } = (await import(url)) as { host: Host };
const tests = createUnitTestRunner(scratch);
const modelCache = new Map<string, Promise<HostedModel>>();

/** Loads each model once, and only when a mutant needs it. */
function loadModel(name: string): Promise<HostedModel> {
  const model = modelCache.get(name) ?? host.model(project, name);
  modelCache.set(name, model);
  return model;
}

serveJobs<Task, Verdict>(async (task) => {
  try {
    return await evaluateMutant(task, loadModel, tests, scratch);
  } catch (error) {
    // An internal error must never be reported as a verdict.
    if (error instanceof InputError) throw error;
    throw new Error(`cannot evaluate the mutant ${task.mutant.id}`, { cause: error });
  }
});
