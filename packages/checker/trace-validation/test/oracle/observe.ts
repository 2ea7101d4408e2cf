import { isTuple, type Json, nameOf, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { Random } from '../../../tla/fuzz/random.js';
import { chance, randomSubset, shuffled } from './random.js';

/** Encodes all or part of a value, choosing at random among the encodings that the trace format allows. */
export function observe(random: Random, value: TlaValue): Json {
  if (value instanceof TlaSet) {
    if (chance(random, 40)) return encodeFull(random, value);
    const seen = randomSubset(random, shuffled(random, value.elements), 50);
    return { '#contains': seen.map((element) => observe(random, element)) };
  }
  const pairs = pairsOf(value);
  if (pairs === undefined) return encodeFull(random, value);
  if (isSequence(pairs) && chance(random, 60)) return encodeFull(random, value);
  const seen = randomSubset(random, pairs, chance(random, 30) ? 100 : 50);
  return encodeFunction(
    random,
    seen.map(([argument, inner]) => [argument, observe(random, inner)]),
  );
}

/** Encodes a complete value in a random way. */
function encodeFull(random: Random, value: TlaValue): Json {
  if (typeof value === 'symbol') return nameOf(value);
  if (typeof value === 'bigint') return { '#bigint': String(value) };
  if (typeof value !== 'object') return value;
  if (value instanceof TlaSet) {
    const duplicates = randomSubset(random, value.elements, 10);
    return {
      '#set': shuffled(random, [...value.elements, ...duplicates]).map((element) =>
        encodeFull(random, element),
      ),
    };
  }
  const pairs = pairsOf(value) ?? [];
  if (isSequence(pairs) && chance(random, 90)) {
    const elements = pairs.map(([, inner]) => encodeFull(random, inner));
    return chance(random, 30) ? { '#tup': elements } : elements;
  }
  return encodeFunction(
    random,
    pairs.map(([argument, inner]) => [argument, encodeFull(random, inner)]),
  );
}

/** Encodes a function as an object if its arguments are names, or as a `#map`. */
function encodeFunction(random: Random, pairs: readonly (readonly [TlaValue, Json])[]): Json {
  const names = pairs.map(([argument]) => (typeof argument === 'symbol' ? nameOf(argument) : argument));
  const isNamed = names.every((name) => typeof name === 'string' && !name.startsWith('#'));
  if (isNamed && chance(random, 80)) {
    return Object.fromEntries(
      shuffled(
        random,
        pairs.map(([, inner], index) => [names[index] as string, inner] as const),
      ),
    );
  }
  return {
    '#map': shuffled(random, pairs).map(([argument, inner]) => [encodeFull(random, argument), inner]),
  };
}

/** The arguments and values of a function, tuple or record. */
function pairsOf(value: TlaValue): readonly (readonly [TlaValue, TlaValue])[] | undefined {
  if (typeof value !== 'object' || value instanceof TlaSet) return undefined;
  if (value instanceof TlaFunction) {
    return value.domain.map((argument, index) => [argument, value.values[index] as TlaValue] as const);
  }
  if (isTuple(value)) return value.map((element, index) => [index + 1, element] as const);
  return Object.entries(value);
}

function isSequence(pairs: readonly (readonly [TlaValue, TlaValue])[]): boolean {
  return pairs.every(([argument], index) => argument === index + 1);
}
