import { type Catch, checkMutantOnModel } from './check-model.js';
import { type HostedModel } from './host.js';
import type { Mutant } from './mutant.js';
import { withTree } from './tree.js';
import { witnessDifference } from './witnesses/evaluate.js';
import type { UnitTests } from './witnesses/unit-tests.js';
import type { Difference, StateWitness, TestWitness } from './witnesses/witness.js';

/** A job for a worker: test one mutant. */
export interface Task {
  readonly mutant: Mutant;
  /** The names of the models that can kill it. */
  readonly models: readonly string[];
  /** The witness to evaluate if no model kills the mutant. `beneath` is the witness's second mutant. */
  readonly witness?: StateWitness | TestWitness | undefined;
  readonly beneath?: Mutant | undefined;
}

export type Judgement =
  /** A model kills the mutant. */
  | { readonly type: 'caught'; readonly by: Catch }
  /** No model kills the mutant, but its witness distinguishes it from the original. */
  | ({ readonly type: 'equivalent' } & Difference)
  /** Neither a model nor a witness distinguishes the mutant. */
  | { readonly type: 'survived' }
  /** A model kills the mutant, so its witness is unnecessary. */
  | { readonly type: 'stale'; readonly by: Catch };

/** Loads a model by name. */
export type LoadModel = (name: string) => Promise<HostedModel>;

/** Tests a mutant on its models until one kills it, and then on its witness. */
export function evaluateMutant(
  { mutant, models: names, witness, beneath }: Task,
  models: LoadModel,
  tests: UnitTests,
  scratch?: string,
): Promise<Judgement> {
  return withTree([mutant], scratch, async (tree): Promise<Judgement> => {
    for (const name of names) {
      const by = await checkMutantOnModel(await models(name), mutant, tree);
      if (by !== undefined) return { type: witness === undefined ? 'caught' : 'stale', by };
    }
    if (witness === undefined) return { type: 'survived' };
    const difference = await ('call' in witness
      ? witnessDifference(witness, mutant, beneath, scratch)
      : tests(witness.file, mutant, tree, beneath));
    return difference === undefined ? { type: 'survived' } : { type: 'equivalent', ...difference };
  });
}
