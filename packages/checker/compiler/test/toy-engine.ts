import type { Emit, Engine, StatePredicate } from '../src/engine.js';
import { exploreEngine } from '../src/search/explore.js';

type State = readonly number[];

/** The description of a hand-written engine. A state is a list of integers, one word each. */
export interface Toy extends Partial<Omit<Engine, 'init' | 'next' | 'successor' | 'width' | 'variables'>> {
  readonly variables?: readonly string[];
  readonly start: readonly State[];
  /** The successors of a state, each with the name of its action. */
  readonly steps: (state: State) => readonly (readonly [string, State])[];
}

/** A hand-written engine, with no checks or constraints unless they are given. */
export function toyEngine({ start, steps, variables = ['x', 'y'], ...rest }: Toy): Engine {
  const width = variables.length;
  const successor = new Int32Array(width);
  const names: string[] = [];
  const internLabel = (name: string): number => {
    if (!names.includes(name)) names.push(name);
    return names.indexOf(name);
  };
  const emitState = (state: State, name: string | undefined, emit: Emit): void => {
    successor.set(state);
    emit(name === undefined ? -1 : internLabel(name));
  };
  const wordsAt = (states: Int32Array, at: number): number[] => [...states.subarray(at, at + width)];
  return {
    name: 'Toy',
    actions: [],
    variables,
    width,
    successor,
    init: (emit) => {
      for (const state of start) emitState(state, undefined, emit);
    },
    next: (states, at, emit) => {
      for (const [name, state] of steps(wordsAt(states, at))) emitState(state, name, emit);
    },
    label: (number) => ({ action: names[number] as string, parameters: [], key: names[number] as string }),
    invariants: [],
    constraints: [],
    actionConstraints: [],
    properties: [],
    view: undefined,
    representative: undefined,
    checkDeadlock: false,
    decode: wordsAt,
    encode: (values) => {
      successor.set(values as number[]);
      return true;
    },
    operator: () => undefined,
    ...rest,
  };
}

/** A square grid in which a step moves right or up. The top right corner has no successor. */
export function grid(size: number): Pick<Toy, 'start' | 'steps'> {
  return {
    start: [[0, 0]],
    steps: ([x = 0, y = 0]) => [
      ...(x < size - 1 ? ([['Right', [x + 1, y]]] as const) : []),
      ...(y < size - 1 ? ([['Up', [x, y + 1]]] as const) : []),
    ],
  };
}

/** The value of a variable, by index. */
export function word(states: Int32Array, at: number, index: number): number {
  return states[at + index] as number;
}

export function predicate(name: string, holds: (x: number, y: number) => boolean): StatePredicate {
  return { name, holds: (states, at) => holds(word(states, at, 0), word(states, at, 1)) };
}

/** The outcome of a search, its distinct and generated states, and its depth. */
export async function counts(
  ...[engine, options]: Parameters<typeof exploreEngine>
): Promise<readonly (string | number)[]> {
  const { ending, distinct, generated, depth } = await exploreEngine(engine, options);
  return [ending.type, distinct, generated, depth];
}
