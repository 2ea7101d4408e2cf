import { instantiate } from '@synod/spec';
import { isTuple, parseConfig, parseValue } from '@synod/tla';
import { expect, it } from 'vitest';
import { MultiPaxosLeader } from './specification.js';

const system = instantiate(
  MultiPaxosLeader,
  parseConfig(
    `CONSTANTS Command = {v1, noop} Noop = noop Acceptor = {a1, a2, a3} Quorum = {{a1, a2}, {a2, a3}}
     Ballot = {0, 1} Slot = {1, 2, 3} None = None`,
    'test.cfg',
  ).constants,
);

const none = '[bal |-> -1, val |-> None]';
const v1 = '[bal |-> 0, val |-> v1]';
const proposed = '[type |-> "2a", bal |-> 1, slot |-> 1, val |-> v1]';

/** An acceptor's 1b message in ballot 1, with its last votes in slots 1 and 2. It has not voted in slot 3. */
function promise(acceptor: string, slot1 = none, slot2 = none): string {
  return `[type |-> "1b", acc |-> ${acceptor}, bal |-> 1, votes |-> <<${slot1}, ${slot2}, ${none}>>]`;
}

// A gap is a slot with no reported vote that precedes a slot with one.
it.each<[string, string, readonly string[], boolean]>([
  ['Propose: only one of two quorums has promised', '1, 1, v1', [promise('a1'), promise('a2')], true],
  [
    'Propose: the only quorum that reports no gap includes an acceptor that has not promised',
    '1, 1, v1',
    [promise('a1', none, v1), promise('a2')],
    false,
  ],
  [
    'Propose: one quorum reports another command, and the other reports no gap',
    '1, 1, noop',
    [promise('a1', v1), promise('a2'), promise('a3')],
    false,
  ],
  [
    'Propose: the second of two earlier slots has no proposal',
    '1, 3, v1',
    [promise('a1'), promise('a2'), proposed],
    false,
  ],
])('%s', (_, call, messages, isEnabled) => {
  const votes = `<<${none}, ${none}, ${none}>>`;
  const values = [
    '(a1 :> 1 @@ a2 :> 1 @@ a3 :> 1)',
    `(a1 :> ${votes} @@ a2 :> ${votes} @@ a3 :> ${votes})`,
    `{${messages.join(', ')}}`,
  ].map((text) => parseValue(text));
  const parameters = parseValue(`<<${call}>>`);
  const after = system.perform(
    system.encode?.(values) as never,
    'Phase2a',
    isTuple(parameters) ? parameters : [],
  );
  expect([...after].length > 0).toBe(isEnabled);
});
