// The TypeScript transcription of MultiPaxos.tla. Operators have the same names as in that module. The comparison of formulas loads it by its path.

export type { Command } from '../Log/index.js';
export { Init, Next, Phase1a, Phase1b, Phase2a, Phase2b, Send } from './actions.js';
// `assumeSlots` checks the assumptions, `ofVoting` maps the constants to Voting's, and `shapes` gives their types.
export { assumeSlots, NoneAssumption, ofVoting, SlotAssumption, shapes } from './constants.js';
export {
  AcceptorInv,
  InductiveInv,
  IsVote,
  Phase1bInv,
  Phase2aInv,
  Phase2bInv,
} from './inductive-invariant.js';
export { Agreement, Inv, NamedSafe, OneCommandPerBallot } from './invariants.js';
export { Allows, Answered, Named, Promises, Reported } from './leader.js';
export { Chosen, L, LastSlot, log, Ready, V, VotesIn } from './slots.js';
export { MultiPaxos } from './specification.js';
export type {
  Constants,
  Message,
  Message1a,
  Message1b,
  Message2a,
  Message2b,
  MultiPaxosVocabulary,
  None,
  Predicate,
  Sent,
  Slot,
  State,
  Vote,
  Voted,
} from './state.js';
export { isMessage, isVote, NoVote, TypeOK } from './types.js';
