// One piece is missing before your proposer (8.2), durable acceptor
// (8.3) and learner (8.5) can run as a cluster.
//
// A proposer calls nextBallot when it gets a client's value, and again
// after each timeout. Proposer number index, of count, owns the ballots
// index, index + count, index + 2 * count, and so on. Return effects
// that send a 1a message for one of them, higher than any in which it
// may have proposed. The host calls your proposer's start() with it.
//
// The proposer may have crashed since the last call. It keeps only
// records: what it has written with { type: 'persist', record: … },
// oldest first.

import type { Effect } from './types.js';

export function nextBallot(index: number, count: number, records: readonly unknown[]): readonly Effect[] {
  // Your code here.
  return [];
}
