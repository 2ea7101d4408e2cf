// Write phase 2 of the leader of one ballot. Its 1a message has already
// been sent.
//
// step receives promises in any order, possibly more than once, and
// possibly for an older ballot. As soon as more than half of the
// acceptors have promised this ballot, send a 2a message that Phase2a
// allows: { type: 'send', message: … }. Propose your own value if no
// vote is reported. Never propose a second value. You may change
// ProposerState.

import type { Acceptor, Ballot, Message1b, Step, Value } from './types.js';

interface ProposerState {
  readonly ballot: Ballot;
  readonly ownValue: Value;
  readonly acceptors: readonly Acceptor[];
  readonly promises: readonly Message1b[];
  readonly hasProposed: boolean;
}

export function start(ballot: Ballot, ownValue: Value, acceptors: readonly Acceptor[]): ProposerState {
  return { ballot, ownValue, acceptors, promises: [], hasProposed: false };
}

export function step(state: ProposerState, message: Message1b): Step<ProposerState> {
  // Your code here.
  return { state, effects: [] };
}
