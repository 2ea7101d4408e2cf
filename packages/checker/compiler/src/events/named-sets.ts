// TLA+ has no types. The sets that a model names are the best evidence of the values that a caller could pass.
import { InputError, key, TlaSet, type TlaValue } from '@synod/tla';
import type { Formula } from '../ir/formula.js';
import type { Lowered, LoweredOperator } from '../ir/model.js';
import { subformulas } from '../ir/traverse.js';
import { stepsIn } from '../plan/relabel.js';

type Elements = readonly TlaValue[];

/** The elements of a set that is written out, in the formula, in a definition or in the cfg file. */
export function literalElements(formula: Formula, lowered: Lowered): Elements | undefined {
  const set = withoutCalls(formula, lowered);
  if (set.op === 'constant') return set.value instanceof TlaSet ? set.value.elements : undefined;
  const isUnion = set.op === 'builtin' && set.name === '\\cup';
  if (set.op !== 'set' && !isUnion) return undefined;
  const parts = subformulas(set)
    .map((part) => withoutCalls(part, lowered))
    .map((part) =>
      isUnion ? literalElements(part, lowered) : part.op === 'constant' ? [part.value] : undefined,
    );
  if (!parts.every((part) => part !== undefined)) return undefined;
  return [...new Map(parts.flat().map((item) => [key(item), item])).values()];
}

export function withoutCalls(formula: Formula, lowered: Lowered): Formula {
  const isCall = formula.op === 'call' && !lowered.lowering.facts.isRecursive(formula.definition);
  return isCall ? withoutCalls(formula.definition.body, lowered) : formula;
}

/**
 * The model's constants that are sets, and the sets of names in its definitions and ranges, smallest first.
 * Without `placeholders`, it omits definitions like `Value \cup {None}`.
 */
export function namedSets(
  lowered: Lowered,
  { placeholders = true }: { readonly placeholders?: boolean } = {},
): readonly Elements[] {
  const { constants, operators, next } = lowered;
  const ranges = (next === undefined ? [] : stepsIn(next)).flatMap(({ loops }) =>
    loops.map(({ bound }) => bound.set),
  );
  const defined = [...operators.values()]
    .flatMap(bodyIfConstant)
    .filter(
      (body) => placeholders || body.op !== 'builtin' || !subformulas(body).some(({ op }) => op === 'set'),
    );
  const written = [...defined, ...new Set(ranges)];
  return [
    ...[...constants.values()].flatMap((value) => (value instanceof TlaSet ? [value.elements] : [])),
    // Unrelated sets of small numbers contain each other by accident.
    ...written.map((set) => literalElements(set, lowered) ?? []).filter(areNames),
  ].toSorted((a, b) => a.length - b.length);
}

/** If these are names, the other elements of the smallest set that has them all, and more. */
export function otherNames(sets: readonly Elements[], values: Elements): Elements {
  const keys = new Set(values.map(key));
  const larger = sets.find((set) => areNames(values) && set.length > keys.size && includesAll(set, values));
  return larger?.filter((item) => !keys.has(key(item))) ?? [];
}

export function areNames(elements: Elements): boolean {
  return (
    elements.length > 0 && elements.every((item) => typeof item === 'string' || typeof item === 'symbol')
  );
}

export function includesAll(set: Elements, elements: Elements): boolean {
  const keys = new Set(set.map(key));
  return elements.every((item) => keys.has(key(item)));
}

function bodyIfConstant({ formals, definition }: LoweredOperator): readonly Formula[] {
  try {
    return formals.length === 0 ? [definition().body] : [];
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}
