import { mapping, product, set, TlaSet, type TlaValue } from '@synod/tla';
import {
  countEmptyObjects,
  countIntegerKeyed,
  entriesOf,
  isEmptyObject,
  withIntegerKeys,
} from './pattern.js';

/** A limit is needed because the number of interpretations of a logged value doubles with each ambiguous object. */
const maxAmbiguousObjects = 6;

/** The number of objects in a logged value that have two interpretations. */
export function countAmbiguous(logged: TlaValue): number {
  return countEmptyObjects(logged) + countIntegerKeyed(logged);
}

/**
 * Lists the values that a logged value may denote: each `{}` may be the empty function or the empty set, and a key
 * such as `"1"` may be a string or an integer. Returns undefined if there are too many combinations.
 */
export function interpretations(logged: TlaValue): readonly TlaValue[] | undefined {
  return countAmbiguous(logged) > maxAmbiguousObjects ? undefined : expand(logged);
}

function expand(logged: TlaValue): readonly TlaValue[] {
  if (typeof logged !== 'object' || countAmbiguous(logged) === 0) return [logged];
  if (isEmptyObject(logged)) return [mapping([]), set([])];
  if (logged instanceof TlaSet)
    return Array.from(product(logged.elements.map(expand)), (parts) => set(parts));
  const { domain, values } = entriesOf(logged);
  return Array.from(product([...domain, ...values].map(expand)), (parts) =>
    mapping(domain.map((_, i) => [parts[i] as TlaValue, parts[domain.length + i] as TlaValue])),
  ).flatMap((value) => {
    const integerKeyed = withIntegerKeys(value);
    return integerKeyed === undefined ? [value] : [value, integerKeyed];
  });
}
