// Write the leader of one ballot of the log. It runs with your takeOver
// (10.1) and your replicas (10.2).
//
// Its 1a message has already been sent. step receives promises for this
// ballot, possibly more than once, and clients' requests. As soon as
// more than half of the acceptors have promised, send a 2a message for
// each entry of takeOver. Propose each request in the next free slot;
// one that arrives before the quorum waits for it. Send a message with
// the effect { type: 'send', message: … }. You may change LeaderState.

import { takeOver } from '../10.1-take-over/take-over.js';
import type { Acceptor, Ballot, Command, Message1b, Request, Slot, Step } from './log-types.js';

interface LeaderState {
  readonly ballot: Ballot;
  readonly acceptors: readonly Acceptor[];
  readonly promises: readonly Message1b[];
  readonly waiting: readonly Command[];
  /** The next free slot, or null until a quorum has promised. */
  readonly next: Slot | null;
}

export function start(ballot: Ballot, acceptors: readonly Acceptor[]): LeaderState {
  return { ballot, acceptors, promises: [], waiting: [], next: null };
}

export function step(state: LeaderState, message: Message1b | Request): Step<LeaderState> {
  // Your code here.
  return { state, effects: [] };
}
