// biome-ignore-all format: the TLA+ text is aligned next to the code
import { type Step, steps } from '@synod/spec';
import { exists, forAll, range } from '@synod/tla';
import type { Ballot, Quorum } from '@synod/voting';
import type { Command } from '../Log/index.js';
import {
  Allows, Answered, Named, Phase1a, Phase1b, Phase2a, Phase2b, type Predicate, Reported, type Slot, type State,
} from '../MultiPaxos/index.js';
import type { Constants } from './state.js';

/** @spec MultiPaxosLeader!NoopAssumption */
export function NoopAssumption(k: Constants): boolean {
  return k.Command.has(k.Noop);                                             // Noop \in Command
}

/** A member of Q has reported a vote in a slot after s. @spec MultiPaxosLeader!Gap */
export const Gap: Predicate<State, [b: Ballot, Q: Quorum, s: Slot]> = (k, state, b, Q, s) => {
  return exists(k.Slot, (t) =>                                              // \E t \in Slot :
    t > s && Reported(k, state, b, Q, t).size !== 0);                       //    t > s /\ Reported(b, Q, t) # {}
};

/** @spec MultiPaxosLeader!InOrder */
export function InOrder(k: Constants, state: State, b: Ballot, Q: Quorum, s: Slot, v: Command): boolean {
  if (Reported(k, state, b, Q, s).size !== 0) return true;                  // IF Reported(b, Q, s) # {} THEN TRUE
  if (Gap(k, state, b, Q, s)) return v === k.Noop;                          // ELSE IF Gap(b, Q, s) THEN v = Noop
  return v !== k.Noop && forAll(range(1, s - 1) as Iterable<Slot>, (t) =>   // ELSE v # Noop /\ \A t \in 1..(s-1) :
    Named(k, state, b, t));                                                 //         Named(b, t)
}

/** Phase2a, restricted to proposing in slot order and filling gaps with no-ops. @spec MultiPaxosLeader!Propose */
export function* Propose(k: Constants, state: State, b: Ballot, s: Slot, v: Command): Iterable<State> {
  if (!exists(k.Quorum, (Q) => Answered(k, state, b, Q)                     // /\ \E Q \in Quorum : /\ Answered(b, Q)
    && Allows(k, state, b, Q, s, v)                                         //                      /\ Allows(b, Q, s, v)
    && InOrder(k, state, b, Q, s, v))) return;                              //                      /\ InOrder(b, Q, s, v)
  yield* Phase2a(k, state, b, s, v);                                        // /\ Phase2a(b, s, v)
}

/** @spec MultiPaxosLeader!LeaderNext */
export function* LeaderNext(k: Constants, state: State): Iterable<Step<State>> {
  for (const b of k.Ballot)                                                 // \/ \E b \in Ballot :
    yield* steps('Phase1a', [b], Phase1a(state, b));                        //       Phase1a(b)
  for (const a of k.Acceptor) for (const b of k.Ballot)                     // \/ \E a \in Acceptor, b \in Ballot :
    yield* steps('Phase1b', [a, b], Phase1b(state, a, b));                  //       Phase1b(a, b)
  for (const b of k.Ballot) for (const s of k.Slot) for (const v of k.Command) // \/ \E b \in Ballot, s \in Slot, v \in Command :
    yield* steps('Phase2a', [b, s, v], Propose(k, state, b, s, v));         //       Propose(b, s, v)
  for (const a of k.Acceptor) for (const b of k.Ballot)                     // \/ \E a \in Acceptor, b \in Ballot,
    for (const s of k.Slot) for (const v of k.Command)                      //       s \in Slot, v \in Command :
      yield* steps('Phase2b', [a, b, s, v], Phase2b(state, a, b, s, v));    //       Phase2b(a, b, s, v)
}
