// Whether a state space is finite is undecidable, but most infinite ones have a counter or a collection that keeps
// growing. Following that growth takes about a thousand steps, where reaching the state limit takes a million.
import { TlaSet, type TlaValue } from '@synod/tla';
import { entriesOf } from './pattern.js';
import type { StateSpace, StepQuery } from './state-space.js';

/** A variable that grew beyond every bound that the specification mentions. */
export interface Growth {
  readonly variable: string;
  /** Whether some collection grew on the way, which makes each further state expensive. */
  readonly hasGrowingCollection: boolean;
}

/** The largest integer and the largest collection in a value, and the total of all of them. */
interface Magnitude {
  integer: number;
  collection: number;
  total: number;
}

/** The search ends after this many states without a new maximum, or after this many transitions in all. */
const [maxStaleStates, maxTransitions] = [300, 200_000];

/** A value that is large after fewer increases, such as a table or a hash, is no evidence of growth. */
const minIncreases = 100;

const allSteps: StepQuery = { action: undefined, parameters: [] };

/**
 * Searches depth-first, towards the largest values, for a variable that keeps growing.
 *
 * @param largestNumber the largest number in the specification, which may be a bound on the growth
 * @throws InputError if a step cannot be evaluated
 */
export function findGrowth(space: StateSpace, largestNumber: number): Growth | undefined {
  const bounds = {
    integer: Math.max(1000, 2 * largestNumber),
    // A path of longer collections does not fit in memory.
    collection: Math.min(Math.max(500, 2 * largestNumber), 4000),
  };
  const records = space.variables.flatMap((variable, index) =>
    (['integer', 'collection'] as const).map((kind) => ({ variable, index, kind, max: 0, increases: 0 })),
  );
  const measured = (state: number) => {
    const magnitudes = space.values(state).map((value) => measure(value));
    return { state, magnitudes, total: magnitudes.reduce((sum, { total }) => sum + total, 0) };
  };
  const seen = new Set(space.initial);
  const stack = space.initial.slice(-maxStaleStates).map(measured);
  let [stale, transitions] = [0, 0];
  for (let top = stack.pop(); top !== undefined; top = stack.pop()) {
    if (++stale > maxStaleStates || transitions > maxTransitions) return undefined;
    for (const record of records) {
      const size = (top.magnitudes[record.index] as Magnitude)[record.kind];
      if (size <= record.max) continue;
      [record.max, stale] = [size, 0];
      if (++record.increases < minIncreases || size <= bounds[record.kind]) continue;
      const hasGrowingCollection = records.some(
        ({ kind, increases }) => kind === 'collection' && increases > 20,
      );
      return { variable: record.variable, hasGrowingCollection };
    }
    const targets = Array.from(space.steps(top.state, allSteps), ({ to }) => to);
    transitions += targets.length;
    const fresh = targets.filter((state) => seen.size < seen.add(state).size);
    for (const next of fresh.map(measured).toSorted((a, b) => a.total - b.total)) stack.push(next);
  }
  return undefined;
}

function measure(value: TlaValue, result: Magnitude = { integer: 0, collection: 0, total: 0 }): Magnitude {
  const count = (kind: 'integer' | 'collection', size: number): void => {
    result[kind] = Math.max(result[kind], size);
    result.total += size;
  };
  if (typeof value === 'number' || typeof value === 'bigint') count('integer', Math.abs(Number(value)));
  else if (typeof value === 'string') result.collection = Math.max(result.collection, value.length);
  else if (typeof value === 'object') {
    const parts = value instanceof TlaSet ? value.elements : entriesOf(value).values;
    count('collection', parts.length);
    for (const part of parts) measure(part, result);
  }
  return result;
}

/** The largest number in TLA+ source text, outside comments. A product or a power of two literals counts as one. */
export function largestNumberIn(text: string): number {
  const code = text.replaceAll(/\(\*[^]*?\*\)|\\\*.*/g, '');
  let largest = 0;
  for (const [, left, operator, right] of code.matchAll(/\b(\d+)(?:\s*([*^])\s*(\d+))?\b/g)) {
    const [a, b] = [Number(left), Number(right ?? 1)];
    largest = Math.max(largest, operator === '^' ? a ** b : a * b);
  }
  return largest;
}
