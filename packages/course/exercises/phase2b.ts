// Transcribe this action. Yield every next state that it allows.
//
//   Phase2b(a) ==
//      \E m \in msgs :
//         /\ m.type = "2a"
//         /\ m.bal >= maxBal[a]
//         /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
//         /\ maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
//         /\ maxVal' = [maxVal EXCEPT ![a] = m.val]
//         /\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])

import type { Acceptor, Constants, State } from './types.js';

export function* Phase2b(k: Constants, s: State, a: Acceptor): Iterable<State> {
  // Your code here.
}
