import type { KnownValue, SuccessorQuery } from '@synod/compiler/internal';
import { isTuple, key, mapping, nameOf, TlaSet, type TlaValue } from '@synod/tla';
import { hasArrays } from './array-starts.js';
import { countAmbiguous, interpretations, zeroBasedVariants } from './interpretations.js';
import { arrayStart, entriesOf, integerKey, type Pattern, resolveModelValues, traceKey } from './pattern.js';
import type { StepQuery } from './state-space.js';

/** Returns the model value that a string in a trace may also denote, if there is one. */
export type ModelValueLookup = (name: string) => TlaValue | undefined;

/** The maximum number of set elements enumerated when a sample of transitions is enough. */
const maxSampleElements = 10_000;

/**
 * Translates a query for the engine's goal-directed successor functions.
 *
 * @param action the action's index; undefined for all actions
 */
export function translateQuery(
  { parameters, after = [], some: isSample }: StepQuery,
  action: number | undefined,
  modelValue: ModelValueLookup,
): SuccessorQuery {
  const toKnown = (pattern: Pattern | undefined): KnownValue | undefined =>
    pattern && knownValueOf(pattern, modelValue);
  return {
    action,
    parameters: parameters.map(toKnown),
    after: after.map(toKnown),
    some: isSample === true ? maxSampleElements : undefined,
  };
}

/** The constraint that a pattern puts on a value. Undefined if the pattern yields no list of candidate values. */
export function knownValueOf(pattern: Pattern, modelValue: ModelValueLookup): KnownValue | undefined {
  if (pattern.type === 'at') return new KnownEntries(pattern, modelValue);
  const values = valuesOf(pattern, modelValue);
  if (values === undefined || !hasArrays(pattern)) return values && { values, partial: false };
  return new KnownArrays(values);
}

/** Values whose arrays may start at 0. Most steps need one item at most, so the variants are listed on demand. */
class KnownArrays implements KnownValue {
  readonly partial = false;
  readonly #asSequences: readonly TlaValue[];
  #values: readonly TlaValue[] | undefined;

  constructor(asSequences: readonly TlaValue[]) {
    this.#asSequences = asSequences;
  }

  get values(): readonly TlaValue[] {
    return (this.#values ??= withZeroBased(this.#asSequences));
  }

  at(argument: TlaValue): KnownValue {
    const items: TlaValue[] = [];
    for (const value of this.#asSequences) {
      if (typeof value !== 'object' || value instanceof TlaSet) continue;
      if (arrayStart(value) !== 1) return { values: this.values.flatMap(entryAt(argument)), partial: false };
      if (typeof argument !== 'number') continue;
      const values = isTuple(value) ? value : entriesOf(value).values;
      for (const item of [values[argument - 1], values[argument]])
        if (item !== undefined && !items.includes(item)) items.push(item);
    }
    return new KnownArrays(items);
  }
}

function entryAt(argument: TlaValue): (value: TlaValue) => readonly TlaValue[] {
  const wanted = key(argument);
  return (value) => {
    if (typeof value !== 'object' || value instanceof TlaSet) return [];
    const { domain, values } = entriesOf(value);
    return values.filter((_, i) => key(domain[i] as TlaValue) === wanted);
  };
}

function withZeroBased(values: readonly TlaValue[]): readonly TlaValue[] {
  if (values.every((value) => typeof value !== 'object')) return values;
  return [...values, ...values.flatMap(zeroBasedVariants)];
}

/** Some entries of a function. Most steps need at most one of them, so the function is built on demand. */
class KnownEntries implements KnownValue {
  readonly partial = true;
  readonly #pattern: Pattern & { readonly type: 'at' };
  readonly #modelValue: ModelValueLookup;
  #values: readonly TlaValue[] | undefined;

  constructor(pattern: Pattern & { readonly type: 'at' }, modelValue: ModelValueLookup) {
    this.#pattern = pattern;
    this.#modelValue = modelValue;
  }

  get values(): readonly TlaValue[] {
    if (this.#values !== undefined) return this.#values;
    const values = valuesOf(this.#pattern, this.#modelValue) ?? [];
    return (this.#values = hasArrays(this.#pattern) ? withZeroBased(values) : values);
  }

  at(argument: TlaValue): KnownValue | undefined {
    const { entries } = this.#pattern;
    const name = typeof argument === 'symbol' ? nameOf(argument) : argument;
    const field =
      entries.find((entry) => entry.argument === name) ??
      entries.find((entry) => entry.key === traceKey(argument)) ??
      entries.find((entry) => integerKey(entry.argument) === argument);
    return field && knownValueOf(field.pattern, this.#modelValue);
  }
}

/**
 * The values that match a pattern, assuming that a function pattern (`at`) lists its whole domain. Undefined if there
 * are too many values, or if the pattern does not determine them.
 */
export function valuesOf(pattern: Pattern, modelValue: ModelValueLookup): readonly TlaValue[] | undefined {
  const value = valueOf(pattern);
  const isWhole = value !== undefined && pattern.type === 'whole' && pattern.alternatives === undefined;
  if (isWhole && (typeof value !== 'object' || countAmbiguous(value) === 0))
    return resolveModelValues(value, modelValue);
  const resolved = (value === undefined ? undefined : interpretations(value))?.map((interpretation) =>
    resolveModelValues(interpretation, modelValue),
  );
  if (pattern.type === 'whole')
    for (const alternative of pattern.alternatives ?? []) resolved?.push(valuesOf(alternative, modelValue));
  return resolved?.every((values) => values !== undefined) === true ? resolved.flat() : undefined;
}

function valueOf(pattern: Pattern): TlaValue | undefined {
  if (pattern.type === 'whole') return pattern.untyped === undefined ? pattern.value : undefined;
  if (pattern.type !== 'at') return undefined;
  if (pattern.entries.length === 0) return {};
  const pairs = pattern.entries.flatMap((entry): readonly (readonly [TlaValue, TlaValue])[] => {
    const value = valueOf(entry.pattern);
    return value === undefined ? [] : [[entry.argument, value]];
  });
  return pairs.length < pattern.entries.length ? undefined : mapping(pairs);
}
