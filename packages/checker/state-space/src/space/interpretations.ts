import { key, mapping, product, set, TlaSet, type TlaValue } from '@synod/tla';
import {
  arrayStart,
  countEmptyObjects,
  countIntegerKeyed,
  entriesOf,
  isEmptyObject,
  withIntegerKeys,
  zeroBased,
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

/** Names the place of a function's value, given that of the function. The arrays in one place have the same start. */
type PlaceOf = (place: string, argument: TlaValue) => string;

/** Each array by itself or, if that gives too many combinations, the items of an array together. */
const groupings: readonly PlaceOf[] = [
  (place, argument) => `${place}[${key(argument)}]`,
  (place, argument) => `${place}[${typeof argument === 'number' ? '' : key(argument)}]`,
];

const byDepth: PlaceOf = (place) => `${place}[]`;

/** Lists the other values that a logged value may denote, if some of its arrays are functions on 0..N-1. */
export function zeroBasedVariants(logged: TlaValue): readonly TlaValue[] {
  const placeOf =
    groupings.find((grouping) => placesOf(logged, grouping).length <= maxAmbiguousObjects) ?? byDepth;
  const places = placesOf(logged, placeOf).slice(0, maxAmbiguousObjects);
  return Array.from({ length: 2 ** places.length - 1 }, (_, i) => {
    const chosen = new Set(places.filter((_place, bit) => ((i + 1) >> bit) % 2 === 1));
    return withStarts(logged, '', placeOf, (place) => chosen.has(place));
  });
}

function placesOf(logged: TlaValue, placeOf: PlaceOf): readonly string[] {
  const places = new Set<string>();
  withStarts(logged, '', placeOf, (place) => {
    places.add(place);
    return false;
  });
  return [...places];
}

function withStarts(
  value: TlaValue,
  place: string,
  placeOf: PlaceOf,
  startsAtZero: (place: string) => boolean,
): TlaValue {
  if (typeof value !== 'object') return value;
  const convert = (part: TlaValue, inner: string): TlaValue => withStarts(part, inner, placeOf, startsAtZero);
  if (value instanceof TlaSet) return set(value.elements.map((element) => convert(element, `${place}{}`)));
  const { domain, values } = entriesOf(value);
  const items = domain.map((argument, i) => convert(values[i] as TlaValue, placeOf(place, argument)));
  if (arrayStart(value) === 1) return startsAtZero(place) ? zeroBased(items) : items;
  return mapping(domain.map((argument, i) => [convert(argument, `${place}<>`), items[i] as TlaValue]));
}
