// biome-ignore-all format: the TLA+ text is aligned next to the code
import { filter, functionOn, map, type TlaFunction, type TlaSet } from '@synod/tla';
import type { Acceptor, Vote, State as VotingState } from '@synod/voting';
import { define } from './module.js';
import type { Constants, Message2b, State } from './state.js';

const vote = (m: Message2b): Vote => [m.bal, m.val];

/** Each acceptor's votes, derived from its 2b messages. @spec Paxos!votes */
export const votes = define.operator('votes(k, s)', (k: Constants, s: State): TlaFunction<Acceptor, TlaSet<Vote>> => {
  return functionOn(k.Acceptor, (a) => map(filter(s.msgs,                   // [a \in Acceptor |-> {<<m.bal, m.val>> : m \in {mm \in msgs :
    (mm): mm is Message2b => mm.type === '2b'                               //    /\ mm.type = "2b"
      && mm.acc === a), vote));                                             //    /\ mm.acc = a}}]
});

/** The refinement mapping to Voting: `votes` is derived, and `maxBal` is unchanged. @spec Paxos!V */
export const V = define.mapping('V(k, s)', (k: Constants, s: State): VotingState => {
  return { votes: votes(k, s), maxBal: s.maxBal };                          // INSTANCE Voting
});
