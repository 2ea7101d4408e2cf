import type { Value } from '@synod/consensus';
import { key, parseValue } from '@synod/tla';
import type { Acceptor, Ballot, Constants, Quorum, State } from '../src/state.js';

/** The constants of a test model, as TLA+ text. */
export interface Assignment {
  readonly Value?: string;
  readonly Acceptor?: string;
  readonly Quorum?: string;
  readonly Ballot?: string;
}

/** Three acceptors with majority quorums, three values and three ballots, unless overridden. */
export function constants(assignment: Assignment = {}): Constants {
  const { Value = '{v1, v2, v3}', Acceptor = '{a1, a2, a3}', Ballot = '{0, 1, 2}' } = assignment;
  const { Quorum = '{{a1, a2}, {a1, a3}, {a2, a3}}' } = assignment;
  const texts = { Value, Acceptor, Quorum, Ballot };
  const values = Object.entries(texts).map(([name, text]) => [name, parseValue(text)] as const);
  return Object.fromEntries(values) as Constants;
}

/** One value for each of a1, a2 and a3. */
export type PerAcceptor = readonly [a1: string | number, a2: string | number, a3: string | number];

const perAcceptor = ([a1, a2, a3]: PerAcceptor): string => `(a1 :> ${a1} @@ a2 :> ${a2} @@ a3 :> ${a3})`;

/** Builds a state from each acceptor's votes and maxBal. */
export function state(votes: PerAcceptor, maxBal: PerAcceptor): State {
  return { votes: parseValue(perAcceptor(votes)), maxBal: parseValue(perAcceptor(maxBal)) } as State;
}

/** Formats states for comparison. */
export function texts(states: Iterable<State>): readonly string[] {
  return Array.from(states, ({ votes, maxBal }) => `votes ${key(votes)} maxBal ${key(maxBal)}`);
}

/** Formats one state as {@link texts} does. */
export function text(votes: PerAcceptor, maxBal: PerAcceptor): string {
  return `votes ${perAcceptor(votes)} maxBal ${perAcceptor(maxBal)}`;
}

export const acceptor = (name: string): Acceptor => parseValue(name) as Acceptor;
export const value = (name: string): Value => parseValue(name) as Value;
export const ballot = (number: number): Ballot => number as Ballot;
export const quorum = (source: string): Quorum => parseValue(source) as Quorum;
