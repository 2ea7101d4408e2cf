// biome-ignore-all format: the TLA+ text is aligned next to the code
import { functionOn, set } from '@synod/tla';
import { define } from './module.js';
import type { Constants, State } from './state.js';

/** Yields the initial state, which has no promises, votes or messages. @spec Paxos!Init */
export const Init = define.action('Init(k)', function* (k: Constants): Iterable<State> {
  yield {
    maxBal: functionOn(k.Acceptor, () => -1),                               // /\ maxBal = [a \in Acceptor |-> -1]
    maxVBal: functionOn(k.Acceptor, () => -1),                              // /\ maxVBal = [a \in Acceptor |-> -1]
    maxVal: functionOn(k.Acceptor, () => k.None),                           // /\ maxVal = [a \in Acceptor |-> None]
    msgs: set([]),                                                          // /\ msgs = {}
  };
});
