import { type Specification, scalar, specification, withoutProperties } from '@synod/spec';
import { type Acceptor, type Ballot, type Quorum, Voting } from '@synod/voting';
import { Log, LogByOne } from '../Log/index.js';
import {
  Agreement,
  Answered,
  Chosen,
  type Command,
  L,
  LastSlot,
  log,
  MultiPaxos,
  Named,
  NamedSafe,
  OneCommandPerBallot,
  ofVoting,
  type Slot,
  shapes,
  V,
  VotesIn,
} from '../MultiPaxos/index.js';
import { Init, Next, Phase1a, Phase1b, Phase2a, Phase2b } from './actions.js';
import { assumeReplicatedLog } from './constants.js';
import { Execute, Install, Snapshot } from './execution.js';
import { ExecutedChosen, ForgottenChosen, ForgottenExecuted, Inv, VotesKept } from './invariants.js';
import { Allows, Forgotten, Gap } from './leader.js';
import { E, executed, M, remembered, restored } from './mappings.js';
import type { Constants, ReplicatedLogVocabulary, State } from './state.js';
import { TypeOK } from './types.js';

const as = { a: 'Acceptor', s: 'Slot' };
const bs = { b: 'Ballot', s: 'Slot' };
const bQs = { b: 'Ballot', Q: 'Quorum', s: 'Slot' };
const logConstants = (k: Constants): object => ({ Command: k.Command, MaxLen: LastSlot(k) });

/**
 * The ReplicatedLog module as an executable specification. It refines Voting in each slot, Log (through both the chosen
 * log and the executed log), and MultiPaxos.
 */
export const ReplicatedLog: Specification<Constants, State, ReplicatedLogVocabulary> = specification<
  Constants,
  State,
  ReplicatedLogVocabulary
>({
  name: 'ReplicatedLog',
  constants: { ...shapes, Noop: scalar },
  variables: ['maxBal', 'accepted', 'done', 'base', 'msgs'],
  assumptions: assumeReplicatedLog,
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
    Execute: {
      formals: { ...as, v: 'Command' },
      next: (k, state, a: Acceptor, s: Slot, v: Command) => Execute(k, state, a, s, v),
    },
    Snapshot: { formals: as, next: (k, state, a: Acceptor, s: Slot) => Snapshot(k, state, a, s) },
    Install: { formals: as, next: (k, state, a: Acceptor, s: Slot) => Install(k, state, a, s) },
  },
  operators: {
    Answered: {
      formals: { b: 'Ballot', Q: 'Quorum' },
      value: Answered,
    },
    Forgotten: {
      formals: bQs,
      value: Forgotten,
    },
    Gap: { formals: bQs, value: Gap },
    Allows: {
      formals: { ...bQs, v: 'Command' },
      value: (k, state, b: Ballot, Q: Quorum, s: Slot, v: Command) => Allows(k, state, b, Q, s, v),
    },
    Named: { formals: bs, value: Named },
    VotesIn: { formals: { s: 'Slot' }, each: true, value: VotesIn },
    Chosen: { formals: { s: 'Slot' }, each: true, value: Chosen },
    log: { formals: {}, value: log },
    executed: { formals: {}, value: executed },
    remembered: { formals: {}, value: remembered },
    restored: { formals: {}, value: restored },
    TypeOK: { formals: {}, value: TypeOK },
    Agreement: { formals: {}, value: Agreement },
    OneCommandPerBallot: { formals: {}, value: OneCommandPerBallot },
    NamedSafe: { formals: {}, value: NamedSafe },
    ExecutedChosen: { formals: {}, value: ExecutedChosen },
    ForgottenChosen: { formals: {}, value: ForgottenChosen },
    ForgottenExecuted: { formals: {}, value: ForgottenExecuted },
    VotesKept: { formals: {}, value: VotesKept },
    Inv: { formals: {}, value: Inv },
  },
  invariants: { TypeOK, Inv },
  refinements: {
    V: { formals: { s: 'Slot' }, above: withoutProperties(Voting), constants: ofVoting, mapping: V },
    L: { above: withoutProperties(Log), constants: logConstants, mapping: L },
    E: { above: withoutProperties(LogByOne), constants: logConstants, mapping: E },
    M: { above: withoutProperties(MultiPaxos), constants: (k: Constants) => k, mapping: M },
  },
});
