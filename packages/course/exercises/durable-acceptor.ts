// This acceptor is correct until it restarts. Make it durable.
//
// The effect { type: 'persist', record: … } appends any plain data to
// the acceptor's disk. The grader crashes the acceptor after each effect
// in turn, so later effects are lost. It then calls recover with the
// records on disk, oldest first. recover must return the new state if
// the reply was sent. Otherwise it may also return the old one.

import type { Acceptor, AcceptorState, Message, Message1a, Message2a, Step } from './types.js';

export function recover(id: Acceptor, records: readonly unknown[]): AcceptorState {
  return { id, maxBal: -1, maxVBal: -1, maxVal: null };
}

export function step(state: AcceptorState, message: Message1a | Message2a): Step<AcceptorState> {
  const { id: acc, maxBal, maxVBal, maxVal } = state;
  const { bal } = message;
  if (message.type === '1a' && bal > maxBal) {
    const promised = { ...state, maxBal: bal };
    const reply: Message = { type: '1b', acc, bal, mbal: maxVBal, mval: maxVal };
    return { state: promised, effects: [{ type: 'send', message: reply }] };
  }
  if (message.type === '2a' && bal >= maxBal) {
    const voted = { ...state, maxBal: bal, maxVBal: bal, maxVal: message.val };
    const reply: Message = { type: '2b', acc, bal, val: message.val };
    return { state: voted, effects: [{ type: 'send', message: reply }] };
  }
  return { state, effects: [] };
}
