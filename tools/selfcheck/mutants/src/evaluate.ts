import { checkMutantOnModel, type Kill } from './check-model.js';
import { type HostedModel } from './host.js';
import type { Mutant } from './mutant.js';
import { withMutatedTree } from './tree.js';
import { witnessDifference } from './witnesses/evaluate.js';
import type { UnitTests } from './witnesses/unit-tests.js';
import type { Difference, StateWitness, TestWitness } from './witnesses/witness.js';

/** A job for a worker: test one mutant. */
export interface Task {
  readonly mutant: Mutant;
  /** The names of the models to run it against. */
  readonly models: readonly string[];
  /** A test case that distinguishes the mutant from the original. It is evaluated if no model kills the mutant. */
  readonly witness?: StateWitness | TestWitness | undefined;
  /** A second mutant that is applied to both the original and the mutated code before the witness is evaluated. */
  readonly baseMutant?: Mutant | undefined;
}

export type Verdict =
  /** A model kills the mutant. */
  | { readonly type: 'caught'; readonly by: Kill }
  /** No model kills the mutant, but its witness does. Despite the name, it need not be an equivalent mutant. */
  | ({ readonly type: 'equivalent' } & Difference)
  /** Neither a model nor a witness distinguishes the mutant. */
  | { readonly type: 'survived' }
  /** A model kills the mutant, so its witness is unnecessary. */
  | { readonly type: 'stale'; readonly by: Kill };

/** Loads a model by name. */
export type LoadModel = (name: string) => Promise<HostedModel>;

/** Tests a mutant on its models until one kills it, and then on its witness. */
export function evaluateMutant(
  { mutant, models: names, witness, baseMutant }: Task,
  loadModel: LoadModel,
  tests: UnitTests,
  scratch?: string,
): Promise<Verdict> {
  return withMutatedTree([mutant], scratch, async (tree): Promise<Verdict> => {
    for (const name of names) {
      const kill = await checkMutantOnModel(await loadModel(name), mutant, tree);
      if (kill !== undefined) return { type: witness === undefined ? 'caught' : 'stale', by: kill };
    }
    if (witness === undefined) return { type: 'survived' };
    const difference = await ('call' in witness
      ? witnessDifference(witness, mutant, baseMutant, scratch)
      : tests(witness.file, mutant, tree, baseMutant));
    return difference === undefined ? { type: 'survived' } : { type: 'equivalent', ...difference };
  });
}
