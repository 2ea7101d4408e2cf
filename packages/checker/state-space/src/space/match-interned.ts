import { type ConcreteValue, internedValues } from '@synod/compiler/internal';
import { EvaluationError } from '@synod/tla';
import { type ModelValueLookup, valuesOf } from './known-values.js';
import { integerKey, matches, type Pattern, type PatternEntry, resolveModelValues } from './pattern.js';

const { decode, entry: lookUp, has } = internedValues;

/** Equivalent to `matches` on the decoded value, but decodes only the logged parts if it can find them directly. */
export function matchesInterned(
  pattern: Pattern,
  value: ConcreteValue,
  modelValue: ModelValueLookup,
): boolean {
  try {
    const result = matchParts(pattern, value, modelValue);
    if (result !== undefined) return result;
  } catch (error) {
    // The engine cannot represent a logged value, or cannot compare it.
    if (!(error instanceof EvaluationError)) throw error;
  }
  return matches(pattern, decode(value));
}

function matchParts(
  pattern: Pattern,
  value: ConcreteValue,
  modelValue: ModelValueLookup,
): boolean | undefined {
  if (pattern.type === 'contains' && pattern.elements.length > 0) {
    const isElement = (element: Pattern): boolean =>
      valuesOf(element, modelValue)?.some((logged) => has(value, logged) && matches(element, logged)) ===
      true;
    return pattern.elements.every(isElement) ? true : undefined;
  }
  if (pattern.type !== 'at' || pattern.entries.length === 0) return undefined;
  for (const entry of pattern.entries) {
    const part = entryOf(value, entry, modelValue);
    if (part === undefined) return undefined;
    if (!matchesInterned(entry.pattern, part, modelValue)) return false;
  }
  return true;
}

/** Undefined unless exactly one argument of the function is written like the logged one. */
function entryOf(
  f: ConcreteValue,
  { argument }: PatternEntry,
  modelValue: ModelValueLookup,
): ConcreteValue | undefined {
  let found: ConcreteValue | undefined;
  for (const candidate of resolveModelValues(argument, modelValue) ?? []) {
    const part = lookUp(f, candidate);
    if (part !== undefined && found !== undefined) return undefined;
    found ??= part;
  }
  const integer = found === undefined ? integerKey(argument) : undefined;
  return integer === undefined ? found : lookUp(f, integer);
}
