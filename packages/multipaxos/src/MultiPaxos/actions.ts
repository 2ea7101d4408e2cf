// biome-ignore-all format: the TLA+ text is aligned next to the code
import { type Step, steps, UNCHANGED } from '@synod/spec';
import { at, except, exists, functionOn, including, set, type TlaSet, type TlaValue } from '@synod/tla';
import type { Acceptor, Ballot } from '@synod/voting';
import type { Command } from '../Log/index.js';
import { Allows, Answered, Named } from './leader.js';
import type { Constants, Slot, State } from './state.js';
import { NoVote } from './types.js';

/** @spec MultiPaxos!Init */
export function* Init(k: Constants): Iterable<State> {
  yield {
    maxBal: functionOn(k.Acceptor, () => -1),                               // /\ maxBal = [a \in Acceptor |-> -1]
    accepted: functionOn(k.Acceptor, () =>                                  // /\ accepted = [a \in Acceptor |->
      functionOn(k.Slot, () => NoVote(k))),                                 //       [s \in Slot |-> NoVote]]
    msgs: set([]),                                                          // /\ msgs = {}
  };
}

/** Adds a message to `msgs`. Resending a message changes nothing. @spec MultiPaxos!Send */
export function Send<M extends TlaValue>(state: { readonly msgs: TlaSet<M> }, m: NoInfer<M>): TlaSet<M> {
  return including(state.msgs, m);                                          // msgs' = msgs \cup {m}
}

/** The leader starts ballot b for all slots (prepare). @spec MultiPaxos!Phase1a */
export function* Phase1a(state: State, b: Ballot): Iterable<State> {
  yield {
    msgs: Send(state, { type: '1a', bal: b }),                              // /\ Send([type |-> "1a", bal |-> b])
    ...UNCHANGED(state, 'maxBal', 'accepted'),                              // /\ UNCHANGED <<maxBal, accepted>>
  };
}

/** Acceptor a promises for all slots, and reports its last vote in each. @spec MultiPaxos!Phase1b */
export function* Phase1b(state: State, a: Acceptor, b: Ballot): Iterable<State> {
  if (!state.msgs.has({ type: '1a', bal: b })) return;                      // /\ [type |-> "1a", bal |-> b] \in msgs
  if (!(b > at(state.maxBal, a))) return;                                   // /\ b > maxBal[a]
  yield {
    maxBal: except(state.maxBal, a, b),                                     // /\ maxBal' = [maxBal EXCEPT ![a] = b]
    msgs: Send(state, { type: '1b', acc: a, bal: b,                         // /\ Send([type |-> "1b", acc |-> a, bal |-> b,
      votes: at(state.accepted, a) }),                                      //          votes |-> accepted[a]])
    ...UNCHANGED(state, 'accepted'),                                        // /\ UNCHANGED accepted
  };
}

/** The leader of b proposes v for slot s, if a quorum's promises show that v is safe. @spec MultiPaxos!Phase2a */
export function* Phase2a(k: Constants, state: State, b: Ballot, s: Slot, v: Command): Iterable<State> {
  if (Named(k, state, b, s)) return;                                        // /\ ~ Named(b, s)
  if (!exists(k.Quorum, (Q) =>                                              // /\ \E Q \in Quorum :
    Answered(k, state, b, Q) && Allows(k, state, b, Q, s, v))) return;      //       Answered(b, Q) /\ Allows(b, Q, s, v)
  yield {
    msgs: Send(state, { type: '2a', bal: b, slot: s, val: v }),             // /\ Send([type |-> "2a", bal |-> b, slot |-> s, val |-> v])
    ...UNCHANGED(state, 'maxBal', 'accepted'),                              // /\ UNCHANGED <<maxBal, accepted>>
  };
}

/** Acceptor a votes for the command proposed for slot s. @spec MultiPaxos!Phase2b */
export function* Phase2b(state: State, a: Acceptor, b: Ballot, s: Slot, v: Command): Iterable<State> {
  if (!state.msgs.has({ type: '2a', bal: b, slot: s, val: v })) return;     // /\ [type |-> "2a", bal |-> b, slot |-> s, val |-> v] \in msgs
  if (!(b >= at(state.maxBal, a))) return;                                  // /\ b >= maxBal[a]
  yield {
    maxBal: except(state.maxBal, a, b),                                     // /\ maxBal' = [maxBal EXCEPT ![a] = b]
    accepted: except(state.accepted, a,                                     // /\ accepted' = [accepted EXCEPT ![a]
      except(at(state.accepted, a), s, { bal: b, val: v })),                //       [s] = [bal |-> b, val |-> v]]
    msgs: Send(state, { type: '2b', acc: a, bal: b, slot: s, val: v }),     // /\ Send([type |-> "2b", acc |-> a, bal |-> b, slot |-> s, val |-> v])
  };
}

/** @spec MultiPaxos!Next */
export function* Next(k: Constants, state: State): Iterable<Step<State>> {
  for (const b of k.Ballot)                                                 // \/ \E b \in Ballot :
    yield* steps('Phase1a', [b], Phase1a(state, b));                        //       Phase1a(b)
  for (const a of k.Acceptor) for (const b of k.Ballot)                     // \/ \E a \in Acceptor, b \in Ballot :
    yield* steps('Phase1b', [a, b], Phase1b(state, a, b));                  //       Phase1b(a, b)
  for (const b of k.Ballot) for (const s of k.Slot) for (const v of k.Command) // \/ \E b \in Ballot, s \in Slot, v \in Command :
    yield* steps('Phase2a', [b, s, v], Phase2a(k, state, b, s, v));         //       Phase2a(b, s, v)
  for (const a of k.Acceptor) for (const b of k.Ballot)                     // \/ \E a \in Acceptor, b \in Ballot,
    for (const s of k.Slot) for (const v of k.Command)                      //       s \in Slot, v \in Command :
      yield* steps('Phase2b', [a, b, s, v], Phase2b(state, a, b, s, v));    //       Phase2b(a, b, s, v)
}
