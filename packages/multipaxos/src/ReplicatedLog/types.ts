// biome-ignore-all format: the TLA+ text is aligned next to the code
import { forAll, isFunctionOn } from '@synod/tla';
import { type Command, isMessage as isPaxosMessage, isVote } from '../MultiPaxos/index.js';
import type { Constants, Message, Predicate } from './state.js';

/** `list \in Prefix`: a sequence of commands with at most one command per slot. @spec ReplicatedLog!Prefix */
export function isPrefix(k: Constants, list: readonly Command[]): boolean {
  return forAll(list, (v) => k.Command.has(v))                              // UNION {[1..n -> Command] :
    && (list.length === 0 || k.Slot.has(list.length));                      //    n \in {0} \cup Slot}
}

/** `m \in Message` @spec ReplicatedLog!Message */
export function isMessage(k: Constants, m: Message): boolean {
  switch (m.type) {
    case '1a': return isPaxosMessage(k, m);                                 // [type : {"1a"}, bal : Ballot]
    case '1b': return isPaxosMessage(k, m)                                  // \cup [type : {"1b"}, acc : Acceptor, bal : Ballot, votes : [Slot -> Vote],
      && (m.base === 0 || k.Slot.has(m.base));                              //       base : {0} \cup Slot]
    case '2a': return isPaxosMessage(k, m);                                 // \cup [type : {"2a"}, bal : Ballot, slot : Slot, val : Command]
    case '2b': return isPaxosMessage(k, m);                                 // \cup [type : {"2b"}, acc : Acceptor, bal : Ballot, slot : Slot, val : Command]
    case 'snapshot': return isPrefix(k, m.log);                             // \cup [type : {"snapshot"}, log : Prefix]
    default: return false;
  }
}

/** @spec ReplicatedLog!TypeOK */
export const TypeOK: Predicate = (k, state) => {
  return isFunctionOn(state.maxBal, k.Acceptor, (b) =>                      // /\ maxBal \in [Acceptor ->
      k.Ballot.has(b) || b === -1)                                          //       Ballot \cup {-1}]
    && isFunctionOn(state.accepted, k.Acceptor, (f) =>                      // /\ accepted \in [Acceptor ->
      isFunctionOn(f, k.Slot, (vote) => isVote(k, vote)))                   //       [Slot -> Vote]]
    && isFunctionOn(state.done, k.Acceptor, (list) => isPrefix(k, list))    // /\ done \in [Acceptor -> Prefix]
    && isFunctionOn(state.base, k.Acceptor, (s) =>                          // /\ base \in [Acceptor ->
      s === 0 || k.Slot.has(s))                                             //       {0} \cup Slot]
    && forAll(state.msgs, (m) => isMessage(k, m));                          // /\ msgs \subseteq Message
};
