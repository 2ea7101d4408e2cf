import { key, parseValue, set } from '@synod/tla';
import type { Constants, Message, State } from '../src/state.js';

/** The constants of a test model, as TLA+ text. */
export type Assignment = { readonly [name in keyof Constants]?: string };

/** Three acceptors with majority quorums, three values and three ballots, unless overridden. */
export function constants(assignment: Assignment = {}): Constants {
  const texts = {
    Value: '{v1, v2, v3}',
    Acceptor: '{a1, a2, a3}',
    Quorum: '{{a1, a2}, {a1, a3}, {a2, a3}}',
    Ballot: '{0, 1, 2}',
    None: 'None',
    ...assignment,
  };
  const values = Object.entries(texts).map(([name, text]) => [name, parseValue(text)] as const);
  return Object.fromEntries(values) as unknown as Constants;
}

/** One value for each of a1, a2 and a3. */
export type PerAcceptor = readonly [a1: string | number, a2: string | number, a3: string | number];

const perAcceptor = ([a1, a2, a3]: PerAcceptor): string => `(a1 :> ${a1} @@ a2 :> ${a2} @@ a3 :> ${a3})`;

/** The variables of a state, as TLA+ text. */
export interface Variables {
  readonly maxBal?: PerAcceptor;
  readonly maxVBal?: PerAcceptor;
  readonly maxVal?: PerAcceptor;
  readonly msgs?: readonly string[];
}

/** The initial state with these variables changed. */
export function state(variables: Variables = {}): State {
  const { maxBal = [-1, -1, -1], maxVBal = [-1, -1, -1], msgs = [] } = variables;
  const { maxVal = ['None', 'None', 'None'] } = variables;
  return {
    maxBal: parseValue(perAcceptor(maxBal)),
    maxVBal: parseValue(perAcceptor(maxVBal)),
    maxVal: parseValue(perAcceptor(maxVal)),
    msgs: set(msgs.map((text) => parseValue(text))),
  } as unknown as State;
}

/** Formats states for comparison. */
export function texts(states: Iterable<State>): readonly string[] {
  return Array.from(states, ({ maxBal, maxVBal, maxVal, msgs }) =>
    [maxBal, maxVBal, maxVal, msgs].map(key).join(' '),
  );
}

// Message constructors that return TLA+ text.

export const m1a = (bal: number): string => `[type |-> "1a", bal |-> ${bal}]`;

export const m1b = (acc: string, bal: number, mbal = -1, mval = 'None'): string =>
  `[type |-> "1b", acc |-> ${acc}, bal |-> ${bal}, mbal |-> ${mbal}, mval |-> ${mval}]`;

export const m2a = (bal: number, val: string): string => `[type |-> "2a", bal |-> ${bal}, val |-> ${val}]`;

export const m2b = (acc: string, bal: number, val: string): string =>
  `[type |-> "2b", acc |-> ${acc}, bal |-> ${bal}, val |-> ${val}]`;

/** Parses a message. */
export function message(text: string): Message {
  return parseValue(text) as unknown as Message;
}
