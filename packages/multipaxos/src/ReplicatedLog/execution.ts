// biome-ignore-all format: the TLA+ text is aligned next to the code
import { UNCHANGED } from '@synod/spec';
import { at, except, functionOn, SubSeq, type TlaFunction } from '@synod/tla';
import type { Acceptor } from '@synod/voting';
import { Chosen, type Command, NoVote, Send, type Slot, type Vote } from '../MultiPaxos/index.js';
import type { Constants, State } from './state.js';

/** Replica a executes the command chosen for its next slot. @spec ReplicatedLog!Execute */
export function* Execute(k: Constants, state: State, a: Acceptor, s: Slot, v: Command): Iterable<State> {
  if (!(s === at(state.done, a).length + 1)) return;                        // /\ s = Len(done[a]) + 1
  if (!Chosen(k, state, s).has(v)) return;                                  // /\ v \in Chosen(s)
  yield {
    done: except(state.done, a, [...at(state.done, a), v]),                 // /\ done' = [done EXCEPT ![a] = Append(done[a], v)]
    ...UNCHANGED(state, 'maxBal', 'accepted', 'base', 'msgs'),              // /\ UNCHANGED <<maxBal, accepted, base, msgs>>
  };
}

/** Compaction: discards the votes in the first s slots. @spec ReplicatedLog!Forget */
export function Forget(k: Constants, f: TlaFunction<Slot, Vote>, s: Slot): TlaFunction<Slot, Vote> {
  return functionOn(k.Slot, (t) => t <= s ? NoVote(k) : at(f, t));          // [t \in Slot |-> IF t <= s THEN NoVote ELSE f[t]]
}

/** Replica a takes a snapshot of the first s slots, and discards its votes in them. @spec ReplicatedLog!Snapshot */
export function* Snapshot(k: Constants, state: State, a: Acceptor, s: Slot): Iterable<State> {
  if (!(s > at(state.base, a))) return;                                     // /\ s > base[a]
  if (!(s <= at(state.done, a).length)) return;                             // /\ s <= Len(done[a])
  yield {
    base: except(state.base, a, s),                                         // /\ base' = [base EXCEPT ![a] = s]
    accepted: except(state.accepted, a,                                     // /\ accepted' = [accepted EXCEPT ![a] =
      Forget(k, at(state.accepted, a), s)),                                 //       Forget(accepted[a], s)]
    msgs: Send(state, { type: 'snapshot',                                   // /\ Send([type |-> "snapshot",
      log: SubSeq(at(state.done, a), 1, s) }),                              //          log |-> SubSeq(done[a], 1, s)])
    ...UNCHANGED(state, 'maxBal', 'done'),                                  // /\ UNCHANGED <<maxBal, done>>
  };
}

/** Replica a installs a snapshot from a replica that is ahead of it. @spec ReplicatedLog!Install */
export function* Install(k: Constants, state: State, a: Acceptor, s: Slot): Iterable<State> {
  if (!(s > at(state.done, a).length)) return;                              // /\ s > Len(done[a])
  for (const m of state.msgs) {                                             // /\ \E m \in msgs :
    if (!(m.type === 'snapshot')) continue;                                 //       /\ m.type = "snapshot"
    if (!(m.log.length === s)) continue;                                    //       /\ Len(m.log) = s
    yield {
      done: except(state.done, a, m.log),                                   //       /\ done' = [done EXCEPT ![a] = m.log]
      base: except(state.base, a, s),                                       // /\ base' = [base EXCEPT ![a] = s]
      accepted: except(state.accepted, a,                                   // /\ accepted' = [accepted EXCEPT ![a] =
        Forget(k, at(state.accepted, a), s)),                               //       Forget(accepted[a], s)]
      ...UNCHANGED(state, 'maxBal', 'msgs'),                                // /\ UNCHANGED <<maxBal, msgs>>
    };
  }
}
