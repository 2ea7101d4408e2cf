import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { transcriptions } from '@synod/models/internal';
import type { Specification } from '@synod/spec';
import { SynodError } from '@synod/tla';
import { type JobPool, jobPool } from '@synod/tla/node';
import { moduleOf } from './compiled-source.js';
import type { Mutant } from './mutant.js';
import type { WorkerData } from './mutant-worker.js';
import { triedModels } from './tried-models.js';
import type { Judgement, Task } from './try-model.js';
import {
  type StateWitness,
  type TestWitness,
  type Witness,
  withTestFile,
} from './witnesses/mutant-witness.js';

/** The result for a mutant: a judgement, or that it took too long or could not be evaluated. */
export type Outcome = Judgement | { readonly type: 'undecided'; readonly reason: string };

/** A mutant, and what came of it. */
export interface Result {
  readonly mutant: Mutant;
  readonly outcome: Outcome;
  /** Where it shows, if no model shows it. */
  readonly witness?: Witness;
}

/** The results for all mutants. */
export interface Report {
  readonly results: readonly Result[];
  /** Ids that a witness names and no mutant has. */
  readonly unknown: readonly string[];
  readonly seconds: number;
}

/** The options of {@link runMutants}. */
export interface RunOptions {
  /** The mutants to try, of `all`, which the witnesses speak of. */
  readonly mutants: readonly Mutant[];
  readonly all: readonly Mutant[];
  readonly witnesses: readonly (StateWitness | TestWitness)[];
  /** The URL of the module whose export `host` gives the models. */
  readonly host: string;
  /** The folder of the project that the models are of. */
  readonly project: string;
  /** How many are tried at once: as many as there are cores, and no more than 4, unless given. */
  readonly workers?: number;
  /** How many seconds one may take. */
  readonly timeout?: number;
  readonly onResult?: (result: Result, done: number) => void;
}

/**
 * Tries mutants, each on copies of the transcriptions in a folder of its own: nothing of the repository changes.
 *
 * @throws InputError if a model cannot be read
 */
export async function runMutants(options: RunOptions): Promise<Report> {
  const start = performance.now();
  const witnessOf = new Map(
    options.witnesses.flatMap((witness) => witness.mutants.map((id) => [id, witness] as const)),
  );
  const byId = new Map(options.all.map((mutant) => [mutant.id, mutant]));
  const beneathOf = ({ beneath }: StateWitness | TestWitness): Mutant | undefined =>
    beneath === undefined ? undefined : byId.get(beneath);
  const tasks = options.mutants.map((mutant): Task => {
    const witness = witnessOf.get(mutant.id);
    return { mutant, models: modelsOf(mutant), witness, beneath: witness && beneathOf(witness) };
  });

  // Removed as a whole in the end: what is stopped in the middle leaves its copies behind.
  const scratch = await mkdtemp(join(tmpdir(), 'synod-mutants-'));
  const data: WorkerData = { host: options.host, project: options.project, scratch };
  const pool = jobPool<Task, Judgement>({
    worker: new URL('./mutant-worker.js', import.meta.url),
    data,
    most: options.workers ?? Math.min(4, availableParallelism()),
    // A mutant that has no end would hold up all others.
    timeout: options.timeout ?? 120,
  });
  let done = 0;
  const tryOne = async (task: Task): Promise<Result> => {
    const { mutant, witness } = task;
    const outcome = await outcomeOf(task, pool);
    const result = { mutant, outcome, ...(witness && { witness: completed(witness, mutant, outcome) }) };
    options.onResult?.(result, ++done);
    return result;
  };
  const results = await Promise.all(tasks.map(tryOne)).finally(async () => {
    await pool.end();
    await rm(scratch, { recursive: true, force: true });
  });
  const named = options.witnesses.flatMap(({ mutants, beneath }) => [
    ...mutants,
    ...(beneath ? [beneath] : []),
  ]);
  return {
    results,
    unknown: named.filter((id) => !byId.has(id)),
    seconds: (performance.now() - start) / 1000,
  };
}

/** Fills in the members that a caller's witness lacks. */
function completed(witness: StateWitness | TestWitness, mutant: Mutant, outcome: Outcome): Witness {
  if ('call' in witness) return withTestFile(witness);
  const [module = '', call = ''] = mutant.definition.split('!');
  const file = `packages/${mutant.transcription}/src/${witness.file}`;
  return {
    ...witness,
    module,
    call,
    constants: {},
    ...(outcome.type === 'equivalent' && { test: { file, title: outcome.test } }),
  };
}

const undecidedCodes: ReadonlySet<string> = new Set(['job-timeout', 'needs-clone', 'not-evaluated']);

async function outcomeOf(task: Task, pool: JobPool<Task, Judgement>): Promise<Outcome> {
  try {
    return await pool.run(task);
  } catch (error) {
    if (!(error instanceof SynodError && undecidedCodes.has(error.code))) throw error;
    return { type: 'undecided', reason: error.message };
  }
}

/** Those of the judgements that say that the check bites. */
const good: ReadonlySet<Outcome['type']> = new Set<Judgement['type']>(['caught', 'equivalent']);

/** The exit code: 1 if a mutant survives or a witness is stale, else 2 if one could not be judged, else 0. */
export function exitCode({ results, unknown }: Report): 0 | 1 | 2 {
  const bad = results.filter(({ outcome }) => !good.has(outcome.type));
  if (unknown.length > 0 || bad.some(({ outcome }) => outcome.type !== 'undecided')) return 1;
  return bad.length > 0 ? 2 : 0;
}

/** The one model whose initial states are listed by a file of their own. */
const listed = { file: 'type-correct.js', model: 'MCVotingInductive' };

/** The models that may show a mutant: those of its module, and of the modules that refine it. */
function modelsOf(mutant: Pick<Mutant, 'transcription' | 'file'>): readonly string[] {
  if (mutant.file === listed.file) return [listed.model];
  const damaged = moduleOf(mutant);
  const showing = transcriptions.filter(({ specification }) => refines(specification, damaged));
  const modules = new Set(showing.map(({ specification }) => specification.name));
  return triedModels.filter(({ module }) => modules.has(module)).map(({ name }) => name);
}

/**
 * Whether a specification is that of a module, or refines it and compares its operators. One that looks at its steps alone shows
 * less than its own models.
 */
function refines({ name, refinements }: Specification, module: string): boolean {
  if (name === module) return true;
  return refinements.some(({ above }) => Object.keys(above.operators).length > 0 && refines(above, module));
}
