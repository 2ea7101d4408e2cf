// Write a learner. step receives votes in any order, from any ballot,
// and possibly more than once.
//
// As soon as more than half of the acceptors have voted in one ballot,
// set chosen to the value of those votes, and never change it again.
// Until then it is null. A learner sends nothing, so step returns only
// its new state. You may change the other fields of LearnerState.

import type { Acceptor, Message2b, Value } from './types.js';

interface LearnerState {
  readonly chosen: Value | null;
  readonly acceptors: readonly Acceptor[];
  readonly votes: readonly Message2b[];
}

export function start(acceptors: readonly Acceptor[]): LearnerState {
  return { chosen: null, acceptors, votes: [] };
}

export function step(state: LearnerState, message: Message2b): LearnerState {
  // Your code here.
  return state;
}
