import { type Specification, specification, withoutProperties } from '@synod/spec';
import { type Acceptor, type Ballot, type Quorum, Voting } from '@synod/voting';
import { type Command, Log } from '../Log/index.js';
import { Init, Next, Phase1a, Phase1b, Phase2a, Phase2b } from './actions.js';
import { assumeMultiPaxos, ofVoting, shapes } from './constants.js';
import {
  AcceptorInv,
  InductiveInv,
  Phase1bInv,
  Phase2aInv,
  Phase2bInv,
  Voted,
} from './inductive-invariant.js';
import { Agreement, Inv, NamedSafe, OneCommandPerBallot } from './invariants.js';
import { Allows, Answered, Named, Promises, Reported } from './leader.js';
import { Chosen, L, LastSlot, log, Ready, V, VotesIn } from './slots.js';
import type { Constants, MultiPaxosVocabulary, Slot, State } from './state.js';
import { TypeOK } from './types.js';

const bQ = { b: 'Ballot', Q: 'Quorum' };
const bs = { b: 'Ballot', s: 'Slot' };

/**
 * The MultiPaxos module as an executable specification. It refines Log and, in each slot, Voting. Only step
 * refinement is checked here, because Voting's operators are checked in Voting's own models.
 */
export const MultiPaxos: Specification<Constants, State, MultiPaxosVocabulary> = specification<
  Constants,
  State,
  MultiPaxosVocabulary
>({
  name: 'MultiPaxos',
  constants: shapes,
  variables: ['maxBal', 'accepted', 'msgs'],
  assumptions: assumeMultiPaxos,
  Init,
  Next,
  actions: {
    Phase1a: { formals: { b: 'Ballot' }, next: (_, state, b: Ballot) => Phase1a(state, b) },
    Phase1b: {
      formals: { a: 'Acceptor', b: 'Ballot' },
      next: (_, state, a: Acceptor, b: Ballot) => Phase1b(state, a, b),
    },
    Phase2a: {
      formals: { ...bs, v: 'Command' },
      next: (k, state, b: Ballot, s: Slot, v: Command) => Phase2a(k, state, b, s, v),
    },
    Phase2b: {
      formals: { a: 'Acceptor', ...bs, v: 'Command' },
      next: (_, state, a: Acceptor, b: Ballot, s: Slot, v: Command) => Phase2b(state, a, b, s, v),
    },
  },
  operators: {
    Promises: {
      formals: bQ,
      each: true,
      value: (_, state, b: Ballot, Q: Quorum) => Promises(state, b, Q),
    },
    Answered: { formals: bQ, value: Answered },
    Reported: {
      formals: { ...bQ, s: 'Slot' },
      each: true,
      value: (k, state, b: Ballot, Q: Quorum, s: Slot) => Reported(k, state, b, Q, s),
    },
    Allows: {
      formals: { ...bQ, s: 'Slot', v: 'Command' },
      value: (k, state, b: Ballot, Q: Quorum, s: Slot, v: Command) => Allows(k, state, b, Q, s, v),
    },
    Named: { formals: bs, value: Named },
    VotesIn: { formals: { s: 'Slot' }, each: true, value: VotesIn },
    Chosen: { formals: { s: 'Slot' }, each: true, value: Chosen },
    Ready: { formals: {}, value: Ready },
    log: { formals: {}, value: log },
    TypeOK: { formals: {}, value: TypeOK },
    Agreement: { formals: {}, value: Agreement },
    NamedSafe: { formals: {}, value: NamedSafe },
    OneCommandPerBallot: { formals: {}, value: OneCommandPerBallot },
    Inv: { formals: {}, value: Inv },
    Voted: {
      formals: { a: 'Acceptor', ...bs, v: 'Command' },
      value: (_, state, a: Acceptor, b: Ballot, s: Slot, v: Command) => Voted(state, a, b, s, v),
    },
    AcceptorInv: { formals: {}, value: AcceptorInv },
    Phase1bInv: { formals: {}, value: Phase1bInv },
    Phase2aInv: { formals: {}, value: Phase2aInv },
    Phase2bInv: { formals: {}, value: Phase2bInv },
    InductiveInv: { formals: {}, value: InductiveInv },
  },
  invariants: { TypeOK, Inv },
  refinements: {
    V: { formals: { s: 'Slot' }, above: withoutProperties(Voting), constants: ofVoting, mapping: V },
    L: {
      above: withoutProperties(Log),
      constants: (k: Constants) => ({ Command: k.Command, MaxLen: LastSlot(k) }),
      mapping: L,
    },
  },
});
