import assert from 'node:assert/strict';
import { createNetwork } from './network.mjs';

export const acceptors = ['a1', 'a2', 'a3'];
const proposers = ['p0', 'p1'];

/** Each step of Paxos.tla sends a message, so the code under test needs no logging. */
function logStep(log, a, to, { type, ballot: b, value: v }) {
  // A broadcast is one step.
  if (type === 'prepare' && to === acceptors[0]) log('Phase1a', { b });
  if (type === 'accept' && to === acceptors[0]) log('Phase2a', { b, v });
  if (type === 'promise') log('Phase1b', { a }, { maxBal: { [a]: b } });
  if (type === 'accepted') log('Phase2b', { a }, { maxVBal: { [a]: b }, maxVal: { [a]: v } });
}

/** Two proposers compete, and one node restarts at any point. */
export function scenario({ createAcceptor, createProposer }) {
  return ({ spawn, pause, choose, log }) => {
    const network = createNetwork(
      { pause, choose },
      {
        describe: ({ type, ballot }) => `${type} ${ballot}`,
        onSend: (from, to, message) => logStep(log, from, to, message),
      },
    );
    const decided = new Set();

    async function propose(name, value) {
      const { node, crashed } = network.start(name, (io) =>
        createProposer(io, { name, proposers, acceptors }),
      );
      const chosen = await Promise.race([node.propose(value), crashed]);
      if (chosen !== undefined) decided.add(chosen);
      assert.ok(decided.size <= 1, 'two values were decided');
    }

    for (const name of acceptors) network.start(name, createAcceptor);
    spawn('p0', () => propose('p0', 'v1'));
    spawn('p1', () => propose('p1', 'v2'));
    spawn('restart', async () => {
      const name = choose([...acceptors, 'p0']);
      if (name === 'p0') await propose(name, 'v3');
      else network.start(name, createAcceptor);
    });
  };
}
