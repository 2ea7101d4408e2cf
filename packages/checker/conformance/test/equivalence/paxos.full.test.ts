import { expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { outcome } from './module.js';

const inRepository = (path: string) => new URL(`../../../../../${path}`, import.meta.url);
const { initial, successors } = await import(inRepository('examples/paxos-reducer/paxos.mjs').href);
const module = inRepository('specs/MCPaxosTiny.tla');

it("Paxos in plain JavaScript equals TLC's export, and refines Voting and Consensus", async () => {
  const options = { graph: inRepository('traces/tlc/MCPaxosTiny'), refines: ['V', 'V!C'], variants: 1 };
  expect(await assertEquivalent(module, { initial, successors }, options)).toMatchObject({
    states: 3921,
    transitions: 22_994,
    programStates: 3921,
    invariants: ['TypeOK', 'Inv'],
    properties: ['ImplementsVoting', 'ImplementsConsensus', 'V', 'V!C'],
  });
});

it('finds an acceptor that votes despite its promise', async () => {
  const forgetful = (state: { maxBal: object }, event: { type: string; a: string }) =>
    successors(
      event.type === 'Phase2b' ? { ...state, maxBal: { ...state.maxBal, [event.a]: -1 } } : state,
      event,
    );
  expect(await outcome(assertEquivalent(module, { initial, successors: forgetful }))).toMatch(
    /^diverges.*false conjunct: m\.bal >= maxBal\[a\]/s,
  );
});

it('does not pass with the export of another model', async () => {
  const options = { graph: inRepository('traces/tlc/MCPaxosOne'), variants: 1 };
  expect(await outcome(assertEquivalent(module, { initial, successors }, options))).toMatch(
    /^other-constants/,
  );
});
