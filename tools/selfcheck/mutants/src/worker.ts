import { workerData } from 'node:worker_threads';
import { InputError } from '@synod/tla';
import { serveJobs } from '@synod/tla/node';
import { createFormulaCheck } from './check-formula.js';
import type { MutationModel } from './check-model.js';
import { evaluateMutant, type Task, type Verdict } from './evaluate.js';
import type { Host, HostedModel } from './host.js';
import { projectAt } from './models.js';

/** The startup data of a worker thread. */
export interface WorkerData {
  /** The URL of the module that exports `host`, the {@link Host} that loads the models. */
  readonly host: string;
  readonly project: string;
  /** The directory for mutated copies. The parent thread removes it. */
  readonly scratch: string;
}

const { host: url, project: dir, scratch } = workerData as WorkerData;
const { host } = (await import(url)) as { host: Host };
const project = await projectAt(dir);
const checkFormula = createFormulaCheck(project);
const modelCache = new Map<string, HostedModel>();

/** Loads each model once, and only when a mutant needs it. */
async function loadModel(name: string): Promise<MutationModel> {
  const hosted = modelCache.get(name) ?? (await host.model(dir, name));
  modelCache.set(name, hosted);
  const entry = project.models.find((model) => model.name === name);
  return { hosted, exportName: entry?.transcription ?? hosted.module, isSampled: entry?.sampled === true };
}

serveJobs<Task, Verdict>(async (task) => {
  try {
    return await evaluateMutant(task, { loadModel, checkFormula }, scratch);
  } catch (error) {
    // An internal error must never be reported as a verdict.
    if (error instanceof InputError) throw error;
    throw new Error(`cannot evaluate the mutant ${task.mutant.id}`, { cause: error });
  }
});
