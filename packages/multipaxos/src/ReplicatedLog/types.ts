// biome-ignore-all format: the TLA+ text is aligned next to the code
import { hasDomain, isSequenceOf } from '@synod/spec';
import { exists, forAll, including, isFunctionOn } from '@synod/tla';
import { type Command, isVote } from '../MultiPaxos/index.js';
import type { Constants, Message, Predicate } from './state.js';

/** `list \in Prefix`: a sequence of commands with at most one command per slot. @spec ReplicatedLog!Prefix */
export function isPrefix(k: Constants, list: readonly Command[]): boolean {
  return exists(including(k.Slot, 0), (n) =>                                // UNION {[1..n -> Command] :
    isSequenceOf(list, n, (v) => k.Command.has(v)));                        //    n \in {0} \cup Slot}
}

/** `m \in Message` @spec ReplicatedLog!Message */
export function isMessage(k: Constants, m: Message): boolean {
  switch (m.type) {
    case '1a': return hasDomain(m, 'type', 'bal')                           // [type : {"1a"},
      && k.Ballot.has(m.bal);                                               //  bal : Ballot]
    case '1b': return hasDomain(m, 'type', 'acc', 'bal', 'votes', 'base')   // \cup [type : {"1b"},
      && k.Acceptor.has(m.acc) && k.Ballot.has(m.bal)                       //       acc : Acceptor, bal : Ballot,
      && isFunctionOn(m.votes, k.Slot, (vote) => isVote(k, vote))           //       votes : [Slot -> Vote],
      && (m.base === 0 || k.Slot.has(m.base));                              //       base : {0} \cup Slot]
    case '2a': return hasDomain(m, 'type', 'bal', 'slot', 'val')            // \cup [type : {"2a"},
      && k.Ballot.has(m.bal) && k.Slot.has(m.slot)                          //       bal : Ballot, slot : Slot,
      && k.Command.has(m.val);                                              //       val : Command]
    case '2b': return hasDomain(m, 'type', 'acc', 'bal', 'slot', 'val')     // \cup [type : {"2b"},
      && k.Acceptor.has(m.acc) && k.Ballot.has(m.bal)                       //       acc : Acceptor, bal : Ballot,
      && k.Slot.has(m.slot) && k.Command.has(m.val);                        //       slot : Slot, val : Command]
    case 'snapshot': return hasDomain(m, 'type', 'log')                     // \cup [type : {"snapshot"},
      && isPrefix(k, m.log);                                                //       log : Prefix]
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
