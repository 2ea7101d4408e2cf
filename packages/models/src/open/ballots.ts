// Encodes ballots so that their order is the lexicographic order of short sequences of small integers. Unlike a rank,
// the encoding does not depend on the other ballots of the run, which a growing trace has yet to show.

import { longNumberText } from '@synod/conformance/internal';
import type { Json } from '@synod/tla';
import { canonicalText, elementsOf } from './json-values.js';

export interface Ballot {
  /** As the program logged it. */
  readonly text: string;
  /** Such as `[integer, string]`. Ballots of different forms have no order. */
  readonly form: string;
  /** As `TraceBelow` compares it. */
  readonly code: readonly number[];
  /** Equal for equal ballots. */
  readonly key: string;
}

export const ballotAdvice =
  'an integer, or an array that starts with an integer and is compared from left to right, such as [3, "node-1"]. In a mapping, convert text with "as": "int"';

export function formMismatch(ballot: Ballot, sample: Ballot): string {
  return `ballot ${ballot.text} cannot be compared with ${sample.text}; expected the form ${sample.form}`;
}

/** Returns undefined if the order of such values is not evident, as with `"10"` and `"9"`, or the fields of an object. */
export function readBallot(json: Json): Ballot | undefined {
  const parts = partsOf(json);
  if (typeof parts[0] !== 'bigint' || !parts.every((part) => part !== undefined)) return undefined;
  const types = parts.map((part) => (typeof part === 'string' ? 'string' : 'integer'));
  const code = parts.flatMap((part) => (typeof part === 'string' ? stringCode(part) : integerCode(part)));
  return {
    text: canonicalText(json),
    form: parts.length === 1 ? 'integer' : `[${types.join(', ')}]`,
    code,
    key: code.join(),
  };
}

export function partsOf(json: Json): readonly (bigint | string | undefined)[] {
  if (typeof json === 'string') return [json];
  if (typeof json === 'number') return [Number.isInteger(json) ? BigInt(canonicalText(json)) : undefined];
  const digits = longNumberText(json);
  if (digits !== undefined) return [digits.includes('.') ? undefined : BigInt(digits)];
  return elementsOf(json, '#tup')?.flatMap(partsOf) ?? [undefined];
}

const base = 2n ** 30n;

/** The number of digits, then the digits. All have the sign of the integer. */
function integerCode(integer: bigint): readonly number[] {
  const digits: number[] = [];
  for (let rest = integer; rest !== 0n; rest /= base) digits.unshift(Number(rest % base));
  return [integer < 0n ? -digits.length : digits.length, ...digits];
}

/** The code points, and a terminator that sorts a prefix first. */
function stringCode(text: string): readonly number[] {
  return [...Array.from(text, (character) => character.codePointAt(0) as number), -1];
}

/** The order of `TraceBelow`. No code is a prefix of another of the same form. */
export function compareBallots({ code: a }: Ballot, { code: b }: Ballot): number {
  const index = a.findIndex((element, i) => element !== b[i]);
  return index < 0 ? 0 : (a[index] as number) - (b[index] as number);
}

/** Encodes a ballot by how it compares with these, which are given by key. The first ballot becomes `[0]`. */
export function ballotRanks(
  ballots: ReadonlyMap<string, Ballot>,
  first: Ballot | undefined,
): (ballot: Ballot) => readonly number[] {
  const all = first === undefined ? ballots : new Map(ballots).set(first.key, first);
  const sorted = [...all.values()].toSorted(compareBallots);
  const ranks = new Map(sorted.map(({ key }, index) => [key, 2 * index]));
  const zero = ranks.get(first?.key ?? '') ?? 0;
  const between = (ballot: Ballot): number =>
    2 * sorted.findLastIndex((other) => compareBallots(other, ballot) < 0) + 1;
  return (ballot) => [(ranks.get(ballot.key) ?? between(ballot)) - zero];
}
