import type { Engine } from '@synod/compiler';
import { IntList, type Label, type StateGraph, TupleTable } from '@synod/spec';
import { InputError, type TlaValue } from '@synod/tla';

/** How far a graph is explored, and who is told. */
export interface StepGraphOptions {
  /** Ends the exploration when more states than this have been found. */
  readonly limit?: number | undefined;
  readonly onProgress?: ((states: number) => void) | undefined;
}

/** The graph of a compiled specification, and its states by the same numbers. */
export interface StepGraph {
  readonly graph: StateGraph;
  readonly states: EngineStates;
  /** How many states have been expanded, in their order: all of them, unless the limit was reached. */
  readonly expanded: number;
  /** Whether the cfg file's constraints left out a step from a state. */
  readonly isCut: (state: number) => boolean;
}

/** Told of what is found while a compiled specification is explored. */
export interface EngineVisitor {
  /** A state that has not been met before. */
  state?(state: number, isInitial: boolean): void;
  /** A state that is met at the beginning, each time. */
  initial?(state: number): void;
  /** From here on, steps are those of this state. */
  from(state: number): void;
  step(from: number, label: number, to: number): void;
  /** The constraints leave out a step of this state. */
  cut?(from: number): void;
}

/**
 * Explores a compiled specification, breadth first, as TLC does: what constraints leave out is not visited.
 *
 * @returns its states, and how many of them have been expanded, in their order
 * @throws InputError `view` or `symmetry`: then states stand for others, and there is no exact graph
 */
export function visitEngine(
  engine: Engine,
  { limit = Number.POSITIVE_INFINITY, onProgress }: StepGraphOptions,
  visitor: EngineVisitor,
): { readonly states: EngineStates; readonly expanded: number } {
  refuseInexact(engine);
  const { successor, actionConstraints, width } = engine;
  const states = engineStates(engine);
  const found = (isInitial: boolean): number => {
    const { size } = states;
    const state = states.add();
    if (state === size) visitor.state?.(state, isInitial);
    return state;
  };
  engine.init(() => {
    if (!isWithin(engine, successor)) return;
    const state = found(true);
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
      if (isAllowed && isWithin(engine, successor)) visitor.step(state, label, found(false));
      else visitor.cut?.(state);
    });
  }
  return { states, expanded: state };
}

/**
 * All reachable states and labelled steps of a compiled specification, breadth first, as TLC's dump has them: what constraints leave
 * out is not in it. The values of a state are decoded when they are asked for.
 *
 * @throws InputError `view` or `symmetry`: then states stand for others, and there is no exact graph
 */
export function stepGraphOf(engine: Engine, options: StepGraphOptions = {}): StepGraph {
  const initial = new Set<number>();
  const steps = stepList();
  const cut = new Set<number>();
  const labels = labelNumbers(engine);
  let generated = 0;
  const { states, expanded } = visitEngine(engine, options, {
    initial(state) {
      generated++;
      initial.add(state);
    },
    from: steps.from,
    step(_, label, to) {
      generated += engine.multiplicity ?? 1;
      steps.add(labels.of(label), to);
    },
    cut: (from) => cut.add(from),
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
  return { graph, states, expanded, isCut: (number) => cut.has(number) };
}

/** The same by its first name. */
export function graphOfEngine(engine: Engine, limit?: number): StepGraph {
  return stepGraphOf(engine, { limit });
}

/** Steps in the order of the states that they come from, each once. */
function stepList(): {
  from: () => void;
  add: (label: number, target: number) => void;
  arrays: (size: number) => Pick<StateGraph, 'offsets' | 'stepLabels' | 'targets'>;
} {
  const [starts, labels, targets] = [new IntList(), new IntList(), new IntList()];
  let first = 0;
  // The targets of the state at hand: most steps lead to one of their own, and need not be compared.
  const reached = new Set<number>();
  return {
    from() {
      first = targets.length;
      starts.push(first);
      reached.clear();
    },
    add(label, target) {
      for (let step = first; reached.has(target) && step < targets.length; step++) {
        if (targets.at(step) === target && labels.at(step) === label) return;
      }
      reached.add(target);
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

/** Labels by the numbers that an engine has for them: two may stand for the same one. */
function labelNumbers(engine: Engine): { readonly all: readonly Label[]; of: (label: number) => number } {
  const all: Label[] = [];
  const known = new Map<number, number>();
  const byKey = new Map<string, number>();
  const add = (number: number): number => {
    const label = engine.label(number);
    const id = byKey.get(label.key) ?? all.push(label) - 1;
    byKey.set(label.key, id);
    known.set(number, id);
    return id;
  };
  return { all, of: (number) => known.get(number) ?? add(number) };
}

/** The states of a compiled specification that have been met, numbered in that order. */
export interface EngineStates {
  readonly size: number;
  /** The number of the state that the engine has just found. */
  add(): number;
  /** The same for a state that may not have been met: then it is -1. */
  find(): number;
  /** The words of a state, as the engine takes them: at index 0, until the next call. */
  words(state: number): Int32Array;
  /** The values of the variables. */
  values(state: number): readonly TlaValue[];
}

export function engineStates(engine: Engine): EngineStates {
  const { width } = engine;
  const table = new TupleTable(width);
  const scratch = new Int32Array(width);
  const found = engine.successor.subarray(0, width);
  const words = (state: number): Int32Array => {
    for (let i = 0; i < width; i++) scratch[i] = table.at(state, i);
    return scratch;
  };
  return {
    get size() {
      return table.size;
    },
    add: () => table.add(found),
    find: () => table.find(found),
    words,
    values: (state) => engine.decode(words(state), 0),
  };
}

/** Whether the constraints of the model let a state be. */
export function isWithin({ constraints }: Engine, words: Int32Array): boolean {
  return constraints.every(({ holds }) => holds(words, 0));
}

/** @throws InputError `view` or `symmetry`: then states stand for others, and there is no exact graph */
function refuseInexact({ name, view, representative }: Engine): void {
  const feature = view !== undefined ? 'VIEW' : representative !== undefined ? 'SYMMETRY' : undefined;
  if (feature === undefined) return;
  const message = `with ${feature} the states of ${name} stand for others, and there is no exact graph of them: use a cfg file without it.`;
  throw new InputError(feature.toLowerCase(), message);
}
