import type { StateGraph } from '@synod/spec';
import type { GraphAtoms, Normal, NormalAtom } from './temporal-formula.js';

/** The states and steps of a graph, without their names. */
export type Steps = Pick<StateGraph, 'size' | 'initial' | 'offsets' | 'targets'>;

/** A formula of one state or step, ready to be asked. */
export interface Test {
  /** Whether a step can satisfy it, or fail it, where staying in its first state does not. */
  readonly ofSteps: boolean;
  /** @param step its index; -1 where a behaviour stays in the state */
  readonly holds: (state: number, step: number) => boolean;
}

/** Makes tests of formulas. What an atom says of a state or step is kept in two bits. */
export function tester(graph: Steps, atoms: GraphAtoms): (formula: Normal) => Test {
  const known = new Map<string, Test>();
  const made = (formula: Normal): Test => {
    switch (formula.type) {
      case 'and':
      case 'or':
        return joined(formula.type, formula.items.map(test));
      case 'atom': {
        if (!formula.is) return opposite(test({ ...formula, is: true, key: formula.key.slice(1) }));
        return atomTest(graph, atoms, formula);
      }
      default:
        throw new Error(`${formula.type} is not about a single state`);
    }
  };
  const test = (formula: Normal): Test => {
    const found = known.get(formula.key) ?? made(formula);
    known.set(formula.key, found);
    return found;
  };
  return test;
}

function joined(type: 'and' | 'or', tests: readonly Test[]): Test {
  const [only] = tests;
  if (tests.length === 1 && only !== undefined) return only;
  // Those of states first: they cost less.
  const sorted = tests.toSorted((a, b) => Number(a.ofSteps) - Number(b.ofSteps));
  const ofSteps = tests.some((one) => one.ofSteps);
  const decisive = type === 'or';
  const holds = (state: number, step: number): boolean => {
    for (const one of sorted) if (one.holds(state, step) === decisive) return decisive;
    return !decisive;
  };
  return { ofSteps, holds };
}

function opposite({ ofSteps, holds }: Test): Test {
  return { ofSteps, holds: (state, step) => !holds(state, step) };
}

function atomTest({ size, targets }: Steps, atoms: GraphAtoms, { of, atom }: NormalAtom): Test {
  if (of === 'state') return { ofSteps: false, holds: kept(size, (state) => atoms.state(atom, state)) };
  if (of === 'enabled') return { ofSteps: false, holds: kept(size, (state) => atoms.enabled(atom, state)) };
  const staying = kept(size, (state) => atoms.step(atom, state, state, -1));
  const taken = kept(targets.length, (step, from) => atoms.step(atom, from, targets[step] as number, step));
  return { ofSteps: true, holds: (state, step) => (step < 0 ? staying(state, -1) : taken(step, state)) };
}

/** Remembers answers: the lower of two bits is the answer, the higher one says that it is known. */
function kept(
  size: number,
  ask: (number: number, more: number) => boolean,
): (number: number, more: number) => boolean {
  const words = new Int32Array((size >>> 4) + 1);
  return (number, more) => {
    const [word, shift] = [number >>> 4, (number & 15) << 1];
    const bits = ((words[word] as number) >>> shift) & 3;
    if (bits !== 0) return bits === 3;
    const answer = ask(number, more);
    words[word] = (words[word] as number) | ((answer ? 3 : 2) << shift);
    return answer;
  };
}
