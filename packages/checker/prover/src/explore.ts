import { compileModel, type Modules } from '@synod/compiler';
import type { Config, TlaValue } from '@synod/tla';

/** A reachable state, with its incoming transition in a breadth-first search. */
export interface VisitedState {
  readonly values: readonly TlaValue[];
  readonly action: string | undefined;
  readonly parent: VisitedState | undefined;
  /** False if the state was already reached by another transition. */
  readonly isNew: boolean;
}

/** The search only cross-checks the solver's counterexamples and samples states, so it must be fast rather than complete. */
const maxStates = 20_000;
const maxTransitions = 200_000;

/**
 * Visits the initial states and the transitions of a model, breadth first, until `visit` returns true.
 *
 * @throws the errors of `compileModel`, and EvaluationError
 */
export function exploreModel(
  modules: Modules,
  root: string,
  config: Config,
  visit: (reached: VisitedState) => boolean,
  onExpand?: (state: VisitedState) => void,
): 'stopped' | 'complete' | 'incomplete' {
  const { engine } = compileModel({ modules, root, config, labels: true });
  const seen = new Map<string, { readonly words: Int32Array; readonly state: VisitedState }>();
  let transitions = 0;
  const add = (parent: VisitedState | undefined, label: number): void => {
    if (++transitions > maxTransitions || seen.size > maxStates) throw new StopSearch('incomplete');
    const words = engine.successor.slice();
    const known = seen.get(words.join());
    const action = label < 0 ? undefined : engine.label(label).action;
    const reached = {
      values: known?.state.values ?? engine.decode(words, 0),
      action,
      parent,
      isNew: known === undefined,
    };
    if (visit(reached)) throw new StopSearch('stopped');
    if (known === undefined && engine.constraints.every(({ holds }) => holds(words, 0)))
      seen.set(words.join(), { words, state: reached });
  };
  try {
    engine.init((label) => add(undefined, label));
    for (const { words, state: parent } of seen.values()) {
      onExpand?.(parent);
      engine.next(words, 0, (label) => add(parent, label));
    }
    return 'complete';
  } catch (error) {
    if (error instanceof StopSearch) return error.outcome;
    throw error;
  }
}

class StopSearch extends Error {
  readonly outcome: 'stopped' | 'incomplete';

  constructor(outcome: 'stopped' | 'incomplete') {
    super(outcome);
    this.outcome = outcome;
  }
}
