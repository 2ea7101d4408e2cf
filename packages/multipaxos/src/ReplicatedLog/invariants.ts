// biome-ignore-all format: the TLA+ text is aligned next to the code
import { at, equal, forAll, implies, range } from '@synod/tla';
import { Agreement, Chosen, NamedSafe, NoVote, OneCommandPerBallot, type Slot, VotesIn } from '../MultiPaxos/index.js';
import type { Predicate } from './state.js';
import { TypeOK } from './types.js';

/** @spec ReplicatedLog!ExecutedChosen */
export const ExecutedChosen: Predicate = (k, state) => {
  return forAll(k.Acceptor, (a) => forAll(                                  // \A a \in Acceptor :
    range(1, at(state.done, a).length) as Iterable<Slot>, (s) =>            //    \A s \in 1..Len(done[a]) :
      Chosen(k, state, s).has(at(at(state.done, a), s))));                  //       done[a][s] \in Chosen(s)
};

/** Every compacted slot has a chosen command. @spec ReplicatedLog!ForgottenChosen */
export const ForgottenChosen: Predicate = (k, state) => {
  return forAll(k.Acceptor, (a) => forAll(                                  // \A a \in Acceptor :
    range(1, at(state.base, a)) as Iterable<Slot>, (s) =>                   //    \A s \in 1..base[a] :
      Chosen(k, state, s).size !== 0));                                     //       Chosen(s) # {}
};

/** A replica compacts only slots that it has executed. @spec ReplicatedLog!ForgottenExecuted */
export const ForgottenExecuted: Predicate = (k, state) => {
  return forAll(k.Acceptor, (a) => at(state.base, a) <= at(state.done, a).length); // \A a \in Acceptor : base[a] <= Len(done[a])
};

/** An acceptor retains its last vote in every slot that it has not compacted. @spec ReplicatedLog!VotesKept */
export const VotesKept: Predicate = (k, state) => {
  return forAll(k.Acceptor, (a) => forAll(k.Slot, (s) => {                  // \A a \in Acceptor, s \in Slot :
    const W = at(VotesIn(k, state, s), a);                                  //    LET W == VotesIn(s)[a]
    const r = at(at(state.accepted, a), s);                                 //        r == accepted[a][s]
    return implies(s > at(state.base, a), () =>                             //    IN  s > base[a] =>
      W.size === 0 ? equal(r, NoVote(k))                                    //           IF W = {} THEN r = NoVote
      : W.has([r.bal, r.val]) && forAll(W, (w) => w[0] <= r.bal));          //           ELSE <<r.bal, r.val>> \in W /\ \A w \in W : w[1] <= r.bal
  }));
};

/** @spec ReplicatedLog!Inv */
export const Inv: Predicate = (k, state) => {
  return TypeOK(k, state) && Agreement(k, state)                            // /\ TypeOK /\ Agreement
    && OneCommandPerBallot(k, state) && NamedSafe(k, state)                 //    /\ OneCommandPerBallot /\ NamedSafe
    && ExecutedChosen(k, state) && ForgottenChosen(k, state)                // /\ ExecutedChosen /\ ForgottenChosen
    && ForgottenExecuted(k, state) && VotesKept(k, state);                  //    /\ ForgottenExecuted /\ VotesKept
};
