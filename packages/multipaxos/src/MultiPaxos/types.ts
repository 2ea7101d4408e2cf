// biome-ignore-all format: the TLA+ text is aligned next to the code
import { hasDomain } from '@synod/spec';
import { equal, forAll, isFunctionOn } from '@synod/tla';
import type { Constants, Message, Predicate, Vote } from './state.js';

/** @spec MultiPaxos!NoVote */
export function NoVote(k: Constants): Vote {
  return { bal: -1, val: k.None };                                          // [bal |-> -1, val |-> None]
}

/** `vote \in Vote` @spec MultiPaxos!Vote */
export function isVote(k: Constants, vote: Vote): boolean {
  return hasDomain(vote, 'bal', 'val')
      && k.Ballot.has(vote.bal) && k.Command.has(vote.val)                  // [bal : Ballot, val : Command]
    || equal(vote, NoVote(k));                                              // \cup {NoVote}
}

/** `m \in Message` @spec MultiPaxos!Message */
export function isMessage(k: Constants, m: Message): boolean {
  switch (m.type) {
    case '1a': return hasDomain(m, 'type', 'bal')                           // [type : {"1a"},
      && k.Ballot.has(m.bal);                                               //  bal : Ballot]
    case '1b': return hasDomain(m, 'type', 'acc', 'bal', 'votes')           // \cup [type : {"1b"},
      && k.Acceptor.has(m.acc) && k.Ballot.has(m.bal)                       //       acc : Acceptor, bal : Ballot,
      && isFunctionOn(m.votes, k.Slot, (vote) => isVote(k, vote));          //       votes : [Slot -> Vote]]
    case '2a': return hasDomain(m, 'type', 'bal', 'slot', 'val')            // \cup [type : {"2a"},
      && k.Ballot.has(m.bal) && k.Slot.has(m.slot)                          //       bal : Ballot, slot : Slot,
      && k.Command.has(m.val);                                              //       val : Command]
    case '2b': return hasDomain(m, 'type', 'acc', 'bal', 'slot', 'val')     // \cup [type : {"2b"},
      && k.Acceptor.has(m.acc) && k.Ballot.has(m.bal)                       //       acc : Acceptor, bal : Ballot,
      && k.Slot.has(m.slot) && k.Command.has(m.val);                        //       slot : Slot, val : Command]
    default: return false;
  }
}

/** @spec MultiPaxos!TypeOK */
export const TypeOK: Predicate = (k, state) => {
  return isFunctionOn(state.maxBal, k.Acceptor, (b) =>                      // /\ maxBal \in [Acceptor ->
      k.Ballot.has(b) || b === -1)                                          //       Ballot \cup {-1}]
    && isFunctionOn(state.accepted, k.Acceptor, (f) =>                      // /\ accepted \in [Acceptor ->
      isFunctionOn(f, k.Slot, (vote) => isVote(k, vote)))                   //       [Slot -> Vote]]
    && forAll(state.msgs, (m) => isMessage(k, m));                          // /\ msgs \subseteq Message
};
