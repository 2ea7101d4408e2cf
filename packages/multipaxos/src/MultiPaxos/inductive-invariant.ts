// biome-ignore-all format: the TLA+ text is aligned next to the code
import { at, equal, exists, forAll } from '@synod/tla';
import { type Acceptor, type Ballot, ShowsSafeAt } from '@synod/voting';
import type { Command } from '../Log/index.js';
import { ofVoting } from './constants.js';
import { NamedSafe, OneCommandPerBallot } from './invariants.js';
import { V } from './slots.js';
import type { Constants, Predicate, Sent, Slot, Vote } from './state.js';
import { NoVote, TypeOK } from './types.js';

/** Acceptor a has voted for v in ballot b of slot s. @spec MultiPaxos!Voted */
export function Voted(state: Sent, a: Acceptor, b: Ballot, s: Slot, v: Command): boolean {
  return state.msgs.has({ type: '2b', acc: a, bal: b, slot: s, val: v });   // [type |-> "2b", acc |-> a, bal |-> b, slot |-> s, val |-> v] \in msgs
}

/** r is NoVote, or a vote that a has cast in slot s. @spec MultiPaxos!IsVote */
export function IsVote(k: Constants, state: Sent, a: Acceptor, s: Slot, r: Vote): boolean {
  return equal(r, NoVote(k))                                                // r = NoVote
    || Voted(state, a, r.bal, s, r.val as Command);                         // \/ Voted(a, r.bal, s, r.val)
}

/** An acceptor records only votes that it cast, and none above its maxBal. @spec MultiPaxos!AcceptorInv */
export const AcceptorInv: Predicate = (k, state) => {
  return forAll(k.Acceptor, (a) => forAll(k.Slot, (s) =>                    // \A a \in Acceptor, s \in Slot :
    at(at(state.accepted, a), s).bal <= at(state.maxBal, a)                 //    /\ accepted[a][s].bal <= maxBal[a]
    && IsVote(k, state, a, s, at(at(state.accepted, a), s))));              //    /\ IsVote(a, s, accepted[a][s])
};

/** A promise is reflected in maxBal, and reports the last votes below its ballot. @spec MultiPaxos!Phase1bInv */
export const Phase1bInv: Predicate = (k, state) => {
  return forAll(state.msgs, (m) => !(m.type === '1b')                       // \A m \in msgs : m.type = "1b" =>
    || (m.bal <= at(state.maxBal, m.acc)                                    //    /\ m.bal <= maxBal[m.acc]
      && forAll(k.Slot, (s) => at(m.votes, s).bal < m.bal                   //    /\ \A s \in Slot : m.votes[s].bal < m.bal
        && IsVote(k, state, m.acc, s, at(m.votes, s)))                      //          /\ IsVote(m.acc, s, m.votes[s])
      && forAll(state.msgs, (n) =>                                          //    /\ \A n \in msgs :
        !(n.type === '2b' && n.acc === m.acc && n.bal < m.bal)              //          n.type = "2b" /\ n.acc = m.acc /\ n.bal < m.bal
        || n.bal <= at(m.votes, n.slot).bal)));                             //             => n.bal <= m.votes[n.slot].bal
};

/** Some quorum shows that each proposal is safe. @spec MultiPaxos!Phase2aInv */
export const Phase2aInv: Predicate = (k, state) => {
  return forAll(state.msgs, (m) => !(m.type === '2a')                       // \A m \in msgs : m.type = "2a" =>
    || exists(k.Quorum, (Q) =>                                              //    \E Q \in Quorum :
      ShowsSafeAt(ofVoting(k), V(k, state, m.slot), Q, m.bal, m.val)));     //       V(m.slot)!ShowsSafeAt(Q, m.bal, m.val)
};

/** Every vote matches a proposal, and is no later than the acceptor's last vote in `accepted`. @spec MultiPaxos!Phase2bInv */
export const Phase2bInv: Predicate = (_, state) => {
  return forAll(state.msgs, (m) => !(m.type === '2b')                       // \A m \in msgs : m.type = "2b" =>
    || (m.bal <= at(at(state.accepted, m.acc), m.slot).bal                  //    /\ m.bal <= accepted[m.acc][m.slot].bal
      && state.msgs.has(                                                    //    /\ [type |-> "2a", bal |-> m.bal,
        { type: '2a', bal: m.bal, slot: m.slot, val: m.val })));            //        slot |-> m.slot, val |-> m.val] \in msgs
};

/** The inductive invariant: every step from a state that satisfies it preserves it. @spec MultiPaxos!InductiveInv */
export const InductiveInv: Predicate = (k, state) => {
  return TypeOK(k, state)                                                   // /\ TypeOK
    && OneCommandPerBallot(k, state)                                        // /\ OneCommandPerBallot
    && AcceptorInv(k, state)                                                // /\ AcceptorInv
    && Phase2bInv(k, state)                                                 // /\ Phase2bInv
    && Phase1bInv(k, state)                                                 // /\ Phase1bInv
    && Phase2aInv(k, state)                                                 // /\ Phase2aInv
    && NamedSafe(k, state);                                                 // /\ NamedSafe
};
