import { type Constants, instantiate, type Specification, type TransitionSystem } from '@synod/spec';
import { InputError, isTuple, key, parseValue, set, type TlaValue } from '@synod/tla';
import { notEvaluatedError, rethrowUnlessFromMutant } from '../errors.js';
import type { Mutant } from '../mutant.js';
import { identityMutant, loadSpecification, type MutatedTree, withMutatedTree } from '../tree.js';
import type { Difference, StateWitness } from './witness.js';

/**
 * Evaluates a witness (an operator or action call that should distinguish the mutant) with and without the mutant.
 *
 * @param baseMutant another mutant, which is applied in both evaluations
 * @param scratch the parent directory of the mutated copy of the code
 * @returns the results without the mutant (`specified`) and with it (`damaged`), if they differ
 * @throws InputError `not-evaluated` if the code cannot be loaded, or the call fails even without the mutant
 */
export async function witnessDifference(
  witness: StateWitness,
  mutant: Mutant,
  baseMutant: Mutant | undefined,
  scratch: string | undefined,
): Promise<Difference | undefined> {
  const baseMutants = baseMutant === undefined ? [] : [baseMutant];
  const original = await withMutatedTree(
    baseMutant === undefined ? [identityMutant(mutant)] : baseMutants,
    scratch,
    (tree) => evaluate(witness, tree),
  );
  if (original.error)
    throw notEvaluatedError(`the witness ${witness.call} fails without the mutant`, original.error);
  const mutated = await withMutatedTree([...baseMutants, mutant], scratch, (tree) => evaluate(witness, tree));
  if (original.text === mutated.text) return undefined;
  return { test: witness.test?.title ?? witness.call, specified: original.text, damaged: mutated.text };
}

/** The result of a witness's call: a value in canonical form, or an error message. */
async function evaluate(
  witness: StateWitness,
  tree: MutatedTree,
): Promise<{ readonly text: string; readonly error?: Error }> {
  const specification = await loadSpecification(tree, witness.module, witness.exported);
  const constants = values(witness.constants);
  try {
    const text =
      witness.call === 'constants'
        ? checkConstants(specification, constants)
        : valueOf(witness, specification, constants);
    return { text };
  } catch (error) {
    rethrowUnlessFromMutant(error);
    return { text: `error: ${(error as Error).message}`, error: error as Error };
  }
}

function checkConstants(specification: Specification, constants: Constants): string {
  try {
    specification.constants(constants);
    return 'accepted';
  } catch (error) {
    if (error instanceof InputError) return `rejected: ${error.message}`;
    throw error;
  }
}

function valueOf(witness: StateWitness, specification: Specification, constants: Constants): string {
  // Skip the ASSUME checks: a witness's constants may violate them, and separate witnesses cover them.
  const unchecked = { ...specification, constants: (assignment: Constants) => assignment };
  const system: TransitionSystem = instantiate(unchecked, constants);
  const state = values(witness.state ?? {});
  const [, name = '', text = ''] = /^(\w+)(?:\((.*)\))?$/.exec(witness.call) ?? [];
  const parsed = text === '' ? [] : parseValue(`<<${text}>>`);
  const parameters = isTuple(parsed) ? parsed : [];
  const operator = system.operators.find((candidate) => candidate.name === name);
  if (operator !== undefined) return key(operator.value(state, parameters));
  const next = Array.from(system.perform(state, name, parameters), (successor) => system.decode(successor));
  return key(set(next));
}

function values(texts: { readonly [name: string]: string }): { readonly [name: string]: TlaValue } {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, parseValue(text)]));
}
