// The actions of a TypeScript specification that has no table of them.
import { explore, type Label, type TransitionSystem } from '@synod/spec';
import { labelKey, watchingSteps } from '@synod/spec/internal';
import type { TlaValue } from '@synod/tla';
import type { ActionSignature } from '../space/state-space.js';

export interface DerivedActions {
  readonly signatures: ReadonlyMap<string, ActionSignature>;
  readonly labels: readonly Label[];
}

/** `Next` usually tries every disjunct in every state, so a few states are enough. */
const sampledStates = 2000;

/** The disjuncts that `Next` tries in the first states, whether or not they are enabled. */
export function deriveActions(system: TransitionSystem): DerivedActions {
  const signatures = new Map<string, ActionSignature>();
  const labels = new Map<string, Label>();
  const add = (action: string, parameters: readonly TlaValue[], formals?: readonly string[]): boolean => {
    const key = labelKey(action, parameters);
    if (labels.has(key)) return true;
    labels.set(key, { action, parameters, key });
    signatures.set(action, { formals: parameters.length === 0 ? [] : formals, arity: parameters.length });
    return true;
  };
  watchingSteps(add, () => {
    const { graph } = explore(system, { limit: sampledStates });
    for (const { action, parameters } of graph.labels) add(action, parameters);
  });
  return { signatures, labels: [...labels.values()] };
}
