import { type Specification, specification } from '@synod/spec';
import { type Acceptor, type Ballot, type Value, Voting } from '@synod/voting';
import { assumePaxos } from './constants.js';
import { InductiveInv, LastVote } from './InductiveInv.js';
import { Init } from './Init.js';
import { Inv } from './Inv.js';
import { declarations, define } from './module.js';
import { Next } from './Next.js';
import { Phase1a } from './Phase1a.js';
import { Phase1b } from './Phase1b.js';
import { Phase2a } from './Phase2a.js';
import { Phase2b } from './Phase2b.js';
import type { Constants, PaxosVocabulary, State } from './state.js';
import { TypeOK } from './TypeOK.js';
import { V, votes } from './votes.js';

/** The Paxos module as an executable specification. It refines Voting: `V == INSTANCE Voting`. */
export const Paxos: Specification<Constants, State, PaxosVocabulary> = specification<
  Constants,
  State,
  PaxosVocabulary
>({
  ...declarations,
  assumptions: assumePaxos,
  Init,
  Next,
  actions: {
    Phase1a: { formals: { b: 'Ballot' }, next: (_, s, b: Ballot) => Phase1a(s, b) },
    Phase1b: { formals: { a: 'Acceptor' }, next: (_, s, a: Acceptor) => define.bodyOf(Phase1b)(s, a) },
    Phase2a: {
      formals: { b: 'Ballot', v: 'Value' },
      next: (k, s, b: Ballot, v: Value) => Phase2a(k, s, b, v),
    },
    Phase2b: { formals: { a: 'Acceptor' }, next: (_, s, a: Acceptor) => define.bodyOf(Phase2b)(s, a) },
  },
  operators: {
    votes: { formals: {}, value: votes },
    TypeOK: { formals: {}, value: TypeOK },
    Inv: { formals: {}, value: Inv },
    LastVote: { formals: {}, value: LastVote },
    InductiveInv: { formals: {}, value: InductiveInv },
  },
  invariants: { TypeOK, Inv },
  refinements: { V: { above: Voting, constants: (k: Constants) => k, mapping: V } },
});
