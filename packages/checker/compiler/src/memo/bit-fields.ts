import { randomNumbers } from '@synod/spec/internal';
import type { Engine } from '../engine.js';
import { withTimeLimit } from '../search/deadline.js';
import { forEachSuccessor } from '../search/successors.js';
import { valueOf } from '../values/intern-table.js';
import { type ConcreteValue, FUNCTION, InternedValue, SET } from '../values/types.js';

/** The size of a bit-packed variable: a growing set, or a function with a fixed domain. */
type BitField = {
  readonly words: number;
  /** The bits for each entry: 1 for a set element, and more for a function value. */
  readonly bits: number;
  /** The size of a function's domain, or 0 for a set. */
  readonly size: number;
};

export type BitLayout = ReadonlyMap<number, BitField>;

/** A variable that needs more words than this is stored as one interned value. */
const maxWords = { set: 32, function: 8 };

/**
 * The bit field for a variable with `distinct` different set elements or function values. Undefined if it would be too
 * large.
 *
 * @param size the size of a function's domain, or 0 for a set
 */
function fieldFor(size: number, distinct: number): BitField | undefined {
  if (size === 0) {
    const words = Math.ceil(distinct / 32);
    return words > maxWords.set ? undefined : { words, bits: 1, size };
  }
  const bits = Math.max(2, Math.ceil(Math.log2(distinct + 1)));
  if (bits > 31) return undefined;
  const words = Math.ceil(size / Math.floor(32 / bits));
  // Widen the entries to fill the words.
  const widened = Math.min(31, Math.floor(32 / Math.ceil(size / words)));
  return words > maxWords.function ? undefined : { words, bits: widened, size };
}

/** Widens the bit field of a variable that overflowed. If the variable cannot stay packed, it is stored as one interned value. */
export function resizeField(bitLayout: BitLayout, variable: number, overflowed: boolean): BitLayout {
  const { words, bits, size } = bitLayout.get(variable) as BitField;
  const larger = overflowed ? fieldFor(size, size === 0 ? words * 64 : 2 ** (bits + 4) - 1) : undefined;
  const otherFields = [...bitLayout].filter(([other]) => other !== variable);
  return new Map(larger === undefined ? otherFields : [...otherFields, [variable, larger]]);
}

/**
 * Estimates the fields of packed functions again from the values that a search has found. A restart is the time to
 * widen all that are filling up, because a later one would discard more work.
 */
export function widenFields(bitLayout: BitLayout, valueCounts: ReadonlyMap<number, number>): BitLayout {
  return new Map(
    Array.from(bitLayout, ([variable, field]) => {
      const count = valueCounts.get(variable);
      const estimate = count === undefined ? undefined : estimateField(field.size, count);
      return [variable, estimate !== undefined && estimate.bits > field.bits ? estimate : field];
    }),
  );
}

/** The variables that can be bit-packed as sets or as functions, according to the read-set analysis. */
export interface Packable {
  readonly sets: readonly number[];
  readonly functions: readonly number[];
}

/**
 * The walks reach states far deeper than the search may ever go, where one evaluation can take arbitrarily long. A
 * sample that is cut short changes no result: a field that turns out too small is widened during the search.
 */
const maxSamplingMs = 1000;

/** Uses a few random walks to estimate the bit field that each variable needs. Also returns a sample value per variable. */
export function estimateBitLayout(
  engine: Engine,
  { sets, functions }: Packable,
): { readonly bitLayout: BitLayout; readonly values: ReadonlyMap<number, InternedValue> } {
  const distinctParts = new Map(
    [...sets, ...functions].map((variable) => [variable, new Set<ConcreteValue>()]),
  );
  const values = new Map<number, InternedValue>();
  const visit = (): void => {
    for (const [variable, seen] of distinctParts) {
      const value = valueOf(engine.successor[variable] as number);
      if (isPackable(value, sets.includes(variable) ? SET : FUNCTION, values.get(variable))) {
        values.set(variable, value);
        for (const part of value.items) seen.add(part);
      } else distinctParts.delete(variable);
    }
  };
  try {
    const deadline = performance.now() + maxSamplingMs;
    withTimeLimit({ deadline })(() => sampleStates(engine, visit, deadline));
  } catch {
    // The search will report the error.
  }
  const bitLayout = new Map<number, BitField>();
  for (const [variable, { size: seen }] of distinctParts) {
    const { size } = values.get(variable)?.shape ?? { size: 1 };
    const field = size === 1 ? undefined : estimateField(size, seen);
    if (field !== undefined) bitLayout.set(variable, field);
  }
  return { bitLayout, values };
}

/**
 * The field for a variable with `seen` set elements or function values in the sample. An overflow restarts the search, which
 * costs more than spare bits. If a few walks show many function values, those are combinations of parts, and far more will follow.
 */
function estimateField(size: number, seen: number): BitField | undefined {
  if (size === 0) return fieldFor(size, seen * 1.2 + 4);
  const modest = seen * 8 + 8;
  return fieldFor(size, Math.max(modest, seen ** 2 / 4)) ?? fieldFor(size, modest);
}

/** Whether a value is of the expected kind and, if it is a function, has the same domain as `previous`. */
function isPackable(
  value: ConcreteValue,
  kind: number,
  previous: InternedValue | undefined,
): value is InternedValue {
  return value instanceof InternedValue && value.kind === kind && value.shape === (previous ?? value).shape;
}

/**
 * Takes a few random walks with a fixed seed.
 *
 * @param visit is called for each generated state, which is in `engine.successor`
 * @param deadline is also checked between steps, because a browser cannot interrupt an evaluation
 */
function sampleStates(engine: Engine, visit: () => void, deadline: number): void {
  const random = randomNumbers(1);
  const initial = firstInitialStates(engine, visit);
  for (let walks = 0; walks < 4; walks++) {
    let state = initial[Math.floor(random() * initial.length)];
    for (let step = 0; step < 40 && state !== undefined && performance.now() < deadline; step++) {
      const from: Int32Array = state;
      // Beyond the states that the search would expand, values may grow without bound.
      if (!engine.invariants.every(({ holds }) => holds(from, 0))) break;
      let count = 0;
      state = undefined;
      forEachSuccessor(engine, from, (_, excludedBy) => {
        visit();
        if (excludedBy !== undefined) return;
        count += 1;
        if (random() * count < 1) state = engine.successor.slice();
      });
    }
  }
}

/** There may be millions of initial states, so only the first ones are sampled. */
const maxSampledInitialStates = 1000;

function firstInitialStates(engine: Engine, visit: () => void): readonly Int32Array[] {
  const states: Int32Array[] = [];
  const sampleComplete = new Error('the sample is complete');
  try {
    let count = 0;
    forEachSuccessor(engine, undefined, (_, excludedBy) => {
      visit();
      if (excludedBy === undefined) states.push(engine.successor.slice());
      if (++count === maxSampledInitialStates) throw sampleComplete;
    });
  } catch (error) {
    if (error !== sampleComplete) throw error;
  }
  return states;
}
