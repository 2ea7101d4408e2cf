import { Consensus, type Value } from '@synod/consensus';
import { type Specification, specification } from '@synod/spec';
import { IncreaseMaxBal, Init, Next, VoteFor } from './actions.js';
import { assumeVoting } from './constants.js';
import { Inv, OneVote, TypeOK } from './invariants.js';
import { declarations } from './module.js';
import { operators } from './operators.js';
import type { Acceptor, Ballot, Constants, State, VotingVocabulary } from './state.js';
import { AllSafeAtZero, ChoosableThm, ShowsSafety, VotesSafeImpliesConsistency } from './theorems.js';
import { typeCorrect } from './type-correct.js';
import { C } from './votes.js';

/** The Voting module as an executable specification. It refines Consensus: `C == INSTANCE Consensus`. */
export const Voting: Specification<Constants, State, VotingVocabulary> = specification<
  Constants,
  State,
  VotingVocabulary
>({
  ...declarations,
  assumptions: assumeVoting,
  Init,
  Next,
  typeCorrect,
  actions: {
    IncreaseMaxBal: {
      formals: { a: 'Acceptor', b: 'Ballot' },
      next: (_, s, a: Acceptor, b: Ballot) => IncreaseMaxBal(s, a, b),
    },
    VoteFor: {
      formals: { a: 'Acceptor', b: 'Ballot', v: 'Value' },
      next: (k, s, a: Acceptor, b: Ballot, v: Value) => VoteFor(k, s, a, b, v),
    },
  },
  operators,
  invariants: { TypeOK, Inv, OneVote, AllSafeAtZero, ChoosableThm, VotesSafeImpliesConsistency, ShowsSafety },
  refinements: {
    C: {
      above: Consensus,
      constants: (k: Constants) => ({ Value: k.Value }),
      mapping: C,
    },
  },
});
