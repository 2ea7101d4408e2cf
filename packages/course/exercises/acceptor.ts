// Write an acceptor. It receives one message at a time, in any order and
// possibly more than once.
//
// If Phase1b or Phase2b is enabled for the message, return the new state
// and one effect that sends the reply: { type: 'send', message: … }.
// Otherwise return the same state and no effects. This acceptor needs no
// disk.

import type { AcceptorState, Message1a, Message2a, Step } from './types.js';

export function step(state: AcceptorState, message: Message1a | Message2a): Step<AcceptorState> {
  // Your code here.
  return { state, effects: [] };
}
