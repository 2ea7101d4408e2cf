// biome-ignore-all format: the TLA+ text is aligned next to the code
import { at, filter, forAll, functionOn, map, type TlaFunction, type TlaSet } from '@synod/tla';
import type { Acceptor, Vote as VoteInSlot } from '@synod/voting';
import type { State as LogState } from '../Log/index.js';
import { type Command, NoVote, type Message as PaxosMessage, type State as PaxosState, type Slot, type Vote, VotesIn } from '../MultiPaxos/index.js';
import type { Constants, Message, MessageSnapshot, State } from './state.js';

/** The longest log that any replica has executed. @spec ReplicatedLog!executed */
export function executed(k: Constants, state: State): readonly Command[] {
  return at(state.done, k.Acceptor.elements.find((a) =>                     // done[CHOOSE a \in Acceptor :
    forAll(k.Acceptor, (c) =>                                               //    \A c \in Acceptor :
      at(state.done, c).length <= at(state.done, a).length)) as Acceptor);  //       Len(done[c]) <= Len(done[a])]
}

/** The refinement mapping to Log: its `log` is the executed log. @spec ReplicatedLog!E */
export function E(k: Constants, state: State): LogState {
  return { log: executed(k, state) };                                       // INSTANCE Log WITH MaxLen <- LastSlot, log <- executed
}

/** The vote in W with the highest ballot, in the form that `accepted` uses. @spec ReplicatedLog!LastOf */
export function LastOf(k: Constants, W: TlaSet<VoteInSlot>): Vote {
  if (W.size === 0) return NoVote(k);                                       // IF W = {} THEN NoVote
  const m = W.elements.find((w) => forAll(W, (x) => x[0] <= w[0])) as VoteInSlot; // ELSE LET m == CHOOSE w \in W : \A x \in W : x[1] <= w[1]
  return { bal: m[0], val: m[1] };                                          //      IN  [bal |-> m[1], val |-> m[2]]
}

/** The value that `accepted` would have without compaction. @spec ReplicatedLog!remembered */
export function remembered(k: Constants, state: State): TlaFunction<Acceptor, TlaFunction<Slot, Vote>> {
  return functionOn(k.Acceptor, (a) => functionOn(k.Slot, (s) =>            // [a \in Acceptor |-> [s \in Slot |->
    LastOf(k, at(VotesIn(k, state, s), a))));                               //    LastOf(VotesIn(s)[a])]]
}

/** The value that `msgs` would have without compaction and snapshots. @spec ReplicatedLog!restored */
export function restored(k: Constants, state: State): TlaSet<PaxosMessage> {
  const restore = (m: Exclude<Message, MessageSnapshot>): PaxosMessage =>
    m.type === '1b'                                                         // {IF m.type = "1b"
    ? { type: '1b', acc: m.acc, bal: m.bal,                                 //     THEN [type |-> "1b", acc |-> m.acc, bal |-> m.bal,
      votes: functionOn(k.Slot, (s) => LastOf(k,                            //           votes |-> [s \in Slot |-> LastOf(
        filter(at(VotesIn(k, state, s), m.acc), (w) => w[0] < m.bal))) }    //              {w \in VotesIn(s)[m.acc] : w[1] < m.bal})]]
    : m;                                                                    //     ELSE m :
  return map(filter(state.msgs, (x) => x.type !== 'snapshot'), restore);    //  m \in {x \in msgs : x.type # "snapshot"}}
}

/** The refinement mapping to MultiPaxos, which has no compaction. @spec ReplicatedLog!M */
export function M(k: Constants, state: State): PaxosState {
  return { maxBal: state.maxBal,                                            // INSTANCE MultiPaxos WITH
    accepted: remembered(k, state), msgs: restored(k, state) };             //    accepted <- remembered, msgs <- restored
}
