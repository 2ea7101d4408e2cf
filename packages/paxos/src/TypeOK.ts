// biome-ignore-all format: the TLA+ text is aligned next to the code
import { hasDomain } from '@synod/spec';
import { forAll, isFunctionOn } from '@synod/tla';
import { define } from './module.js';
import type { Constants, Message, State } from './state.js';

/** Whether m is a well-formed message: `m \in Message`. @spec Paxos!Message */
export const isMessage = define.operator('isMessage(k, m)', (k: Constants, m: Message): boolean => {
  switch (m.type) {
    case '1a': return hasDomain(m, 'type', 'bal')                           // [type : {"1a"},
      && k.Ballot.has(m.bal);                                               //  bal : Ballot]
    case '1b': return hasDomain(m, 'type', 'acc', 'bal', 'mbal', 'mval')    // \cup [type : {"1b"},
      && k.Acceptor.has(m.acc) && k.Ballot.has(m.bal)                       //       acc : Acceptor, bal : Ballot,
      && (k.Ballot.has(m.mbal) || m.mbal === -1)                            //       mbal : Ballot \cup {-1},
      && (k.Value.has(m.mval) || m.mval === k.None);                        //       mval : Value \cup {None}]
    case '2a': return hasDomain(m, 'type', 'bal', 'val')                    // \cup [type : {"2a"},
      && k.Ballot.has(m.bal) && k.Value.has(m.val);                         //       bal : Ballot, val : Value]
    case '2b': return hasDomain(m, 'type', 'acc', 'bal', 'val')             // \cup [type : {"2b"},
      && k.Acceptor.has(m.acc) && k.Ballot.has(m.bal)                       //       acc : Acceptor, bal : Ballot,
      && k.Value.has(m.val);                                                //       val : Value]
    default: return false;
  }
});

/** The type invariant: the variables hold only the declared acceptors, ballots and values. @spec Paxos!TypeOK */
export const TypeOK = define.operator('TypeOK(k, s)', (k: Constants, s: State): boolean => {
  return isFunctionOn(s.maxBal, k.Acceptor, (b) =>                          // /\ maxBal \in [Acceptor ->
      k.Ballot.has(b) || b === -1)                                          //       Ballot \cup {-1}]
    && isFunctionOn(s.maxVBal, k.Acceptor, (b) =>                           // /\ maxVBal \in [Acceptor ->
      k.Ballot.has(b) || b === -1)                                          //       Ballot \cup {-1}]
    && isFunctionOn(s.maxVal, k.Acceptor, (v) =>                            // /\ maxVal \in [Acceptor ->
      k.Value.has(v) || v === k.None)                                       //       Value \cup {None}]
    && forAll(s.msgs, (m) => isMessage(k, m));                              // /\ msgs \subseteq Message
});
