import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

/** Classic mistakes, each as a text in paxos.mjs and its replacement. */
export const bugs = {
  'handlers-overlap': ['queue.then(() => handle(message, from))', 'handle(message, from)'],
  'stale-promise-counts': [
    'reply.ballot !== request.ballot',
    "(replyType !== 'promise' && reply.ballot !== request.ballot)",
  ],
  'duplicate-counts': ['replies.set(from, reply)', 'replies.set(replies.size, reply)'],
  'promise-not-saved': ['await io.save(withPromise);', ''],
  'vote-keeps-old-promise': ['{ promised: ballot, vote:', '{ promised: state.promised, vote:'],
  'reply-before-save': ['await io.save(withVote)', 'io.save(withVote)'],
  'ballot-reused': ['await io.save(round + 1);', ''],
  'last-vote-wins': [' && vote.ballot > latest.ballot', ''],
};

/** Imports a copy of paxos.mjs that has the bug. */
export function withBug(name) {
  const [correct, wrong] = bugs[name];
  const parts = readFileSync(new URL('paxos.mjs', import.meta.url), 'utf8').split(correct);
  assert.equal(parts.length, 2, `paxos.mjs must contain this once: ${correct}`);
  return import(`data:text/javascript;base64,${Buffer.from(parts.join(wrong)).toString('base64')}`);
}
