// biome-ignore-all format: the TLA+ text is aligned next to the code
import { exists, forAll, range, type TlaSet } from '@synod/tla';
import type { Ballot, Quorum } from '@synod/voting';
import { Chosen, type Command, Named, Promises, Reported, type Slot } from '../MultiPaxos/index.js';
import type { Constants, Message1b, Predicate, State } from './state.js';

/** A member of Q has compacted slot s, so a command is already chosen for it. @spec ReplicatedLog!Forgotten */
export const Forgotten: Predicate<[b: Ballot, Q: Quorum, s: Slot]> = (_, state, b, Q, s) => {
  return exists(Promises(state, b, Q) as TlaSet<Message1b>, (m) =>          // \E m \in Promises(b, Q) :
    s <= m.base);                                                           //    s <= m.base
};

/** A member of Q has reported a vote in, or has compacted, a slot after s. @spec ReplicatedLog!Gap */
export const Gap: Predicate<[b: Ballot, Q: Quorum, s: Slot]> = (k, state, b, Q, s) => {
  return exists(k.Slot, (t) => t > s                                        // \E t \in Slot : t > s /\
    && (Reported(k, state, b, Q, t).size !== 0                              //    (Reported(b, Q, t) # {}
      || Forgotten(k, state, b, Q, t)));                                    //    \/ Forgotten(b, Q, t))
};

/** Whether the promises of Q allow the leader of b to propose v for slot s. @spec ReplicatedLog!Allows */
export function Allows(k: Constants, state: State, b: Ballot, Q: Quorum, s: Slot, v: Command): boolean {
  const R = Reported(k, state, b, Q, s);                                    // LET R == Reported(b, Q, s)
  if (Forgotten(k, state, b, Q, s)) return false;                           // IN  IF Forgotten(b, Q, s) THEN FALSE
  if (R.size !== 0)                                                         //     ELSE IF R # {} THEN
    return exists(R, (r) => r.val === v && forAll(R, (q) => r.bal >= q.bal)); //     \E r \in R : r.val = v /\ \A q \in R : r.bal >= q.bal
  if (Gap(k, state, b, Q, s)) return v === k.Noop;                          //     ELSE IF Gap(b, Q, s) THEN v = Noop
  return v !== k.Noop                                                       //     ELSE /\ v # Noop
    && forAll(range(1, s - 1) as Iterable<Slot>, (t) =>                     //          /\ \A t \in 1..(s-1) :
      Named(k, state, b, t) || Chosen(k, state, t).size !== 0);             //                Named(b, t) \/ Chosen(t) # {}
}
