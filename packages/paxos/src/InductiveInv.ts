// biome-ignore-all format: the TLA+ text is aligned next to the code
import { forAll } from '@synod/tla';
import { ballots, DidNotVoteAt } from '@synod/voting';
import { Inv } from './Inv.js';
import { define } from './module.js';
import type { Constants, State } from './state.js';
import { V } from './votes.js';

/** A 1b message reports its sender's last vote below the message's ballot. @spec Paxos!LastVote */
export const LastVote = define.operator('LastVote(k, s)', (k: Constants, s: State): boolean => {
  const above = V(k, s);
  return forAll(s.msgs, (m) => !(m.type === '1b')                           // \A m \in msgs : m.type = "1b" =>
    || (m.mbal < m.bal                                                      //    /\ m.mbal < m.bal
      && forAll(ballots(m.mbal + 1, m.bal - 1), (c) =>                      //    /\ \A c \in (m.mbal+1)..(m.bal-1) :
        DidNotVoteAt(k, above, m.acc, c))));                                //          V!DidNotVoteAt(m.acc, c)
});

/** The inductive invariant: every step from a state that satisfies it preserves it. @spec Paxos!InductiveInv */
export const InductiveInv = define.operator('InductiveInv(k, s)', (k: Constants, s: State): boolean => {
  return Inv(k, s) && LastVote(k, s);                                       // Inv /\ LastVote
});
