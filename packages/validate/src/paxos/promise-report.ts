// Reads what a promise says that its reply reported.

import { type Ballot, canonicalText, elementsOf, nameText, readBallot } from '@synod/models/internal';
import { InputError, type Json, type Place } from '@synod/tla';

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

/** The defaults suit a line that has been read before. @throws InputError for a report of the wrong form */
export function readReport(
  action: string,
  { reported, slot, from, to }: Parameters,
  place: Place = {},
  ballotOf = (json: Json): Ballot => readBallot(json) as Ballot,
): PromiseReport | undefined {
  const fail = (problem: string): never => {
    throw new InputError('parameters', `params: ${problem}.`, place);
  };
  if (reported === undefined && from === undefined && to === undefined) return undefined;
  if (reported === undefined) return fail('from and to need the parameter reported');
  const isAll = action === 'PromiseAll';
  const names = isAll ? ['slot', 'ballot', 'value'] : ['ballot', 'value'];
  const form = isAll ? 'an array of {"slot": S, "ballot": B, "value": V}' : '{"ballot": B, "value": V}';
  const reject = (json: Json): never =>
    fail(`reported must be ${form}, or null for no vote, but has ${canonicalText(json).slice(0, 120)}`);
  const entries = elementsOf(reported, '#set') ?? (isAll ? undefined : [reported]);
  const votes = (reported === null ? [] : (entries ?? reject(reported))).map((entry) => {
    const keys = Object.keys(entry ?? {});
    if (keys.length !== names.length || !names.every((name) => keys.includes(name))) reject(entry);
    const { slot: own = slot, ballot, value } = entry as { slot?: Json; ballot: Json; value: Json };
    if (own === null || ballot === null) reject(entry);
    const name = own === undefined ? own : nameText(own);
    return { slot: name, ballot: ballotOf(ballot), value: canonicalText(value) };
  });
  const bound = (json: Json | undefined, otherwise: number): number => {
    if (json === undefined || json === null) return otherwise;
    return /^-?\d+$/.test(nameText(json))
      ? Number(nameText(json))
      : fail('from and to must be integer slots');
  };
  return { votes, from: bound(from, -Infinity), to: bound(to, Infinity) };
}
