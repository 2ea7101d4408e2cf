// Reads what a promise says that its reply reported.

import { type Ballot, canonicalText, elementsOf, nameText } from '@synod/models/internal';
import type { Json } from '@synod/tla';

export interface ReportedVote {
  /** Undefined for a single decree. */
  readonly slot: string | undefined;
  readonly ballot: Ballot;
  readonly value: string;
}

export interface PromiseReport {
  readonly votes: readonly ReportedVote[];
  /** The first and the last slot that a PromiseAll covers. Infinite if not given. */
  readonly from: number;
  readonly to: number;
}

export type Parameters = { readonly [name: string]: Json | undefined };

/** The optional parameters. They have no position. */
export const reportParameters: { readonly [action: string]: readonly string[] | undefined } = {
  Promise: ['reported'],
  PromiseAll: ['reported', 'from', 'to'],
};

export function isIntegerSlot(slot: string | undefined): boolean {
  return /^(?:0|-?[1-9]\d{0,14})$/.test(slot ?? '');
}

export function isBounded({ from, to }: PromiseReport): boolean {
  return Number.isFinite(from) || Number.isFinite(to);
}

/** A slot that is no number is covered, because a run with such slots has no bounds. */
export function covers({ from, to }: PromiseReport, slot: string | undefined): boolean {
  return !(Number(slot) < from || Number(slot) > to);
}

export function readReport(
  action: string,
  { reported, slot, from, to }: Parameters,
  ballotOf: (json: Json) => Ballot,
  fail: (problem: string) => never,
): PromiseReport | undefined {
  if (reported === undefined)
    return from === undefined && to === undefined
      ? undefined
      : fail('from and to need the parameter reported');
  const isAll = action === 'PromiseAll';
  const form = isAll
    ? 'reported must be an array of {"slot": S, "ballot": B, "value": V}, which is empty for no votes'
    : 'reported must be {"ballot": B, "value": V}, or null for no vote';
  const names = isAll ? 'ballot,slot,value' : 'ballot,value';
  const entries = isAll ? (elementsOf(reported, '#set') ?? fail(form)) : reported === null ? [] : [reported];
  const votes = entries.map((entry) => {
    if (
      Object.keys(entry ?? {})
        .toSorted()
        .join() !== names
    )
      fail(form);
    const { slot: own = slot, ballot, value } = entry as { slot?: Json; ballot: Json; value: Json };
    if (own === null || ballot === null) fail(form);
    return {
      slot: own === undefined ? own : nameText(own),
      ballot: ballotOf(ballot),
      value: canonicalText(value),
    };
  });
  const bound = (json: Json | undefined, otherwise: number): number => {
    if (json === undefined) return otherwise;
    return isIntegerSlot(nameText(json)) ? Number(nameText(json)) : fail('from and to must be integer slots');
  };
  return { votes, from: bound(from, -Infinity), to: bound(to, Infinity) };
}
