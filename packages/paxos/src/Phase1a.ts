// biome-ignore-all format: the TLA+ text is aligned next to the code
import { UNCHANGED } from '@synod/spec';
import type { Ballot } from '@synod/voting';
import { define } from './module.js';
import { Send } from './Send.js';
import type { State } from './state.js';

/** The leader starts ballot b (prepare). @spec Paxos!Phase1a */
export const Phase1a = define.action('Phase1a(s, b)', function* (s: State, b: Ballot): Iterable<State> {
  yield {
    msgs: Send(s, { type: '1a', bal: b }),                                  // /\ Send([type |-> "1a", bal |-> b])
    ...UNCHANGED(s, 'maxBal', 'maxVBal', 'maxVal'),                         // /\ UNCHANGED <<maxBal, maxVBal, maxVal>>
  };
});
