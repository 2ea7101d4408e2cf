// biome-ignore-all format: the TLA+ text is aligned next to the code
import { at, difference, exists, filter, forAll, map, set, type TlaSet } from '@synod/tla';
import type { Ballot, Quorum } from '@synod/voting';
import type { Command } from '../Log/index.js';
import type { Constants, Message1b, Predicate, Sent, Slot, Vote } from './state.js';
import { NoVote } from './types.js';

/** The 1b messages of ballot b from members of Q. @spec MultiPaxos!Promises */
export function Promises(state: Sent, b: Ballot, Q: Quorum): TlaSet<Message1b> {
  return filter(state.msgs, (m): m is Message1b => m.type === '1b'          // {m \in msgs : m.type = "1b"
    && m.bal === b && Q.has(m.acc));                                        //    /\ m.bal = b /\ m.acc \in Q}
}

/** Every member of Q has promised ballot b. @spec MultiPaxos!Answered */
export const Answered: Predicate<Sent, [b: Ballot, Q: Quorum]> = (_, state, b, Q) => {
  return forAll(Q, (a) =>                                                   // \A a \in Q :
    exists(Promises(state, b, Q), (m) => m.acc === a));                     //    \E m \in Promises(b, Q) : m.acc = a
};

/** The last votes for slot s that members of Q have reported in ballot b. @spec MultiPaxos!Reported */
export function Reported(k: Constants, state: Sent, b: Ballot, Q: Quorum, s: Slot): TlaSet<Vote> {
  return difference(map(                                                    // {m.votes[s] :
    Promises(state, b, Q), (m) => at(m.votes, s)), set([NoVote(k)]));       //    m \in Promises(b, Q)} \ {NoVote}
}

/** The promises of Q show that v is safe for slot s. @spec MultiPaxos!Allows */
export function Allows(k: Constants, state: Sent, b: Ballot, Q: Quorum, s: Slot, v: Command): boolean {
  const R = Reported(k, state, b, Q, s);                                    // LET R == Reported(b, Q, s)
  return R.size === 0 || exists(R, (r) =>                                   // IN  R = {} \/ \E r \in R :
    r.val === v && forAll(R, (q) => r.bal >= q.bal));                       //        r.val = v /\ \A q \in R : r.bal >= q.bal
}

/** The leader of b has proposed a command for slot s. @spec MultiPaxos!Named */
export const Named: Predicate<Sent, [b: Ballot, s: Slot]> = (_, state, b, s) => {
  return exists(state.msgs, (m) =>                                          // \E m \in msgs :
    m.type === '2a' && m.bal === b && m.slot === s);                        //    m.type = "2a" /\ m.bal = b /\ m.slot = s
};
