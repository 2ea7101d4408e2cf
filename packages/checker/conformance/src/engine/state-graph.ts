import type { Engine } from '@synod/compiler';
import { IntList, type Label, type StateGraph, TupleTable } from '@synod/spec';
import { InputError, type TlaValue } from '@synod/tla';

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

/** Callbacks for the exploration of a compiled specification. */
export interface EngineVisitor {
  /** Called for each new state. */
  state?(state: number, isInitial: boolean): void;
  /** Called each time an initial state is generated, including duplicates. */
  initial?(state: number): void;
  /** Called before the outgoing transitions of a state are visited. */
  from(state: number): void;
  step(from: number, label: number, to: number): void;
  /** Called for each transition that a constraint excludes. */
  excluded?(from: number): void;
}

/**
 * Explores a compiled specification breadth first. As in TLC, states that the constraints exclude are not visited.
 *
 * @returns the states, and the number of states whose successors were generated (the lowest IDs)
 * @throws InputError `view` or `symmetry` if the cfg file uses VIEW or SYMMETRY, which merge distinct states
 */
export function traverseStateSpace(
  engine: Engine,
  { limit = Number.POSITIVE_INFINITY, onProgress }: StepGraphOptions,
  visitor: EngineVisitor,
): { readonly states: EngineStates; readonly expanded: number } {
  assertNoViewOrSymmetry(engine);
  const { successor, actionConstraints, width } = engine;
  const states = engineStates(engine);
  const addState = (isInitial: boolean): number => {
    const { size } = states;
    const state = states.add();
    if (state === size) visitor.state?.(state, isInitial);
    return state;
  };
  engine.init(() => {
    if (!satisfiesConstraints(engine, successor)) return;
    const state = addState(true);
    visitor.initial?.(state);
  });
  const current = new Int32Array(width);
  let state = 0;
  for (; state < states.size && states.size <= limit; state++) {
    if (state % 5000 === 0) onProgress?.(states.size);
    current.set(states.words(state));
    visitor.from(state);
    engine.next(current, 0, (label) => {
      const isAllowed = actionConstraints.every(({ holds }) => holds(current, 0, successor, 0));
      if (isAllowed && satisfiesConstraints(engine, successor)) visitor.step(state, label, addState(false));
      else visitor.excluded?.(state);
    });
  }
  return { states, expanded: state };
}

/**
 * Builds the graph of all reachable states and labelled transitions of a compiled specification. Like TLC's dump, it is
 * in breadth-first order and omits what the constraints exclude. State values are decoded on demand.
 *
 * @throws InputError `view` or `symmetry` if the cfg file uses VIEW or SYMMETRY, which merge distinct states
 */
export function stepGraphOf(engine: Engine, options: StepGraphOptions = {}): StepGraph {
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

/** Like `stepGraphOf`, with the state limit as the only option. */
export function graphOfEngine(engine: Engine, limit?: number): StepGraph {
  return stepGraphOf(engine, { limit });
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

/** The states of a compiled specification that have been found so far, with IDs in order of discovery. */
export interface EngineStates {
  readonly size: number;
  /** Interns the state in `engine.successor` and returns its ID. */
  add(): number;
  /** Returns the ID of the state in `engine.successor`, or -1 if it is new. */
  find(): number;
  /** Returns a state in the engine's packed form, at offset 0 of a buffer that the next call overwrites. */
  words(state: number): Int32Array;
  /** The values of the variables. */
  values(state: number): readonly TlaValue[];
}

export function engineStates(engine: Engine): EngineStates {
  const { width } = engine;
  const table = new TupleTable(width);
  const scratch = new Int32Array(width);
  const successor = engine.successor.subarray(0, width);
  const words = (state: number): Int32Array => {
    for (let i = 0; i < width; i++) scratch[i] = table.at(state, i);
    return scratch;
  };
  return {
    get size() {
      return table.size;
    },
    add: () => table.add(successor),
    find: () => table.find(successor),
    words,
    values: (state) => engine.decode(words(state), 0),
  };
}

/** Whether a state satisfies the model's state constraints. */
export function satisfiesConstraints({ constraints }: Engine, words: Int32Array): boolean {
  return constraints.every(({ holds }) => holds(words, 0));
}

/** @throws InputError `view` or `symmetry` if the cfg file uses VIEW or SYMMETRY, which merge distinct states */
function assertNoViewOrSymmetry({ name, view, representative }: Engine): void {
  const feature = view !== undefined ? 'VIEW' : representative !== undefined ? 'SYMMETRY' : undefined;
  if (feature === undefined) return;
  const message = `cannot build the exact state graph of ${name}, because ${feature} merges states. Use a cfg file without it.`;
  throw new InputError(feature.toLowerCase(), message);
}
