import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { openProject, type Project, transcriptions } from '@synod/models/internal';
import type { Specification } from '@synod/spec';
import { SynodError } from '@synod/tla';
import { type JobPool, jobPool } from '@synod/tla/node';
import { moduleOf } from './compiled-source.js';
import type { Task, Verdict } from './evaluate.js';
import { mutationModels } from './models.js';
import type { Mutant } from './mutant.js';
import type { Witness } from './witnesses.js';
import type { WorkerData } from './worker.js';

/** The verdict on a mutant, or `undecided` if it timed out or could not be evaluated. */
export type Outcome = Verdict | { readonly type: 'undecided'; readonly reason: string };

/** The result for one mutant. */
export interface Result {
  readonly mutant: Mutant;
  readonly outcome: Outcome;
  /** Why no model can kill the mutant. */
  readonly witness?: Witness;
}

/** The results for all mutants. */
export interface Report {
  readonly results: readonly Result[];
  /** Mutant ids that a witness refers to but that do not exist. */
  readonly unknown: readonly string[];
  readonly seconds: number;
}

/** The options of {@link runMutants}. */
export interface RunOptions {
  /** The mutants to test: a subset of `all`. The mutant ids in `witnesses` are looked up in `all`. */
  readonly mutants: readonly Mutant[];
  readonly all: readonly Mutant[];
  readonly witnesses: readonly Witness[];
  /** The directory of the project that contains the models. */
  readonly project: string;
  /** The number of worker threads. Defaults to the number of cores, up to 4. */
  readonly workers?: number;
  /** The time limit per mutant, in seconds. Defaults to 120. */
  readonly timeout?: number;
  readonly onResult?: (result: Result, done: number) => void;
}

/**
 * Tests mutants, each in its own temporary copy of the TypeScript specifications (`transcriptions`). The originals are
 * not modified.
 *
 * @throws InputError if a model cannot be read
 */
export async function runMutants(options: RunOptions): Promise<Report> {
  const start = performance.now();
  const witnessOf = new Map(
    options.witnesses.flatMap((witness) => witness.mutants.map((id) => [id, witness] as const)),
  );
  const project = await openProject(options.project);
  const tasks = options.mutants.map(
    (mutant): Task => ({
      mutant,
      models: modelsFor(mutant, project),
      hasFormula: mutant.file !== inductiveModel.file,
      hasWitness: witnessOf.has(mutant.id),
    }),
  );

  // Remove the whole directory at the end, because a terminated worker leaves its copies behind.
  const scratch = await mkdtemp(join(tmpdir(), 'synod-mutants-'));
  const data: WorkerData = { project: options.project, scratch };
  const pool = jobPool<Task, Verdict>({
    worker: new URL('./worker.js', import.meta.url),
    data,
    most: options.workers ?? Math.min(4, availableParallelism()),
    // A mutant that does not terminate would block its worker.
    timeout: options.timeout ?? 120,
  });
  let done = 0;
  const evaluate = async (task: Task): Promise<Result> => {
    const { mutant } = task;
    const witness = witnessOf.get(mutant.id);
    const outcome = await outcomeOf(task, pool);
    const result = {
      mutant,
      outcome,
      ...(witness && { witness }),
    };
    options.onResult?.(result, ++done);
    return result;
  };
  const results = await Promise.all(tasks.map(evaluate)).finally(async () => {
    await pool.end();
    await rm(scratch, { recursive: true, force: true });
  });
  const ids = new Set(options.all.map(({ id }) => id));
  const referencedIds = options.witnesses.flatMap(({ mutants }) => mutants);
  return {
    results,
    unknown: referencedIds.filter((id) => !ids.has(id)),
    seconds: (performance.now() - start) / 1000,
  };
}

const undecidedCodes: ReadonlySet<string> = new Set(['job-timeout', 'not-evaluated']);

async function outcomeOf(task: Task, pool: JobPool<Task, Verdict>): Promise<Outcome> {
  try {
    return await pool.run(task);
  } catch (error) {
    if (!(error instanceof SynodError && undecidedCodes.has(error.code))) throw error;
    return { type: 'undecided', reason: error.message };
  }
}

/** The verdicts that count as a pass. */
const passingOutcomes: ReadonlySet<Outcome['type']> = new Set<Verdict['type']>(['caught', 'equivalent']);

/** Returns 1 if a mutant survived or a witness is stale, otherwise 2 if a mutant is undecided, otherwise 0. */
export function exitCode({ results, unknown }: Report): 0 | 1 | 2 {
  const failing = results.filter(({ outcome }) => !passingOutcomes.has(outcome.type));
  if (unknown.length > 0 || failing.some(({ outcome }) => outcome.type !== 'undecided')) return 1;
  return failing.length > 0 ? 2 : 0;
}

/** The only model whose initial states are enumerated by a separate file, which transcribes no definition. */
const inductiveModel = { file: 'type-correct.js', model: 'MCVotingInductive' };

/** The models that can kill a mutant: those of its module and of the modules that refine it, if the project has them. */
function modelsFor(mutant: Pick<Mutant, 'transcription' | 'file'>, { models }: Project): readonly string[] {
  if (mutant.file === inductiveModel.file) return [inductiveModel.model];
  const mutatedModule = moduleOf(mutant);
  const refining = transcriptions.filter(({ specification }) => refines(specification, mutatedModule));
  const modules = new Set(refining.map(({ specification }) => specification.name));
  const names = mutationModels.filter(({ module }) => modules.has(module)).map(({ name }) => name);
  return names.filter((name) => models.some((model) => model.name === name));
}

/**
 * Whether a specification is the given module, or has a refinement check that also compares that module's operators.
 * A refinement check that compares only steps kills no more mutants than the module's own models do.
 */
function refines({ name, refinements }: Specification, module: string): boolean {
  if (name === module) return true;
  return refinements.some(({ above }) => Object.keys(above.operators).length > 0 && refines(above, module));
}
