// biome-ignore-all format: the TLA+ text is aligned next to the code
import { forAll } from '@synod/tla';
import { SafeAt } from '@synod/voting';
import { ofVoting } from './constants.js';
import { Chosen, V } from './slots.js';
import type { Predicate, Sent, Voted } from './state.js';
import { TypeOK } from './types.js';

/** At most one command is chosen for each slot. @spec MultiPaxos!Agreement */
export const Agreement: Predicate<Voted> = (k, state) => {
  return forAll(k.Slot, (s) => forAll(Chosen(k, state, s), (v) =>           // \A s \in Slot : \A v,
    forAll(Chosen(k, state, s), (w) => v === w)));                          //    w \in Chosen(s) : v = w
};

/** Every proposal (2a) names a value that is safe at its ballot (`SafeAt` in Voting.tla). @spec MultiPaxos!NamedSafe */
export const NamedSafe: Predicate<Voted> = (k, state) => {
  return forAll(state.msgs, (m) => !(m.type === '2a')                       // \A m \in msgs : m.type = "2a" =>
    || SafeAt(ofVoting(k), V(k, state, m.slot), m.bal, m.val));             //    V(m.slot)!SafeAt(m.bal, m.val)
};

/** @spec MultiPaxos!OneCommandPerBallot */
export const OneCommandPerBallot: Predicate<Sent> = (_, state) => {
  return forAll(state.msgs, (m) => forAll(state.msgs, (n) =>                // \A m, n \in msgs :
    !(m.type === '2a' && n.type === '2a'                                    //    /\ m.type = "2a" /\ n.type = "2a"
      && m.bal === n.bal && m.slot === n.slot)                              //    /\ m.bal = n.bal /\ m.slot = n.slot
    || m.val === n.val));                                                   //    => m.val = n.val
};

/** @spec MultiPaxos!Inv */
export const Inv: Predicate = (k, state) => {
  return TypeOK(k, state) && Agreement(k, state)                            // TypeOK /\ Agreement
    && NamedSafe(k, state) && OneCommandPerBallot(k, state);                   // /\ NamedSafe /\ OneCommandPerBallot
};
