// Transcribe this action. Yield every next state that it allows.
//
//   Phase2a(b, v) ==
//      /\ ~ \E m \in msgs : m.type = "2a" /\ m.bal = b
//      /\ \E Q \in Quorum :
//            LET Q1b == {m \in msgs : /\ m.type = "1b"
//                                     /\ m.acc \in Q
//                                     /\ m.bal = b}
//                Q1bv == {m \in Q1b : m.mbal >= 0}
//            IN  /\ \A a \in Q : \E m \in Q1b : m.acc = a
//                /\ \/ Q1bv = {}
//                   \/ \E m \in Q1bv :
//                         /\ m.mval = v
//                         /\ \A mm \in Q1bv : m.mbal >= mm.mbal
//      /\ Send([type |-> "2a", bal |-> b, val |-> v])
//      /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

import type { Ballot, Constants, State, Value } from './types.js';

export function* Phase2a(k: Constants, s: State, b: Ballot, v: Value): Iterable<State> {
  // Your code here.
}
