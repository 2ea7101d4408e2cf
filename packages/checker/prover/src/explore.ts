import { type CompiledModel, compileModel, type Modules } from '@synod/compiler';
import { traverseStateSpace } from '@synod/compiler/internal';
import type { Config, TlaValue } from '@synod/tla';

/** A reachable state, with its incoming transition in a breadth-first search. */
export interface VisitedState {
  readonly values: readonly TlaValue[];
  readonly action: string | undefined;
  readonly parent: VisitedState | undefined;
  /** False if the state was already reached by another transition. */
  readonly isNew: boolean;
}

interface ExploreOptions {
  readonly maxStates?: number;
  readonly maxTransitions?: number;
  readonly onExpand?: (state: VisitedState) => void;
}

/** Compiles the transition system of a model, without the checks that its cfg file lists. @throws the errors of `compileModel` */
export function compileInstance(
  { modules, root }: { readonly modules: Modules; readonly root: string },
  config: Config,
): CompiledModel['engine'] {
  const behaviour = { ...config, invariants: [], properties: [], symmetry: undefined, view: undefined };
  return compileModel({ modules, root, config: behaviour, labels: true }).engine;
}

/**
 * Visits the initial states and the transitions of a model, breadth first, until `visit` returns true. A transition that
 * a constraint excludes is visited, but not followed. The search only supports proofs, so it is fast rather than complete.
 *
 * @throws EvaluationError
 */
export function exploreModel(
  engine: CompiledModel['engine'],
  visit: (reached: VisitedState) => boolean,
  { maxStates = 20_000, maxTransitions = 200_000, onExpand }: ExploreOptions = {},
): 'stopped' | 'complete' | 'incomplete' {
  const states: VisitedState[] = [];
  let transitions = 0;
  const reach = (from: number, label: number, to?: number): void => {
    if (++transitions > maxTransitions || states.length > maxStates) throw new StopSearch('incomplete');
    const known = to === undefined ? undefined : states[to];
    const reached = {
      values: known?.values ?? engine.decode(engine.successor, 0),
      action: from < 0 || label < 0 ? undefined : engine.label(label).action,
      parent: states[from],
      isNew: known === undefined,
    };
    if (to !== undefined) states[to] ??= reached;
    if (visit(reached)) throw new StopSearch('stopped');
  };
  try {
    traverseStateSpace(
      engine,
      {},
      {
        initial: (state) => reach(-1, -1, state),
        from: (state) => onExpand?.(states[state] as VisitedState),
        step: reach,
        excluded: (from, label) => reach(from, label),
      },
    );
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
