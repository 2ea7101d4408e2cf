import { isSequence, valuesOf } from './functions.js';
import { show } from './lazy-set.js';
import { fail, requireIntegers } from './scalars.js';
import type { TlaMapping, TlaSet, TlaValue } from './value.js';

function itemsOf<T extends TlaValue>(
  operator: string,
  sequence: TlaMapping<number, T> | string,
): readonly T[] {
  if (!isSequence(sequence)) fail(`${operator} expects a sequence, got ${show(sequence)}`);
  return valuesOf<T>(sequence);
}

/** TLC lets some operators treat a string as the sequence of its characters. */
function itemsOrText(operator: string, sequence: TlaMapping<number> | string): readonly TlaValue[] | string {
  return typeof sequence === 'string' ? sequence : itemsOf(operator, sequence);
}

/** `[i \in domain |-> value(i)]`, as an array. It is an error unless the domain is 1..n. */
export function sequenceOn<T extends TlaValue>(
  domain: TlaSet<number>,
  value: (position: number) => T,
): readonly T[] {
  if (domain.elements.some((position, index) => position !== index + 1))
    fail(`${show(domain)} is not the domain of a sequence`);
  return domain.elements.map((position) => value(position));
}

/** `Len(sequence)` */
export function Len(sequence: TlaMapping<number> | string): number {
  return itemsOrText('Len', sequence).length;
}

/** `Head(sequence)` */
export function Head(sequence: string): string;
export function Head<T extends TlaValue>(sequence: TlaMapping<number, T>): T;
export function Head(sequence: TlaMapping<number> | string): TlaValue {
  return itemsOrText('Head', sequence)[0] ?? fail('cannot apply Head to the empty sequence');
}

/** `Tail(sequence)` */
export function Tail(sequence: string): string;
export function Tail<T extends TlaValue>(sequence: TlaMapping<number, T>): readonly T[];
export function Tail(sequence: TlaMapping<number> | string): TlaValue {
  const items = itemsOrText('Tail', sequence);
  return items.length > 0 ? items.slice(1) : fail('cannot apply Tail to the empty sequence');
}

/** `Append(sequence, last)` */
export function Append<T extends TlaValue>(sequence: TlaMapping<number, T>, last: T): readonly T[] {
  return [...itemsOf('Append', sequence), last];
}

/** `left \o right` */
export function concat(left: string, right: string): string;
export function concat<T extends TlaValue>(
  left: TlaMapping<number, T>,
  right: TlaMapping<number, T>,
): readonly T[];
export function concat(left: TlaMapping<number> | string, right: TlaMapping<number> | string): TlaValue {
  if (typeof left === 'string' && typeof right === 'string') return left + right;
  return [...itemsOf('\\o', left), ...itemsOf('\\o', right)];
}

/** `SubSeq(sequence, first, last)`. Positions count from 1, and both ends are included. */
export function SubSeq(sequence: string, first: number, last: number): string;
export function SubSeq<T extends TlaValue>(
  sequence: TlaMapping<number, T>,
  first: number,
  last: number,
): readonly T[];
export function SubSeq(sequence: TlaMapping<number> | string, first: number, last: number): TlaValue {
  const items = itemsOrText('SubSeq', sequence);
  requireIntegers('SubSeq', first, last);
  if (first > last) return items.slice(0, 0);
  if (first >= 1 && last <= items.length) return items.slice(first - 1, last);
  return fail(`SubSeq range ${first}..${last} is out of bounds for ${show(sequence)}`);
}

/** `SelectSeq(sequence, test)` */
export function SelectSeq<T extends TlaValue>(
  sequence: TlaMapping<number, T>,
  test: (item: T) => boolean,
): readonly T[] {
  const items = itemsOrText('SelectSeq', sequence);
  return ((typeof items === 'string' ? items.split('') : items) as readonly T[]).filter((item) => test(item));
}

/** `SortSeq(sequence, less)`. It is TLC's insertion sort, whose result matters if `less` is not a strict total order. */
export function SortSeq<T extends TlaValue>(
  sequence: TlaMapping<number, T>,
  less: (a: T, b: T) => boolean,
): readonly T[] {
  const sorted: T[] = [];
  for (const item of itemsOf('SortSeq', sequence))
    sorted.splice(sorted.findLastIndex((other) => !less(item, other)) + 1, 0, item);
  return sorted;
}
