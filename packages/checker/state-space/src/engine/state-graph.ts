import type { Engine } from '@synod/compiler';
import { type EngineStates, traverseStateSpace } from '@synod/compiler/internal';
import type { Label, StateGraph } from '@synod/spec';
import { IntList } from '@synod/spec/internal';
import { InputError } from '@synod/tla';

/** Options for exploring a compiled specification. */
export interface StepGraphOptions {
  /** Stops exploring once more than this many states have been found. */
  readonly limit?: number | undefined;
  readonly onProgress?: ((states: number) => void) | undefined;
}

/** The state graph of a compiled specification, and the engine's packed states. Both use the same state IDs. */
export interface StepGraph {
  readonly graph: StateGraph;
  readonly states: EngineStates;
  /** The number of states whose successors were generated (the lowest IDs): all, unless the limit was reached. */
  readonly expanded: number;
  /** Whether the cfg file's constraints excluded a transition from the state. */
  readonly isCut: (state: number) => boolean;
}

/**
 * Builds the graph of all reachable states and labelled transitions of a compiled specification. Like TLC's dump, it is
 * in breadth-first order and omits what the constraints exclude. State values are decoded on demand.
 *
 * @throws InputError `view` or `symmetry` if the cfg file uses VIEW or SYMMETRY, which merge distinct states
 */
export function stepGraphOf(engine: Engine, options: StepGraphOptions = {}): StepGraph {
  assertNoViewOrSymmetry(engine);
  const initial = new Set<number>();
  const steps = createTransitionList();
  const hasExcludedStep = new Set<number>();
  const labels = createLabelTable(engine);
  let generated = 0;
  const { states, expanded } = traverseStateSpace(engine, options, {
    initial(state) {
      generated++;
      initial.add(state);
    },
    from: steps.from,
    step(_, label, to) {
      generated += engine.multiplicity ?? 1;
      steps.add(labels.of(label), to);
    },
    excluded: (from) => hasExcludedStep.add(from),
  });
  const graph: StateGraph = {
    name: engine.name,
    variables: engine.variables,
    size: states.size,
    initial: [...initial],
    labels: labels.all,
    generated,
    ...steps.arrays(states.size),
    values: (number) => states.values(number),
    find: (values) => (engine.encode(values) ? states.find() : -1),
  };
  return { graph, states, expanded, isCut: (number) => hasExcludedStep.has(number) };
}

/** Collects distinct transitions, ordered by source state. */
function createTransitionList(): {
  from: () => void;
  add: (label: number, target: number) => void;
  arrays: (size: number) => Pick<StateGraph, 'offsets' | 'stepLabels' | 'targets'>;
} {
  const [starts, labels, targets] = [new IntList(), new IntList(), new IntList()];
  let first = 0;
  // The successors of the current state. A transition to a new successor cannot be a duplicate, so most skip the scan.
  const seenTargets = new Set<number>();
  return {
    from() {
      first = targets.length;
      starts.push(first);
      seenTargets.clear();
    },
    add(label, target) {
      for (let step = first; seenTargets.has(target) && step < targets.length; step++) {
        if (targets.at(step) === target && labels.at(step) === label) return;
      }
      seenTargets.add(target);
      labels.push(label);
      targets.push(target);
    },
    arrays(size) {
      const offsets = new Int32Array(size + 1).fill(targets.length);
      for (let state = 0; state < starts.length; state++) offsets[state] = starts.at(state);
      return { offsets, stepLabels: labels.toArray(), targets: targets.toArray() };
    },
  };
}

/** Maps an engine's label IDs to distinct labels. Two engine IDs may denote the same label. */
function createLabelTable(engine: Engine): { readonly all: readonly Label[]; of: (label: number) => number } {
  const all: Label[] = [];
  const idsByEngineLabel = new Map<number, number>();
  const byKey = new Map<string, number>();
  const add = (number: number): number => {
    const label = engine.label(number);
    const id = byKey.get(label.key) ?? all.push(label) - 1;
    byKey.set(label.key, id);
    idsByEngineLabel.set(number, id);
    return id;
  };
  return { all, of: (number) => idsByEngineLabel.get(number) ?? add(number) };
}

/** @throws InputError `view` or `symmetry` if the cfg file uses VIEW or SYMMETRY, which merge distinct states */
export function assertNoViewOrSymmetry({ name, view, representative }: Engine): void {
  const feature = view !== undefined ? 'VIEW' : representative !== undefined ? 'SYMMETRY' : undefined;
  if (feature === undefined) return;
  const message = `cannot build the exact state graph of ${name}, because ${feature} merges states. Use a cfg file without it.`;
  throw new InputError(feature.toLowerCase(), message);
}
