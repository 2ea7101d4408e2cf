import { parseConfig, parseValue, set, type TlaValue } from '@synod/tla';
import type { Constants, State } from '../src/ReplicatedLog/index.js';

/** The constants of a test model: two acceptors that form the only quorum, unless overridden. */
function constants(overrides: { readonly [name: string]: string } = {}): Constants {
  const texts = {
    Command: '{v1, v2, noop}',
    Noop: 'noop',
    Acceptor: '{a1, a2}',
    Quorum: '{{a1, a2}}',
    Ballot: '{0, 1, 2}',
    Slot: '{1, 2}',
    None: 'None',
    ...overrides,
  };
  const lines = Object.entries(texts).map(([name, text]) => `${name} = ${text}`);
  return parseConfig(`CONSTANTS ${lines.join(' ')}`, 'test.cfg').constants as unknown as Constants;
}

/** The test model's constants, restricted to the names that a module declares. */
export function constantsFor(
  names: readonly string[],
  overrides?: { readonly [name: string]: string },
): { readonly [name: string]: TlaValue } {
  const all = Object.entries(constants(overrides)) as [string, TlaValue][];
  return Object.fromEntries(all.filter(([name]) => names.includes(name)));
}

/** An acceptor's last votes in slots 1 and 2, as TLA+ text. */
type Votes = readonly [string, string];

/** The variables of a state, as TLA+ text. Pairs hold the values for a1 and a2. */
export interface Variables {
  readonly maxBal?: readonly [number, number];
  readonly accepted?: readonly [Votes, Votes];
  readonly done?: readonly [string, string];
  readonly base?: readonly [number, number];
  readonly msgs?: readonly string[];
}

export const none = '[bal |-> -1, val |-> None]';
export const vote = (bal: number, val: string): string => `[bal |-> ${bal}, val |-> ${val}]`;

const perAcceptor = ([a1, a2]: readonly (string | number)[]): TlaValue =>
  parseValue(`(a1 :> ${a1} @@ a2 :> ${a2})`);

/** The initial state with these variables changed. */
export function state(variables: Variables = {}): State {
  const {
    maxBal = [-1, -1],
    accepted = [
      [none, none],
      [none, none],
    ],
    msgs = [],
  } = variables;
  const { done = ['<<>>', '<<>>'], base = [0, 0] } = variables;
  return {
    maxBal: perAcceptor(maxBal),
    accepted: perAcceptor(accepted.map((votes) => `<<${votes.join(', ')}>>`)),
    done: perAcceptor(done),
    base: perAcceptor(base),
    msgs: set(msgs.map((text) => parseValue(text))),
  } as unknown as State;
}

// Message constructors that return TLA+ text.

export const m1a = (bal: number): string => `[type |-> "1a", bal |-> ${bal}]`;

export const m1b = (acc: string, bal: number, votes: Votes = [none, none], base = 0): string =>
  `[type |-> "1b", acc |-> ${acc}, bal |-> ${bal}, votes |-> <<${votes.join(', ')}>>, base |-> ${base}]`;

export const m2a = (bal: number, slot: number, val: string): string =>
  `[type |-> "2a", bal |-> ${bal}, slot |-> ${slot}, val |-> ${val}]`;

export const m2b = (acc: string, bal: number, slot: number, val: string): string =>
  `[type |-> "2b", acc |-> ${acc}, bal |-> ${bal}, slot |-> ${slot}, val |-> ${val}]`;

export const snapshot = (log: string): string => `[type |-> "snapshot", log |-> ${log}]`;
