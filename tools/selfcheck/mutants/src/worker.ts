import { workerData } from 'node:worker_threads';
import { openProject } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { serveJobs } from '@synod/tla/node';
import { createFormulaCheck } from './check-formula.js';
import { evaluateMutant, type Task, type Verdict } from './evaluate.js';
import { type MutationModel, openMutationModel } from './open-model.js';

/** The startup data of a worker thread. */
export interface WorkerData {
  readonly project: string;
  /** The directory for mutated copies. The parent thread removes it. */
  readonly scratch: string;
}

const { project: dir, scratch } = workerData as WorkerData;
const project = await openProject(dir);
const checkFormula = createFormulaCheck(project);
const models = new Map<string, Promise<MutationModel>>();

/** Loads each model once, and only when a mutant needs it. */
const loadModel = (name: string): Promise<MutationModel> =>
  models.getOrInsertComputed(name, () => openMutationModel(project, name));

serveJobs<Task, Verdict>(async (task) => {
  try {
    return await evaluateMutant(task, { loadModel, checkFormula }, scratch);
  } catch (error) {
    // An internal error must never be reported as a verdict.
    if (error instanceof InputError) throw error;
    throw new Error(`cannot evaluate the mutant ${task.mutant.id}`, { cause: error });
  }
});
