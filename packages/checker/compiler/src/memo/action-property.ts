import type { StepPredicate } from '../engine.js';
import type { WithTable } from '../values/intern-table.js';
import type { ConcreteValue } from '../values/types.js';
import type { Memoizer, ReadSet } from './memoizer.js';
import { type StateFunction, speculate } from './state-layout.js';
import { MemoTable } from './table.js';

type StepTest = StepPredicate['holds'];

/** A value on which an action property depends: an expression in the current state, the next state, or both. */
interface Term {
  /** The variable's index, if the term is a variable. */
  readonly variable?: number;
  readonly value: StateFunction<ConcreteValue>;
  readonly reads: ReadSet;
  readonly now: boolean;
  readonly next: boolean;
}

type TermValues = readonly (ConcreteValue | undefined)[];

/** An action property as a function of its terms. These field names also appear in the code generator. */
export interface ActionOverTerms {
  readonly terms: readonly Term[];
  /** Evaluates the action, given the values of the terms that are not variables. Absent if every term is a variable. */
  readonly holds?: (...operands: [...Parameters<StepTest>, now: TermValues, next: TermValues]) => boolean;
}

/** The number that encodes a term whose evaluation fails in a state. */
const failedTerm = 1;

/** A miss with a wider key costs as much as the property, so its table gets little time to prove itself. */
const maxCheapKey = 32;

/**
 * Memoizes an action property by the values of its terms. Terms are evaluated before the guards that protect them, so
 * if a term fails to evaluate, the original formula (`step`) is evaluated instead.
 */
export function memoizeActionProperty(
  { terms, holds }: ActionOverTerms,
  step: StepTest,
  memoizer: Memoizer,
  withTable: WithTable,
): StepTest {
  const { encoders, valueOf } = createTermEncoders(terms, memoizer, withTable);
  const [now, next] = (['now', 'next'] as const).map((state) =>
    [...terms.keys()].filter((index) => terms[index]?.[state]),
  ) as [number[], number[]];
  const key = new Int32Array(now.length + next.length);
  const table = new MemoTable(key.length, memoizer.usage);
  for (const word of key.keys()) table.widen(word, -1);
  const writeKey = (indices: readonly number[], offset: number, states: Int32Array, at: number): void => {
    for (let i = 0; i < indices.length; i++)
      key[offset + i] = encoders[indices[i] as number]?.(states, at) as number;
  };
  const [nowValues, nextValues] = [terms.map(() => undefined), terms.map(() => undefined)] as [
    (ConcreteValue | undefined)[],
    (ConcreteValue | undefined)[],
  ];
  /** Decodes the values of the non-variable terms from the key. @returns false if a term failed to evaluate */
  const readKey = (
    indices: readonly number[],
    offset: number,
    values: (ConcreteValue | undefined)[],
  ): boolean =>
    indices.every(
      (index, i) =>
        terms[index]?.variable !== undefined ||
        (values[index] = valueOf(key[offset + i] as number)) !== undefined,
    );
  const evaluate: StepTest = (from, fromAt, to, toAt) => {
    if (!readKey(now, 0, nowValues) || !readKey(next, now.length, nextValues))
      return step(from, fromAt, to, toAt);
    // Only the original formula reports a violation or an error.
    const speculativeResult =
      holds && withTable(() => speculate(() => holds(from, fromAt, to, toAt, nowValues, nextValues)));
    const result = speculativeResult === true || step(from, fromAt, to, toAt);
    if (!table.isDisabled) table.set(key, 0, result ? 1 : 2);
    table.isDisabled ||= key.length > maxCheapKey && table.rarelyHits;
    return result;
  };
  // The steps from one state arrive consecutively, so the current-state half of the key is reused.
  const last = new Int32Array(memoizer.layout.width);
  let hasLast = false;
  return (from, fromAt, to, toAt) => {
    if (table.isDisabled && holds === undefined) return step(from, fromAt, to, toAt);
    let change = 0;
    for (let i = 0; i < last.length; i++) {
      change |= (from[fromAt + i] as number) ^ (to[toAt + i] as number);
      if (from[fromAt + i] !== last[i]) hasLast = false;
      last[i] = from[fromAt + i] as number;
    }
    // The terms may leave out the subscript.
    if (change === 0) return step(from, fromAt, to, toAt);
    if (!hasLast) writeKey(now, 0, from, fromAt);
    hasLast = true;
    writeKey(next, now.length, to, toAt);
    const cached = table.isDisabled ? 0 : table.get(key, 0);
    return cached === 0 ? evaluate(from, fromAt, to, toAt) : cached === 1;
  };
}

/** For each term, a function that identifies its value in a state by a number. A variable that fills one word is identified by that word. */
function createTermEncoders(
  terms: readonly Term[],
  memoizer: Memoizer,
  withTable: WithTable,
): {
  readonly encoders: readonly StateFunction<number>[];
  readonly valueOf: (number: number) => ConcreteValue | undefined;
} {
  const numbers = new Map<ConcreteValue, number>();
  const values: (ConcreteValue | undefined)[] = Array.from({ length: failedTerm + 1 }, () => undefined);
  const encoders = terms.map((term): StateFunction<number> => {
    const [firstWord, secondWord] = memoizer.layout.words[term.variable ?? -1] ?? [];
    if (firstWord !== undefined && secondWord === undefined)
      return (states, at) => states[at + firstWord] as number;
    return memoizer.memoize(term.reads, (states, at) => {
      const value = withTable(() => speculate(() => term.value(states, at)));
      return value === undefined
        ? failedTerm
        : numbers.getOrInsertComputed(value, () => values.push(value) - 1);
    });
  });
  return { encoders, valueOf: (number) => values[number] };
}
