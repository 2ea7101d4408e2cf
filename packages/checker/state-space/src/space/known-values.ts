import type { KnownValue, SuccessorQuery } from '@synod/compiler';
import { mapping, nameOf, type TlaValue } from '@synod/tla';
import { once } from '../memoize.js';
import { hasArrays } from './array-starts.js';
import { interpretations, zeroBasedVariants } from './interpretations.js';
import { integerKey, type Pattern, resolveModelValues, traceKey } from './pattern.js';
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
function knownValueOf(pattern: Pattern, modelValue: ModelValueLookup): KnownValue | undefined {
  if (pattern.type === 'at') return new KnownEntries(pattern, modelValue);
  const values = valuesOf(pattern, modelValue);
  if (values === undefined || !hasArrays(pattern)) return values && { values, partial: false };
  // Most steps compute the next state, and never ask for its candidates.
  const candidates = once(() => withZeroBased(values));
  return {
    get values() {
      return candidates();
    },
    partial: false,
  };
}

function withZeroBased(values: readonly TlaValue[]): readonly TlaValue[] {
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
  const isScalar = value !== undefined && typeof value !== 'object';
  if (isScalar && pattern.type === 'whole' && pattern.alternatives === undefined)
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
