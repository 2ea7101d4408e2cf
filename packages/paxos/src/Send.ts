// biome-ignore-all format: the TLA+ text is aligned next to the code
import { including, type TlaSet } from '@synod/tla';
import { define } from './module.js';
import type { Message, State } from './state.js';

/** Adds a message to `msgs`. Resending a message changes nothing. @spec Paxos!Send */
export const Send = define.operator('Send(s, m)', (s: State, m: Message): TlaSet<Message> => {
  return including(s.msgs, m);                                              // msgs' = msgs \cup {m}
});
