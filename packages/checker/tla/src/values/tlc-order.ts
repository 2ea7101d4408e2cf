import { isFunction, isSequence, pairsOf, valuesOf } from './functions.js';
import { descriptionOf, show } from './lazy-set.js';
import { at } from './operators.js';
import { fail } from './scalars.js';
import { identifier, key, nameOf, type TlaMapping, TlaSet, type TlaValue } from './value.js';

/** The position of a string in `orderedTexts`. All other strings share the last rank. */
export function stringRanks(orderedTexts: readonly string[]): (text: string) => number {
  const ranks = new Map(Array.from(new Set(orderedTexts), (text, index) => [text, index]));
  return (text) => ranks.get(text) ?? ranks.size;
}

/** Values are in TLC's order if their sort keys are in lexicographic order. No key is a prefix of another. */
type SortKey = readonly (number | bigint | string)[];

function compareKeys(left: SortKey, right: SortKey): number {
  const index = left.findIndex((part, i) => part !== right[i]);
  return index < 0 ? 0 : (left[index] as number) < (right[index] as number) ? -1 : 1;
}

/** The kind comes first. Sets and functions then go by size, and by their parts in order. */
function sortKey(value: TlaValue, rank: (text: string) => number): SortKey {
  if (typeof value === 'symbol') return [0, rank(nameOf(value)), nameOf(value)];
  if (typeof value === 'boolean') return [1, Number(value)];
  if (typeof value === 'string') return [3, rank(value), value];
  if (typeof value !== 'object') return [2, value];
  const parts =
    value instanceof TlaSet
      ? value.elements.map((element) => sortKey(element, rank))
      : pairsOf(value).map((pair) => pair.flatMap((part) => sortKey(part, rank)));
  return [isFunction(value) ? 5 : 4, parts.length, ...parts.toSorted(compareKeys).flat()];
}

/** Formats a value as TLC prints it. */
function format(value: TlaValue, sorted: (values: readonly TlaValue[]) => readonly TlaValue[]): string {
  if (typeof value !== 'object') return key(value);
  const text = (part: TlaValue): string => format(part, sorted);
  if (value instanceof TlaSet) return `{${sorted(value.elements).map(text).join(', ')}}`;
  const f: TlaMapping = value;
  if (isSequence(value)) return `<<${valuesOf(value).map(text).join(', ')}>>`;
  const pairs = sorted(pairsOf(f)) as readonly (readonly [TlaValue, TlaValue])[];
  if (pairs.every(([name]) => typeof name === 'string' && identifier.test(name)))
    return `[${pairs.map(([name, field]) => `${name as string} |-> ${text(field)}`).join(', ')}]`;
  return `(${pairs.map((pair) => pair.map(text).join(' :> ')).join(' @@ ')})`;
}

/**
 * The operators whose value depends on TLC's order of values.
 *
 * @param names strings and names of model values, in the order in which TLC first meets them. All others follow them,
 * in lexicographic order.
 */
export function tlcOrder(names: readonly string[]): {
  readonly CHOOSE: <T extends TlaValue>(source: TlaSet<T>, test: (element: T) => boolean) => T;
  readonly SetToSeq: <T extends TlaValue>(source: TlaSet<T>) => readonly T[];
  readonly FoldSet: <T extends TlaValue, U extends TlaValue>(
    op: (element: T, sum: U) => U,
    base: U,
    source: TlaSet<T>,
  ) => U;
  readonly FoldFunctionOnSet: <V extends TlaValue, U extends TlaValue>(
    op: (value: V, sum: U) => U,
    base: U,
    f: TlaMapping<TlaValue, V>,
    source: TlaSet,
  ) => U;
  readonly ToString: (value: TlaValue) => string;
} {
  const rank = stringRanks(names);
  const sorted = <T extends TlaValue>(values: readonly T[]): readonly T[] =>
    values
      .map((value) => ({ value, order: sortKey(value, rank) }))
      .toSorted((a, b) => compareKeys(a.order, b.order))
      .map(({ value }) => value);
  const known = new WeakMap<TlaSet, readonly TlaValue[]>();
  const SetToSeq = <T extends TlaValue>(source: TlaSet<T>): readonly T[] => {
    if (!(source instanceof TlaSet)) fail(`expected a set, got ${show(source)}`);
    return known.getOrInsertComputed(source, () => sorted(source.elements)) as readonly T[];
  };
  return {
    CHOOSE: (source, test) =>
      SetToSeq(source).find((element) => test(element)) ?? fail('no element satisfies the CHOOSE predicate'),
    SetToSeq,
    FoldSet: (op, base, source) => SetToSeq(source).reduce((sum, element) => op(element, sum), base),
    FoldFunctionOnSet: (op, base, f, source) =>
      SetToSeq(source).reduce<typeof base>((sum, x) => op(at(f, x), sum), base),
    ToString: (value) => {
      const isInterval = value instanceof TlaSet && Number.isFinite(descriptionOf(value)?.bounds?.[1]);
      return isInterval ? show(value) : format(value, sorted);
    },
  };
}
