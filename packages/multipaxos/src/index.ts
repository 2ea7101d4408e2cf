/**
 * Low-level API. The specifications of the replicated log in TypeScript, and a validator for long runs.
 *
 * @packageDocumentation
 */

export { Log, LogByOne } from './Log/index.js';
export type { Constants as LogModuleConstants, LogVocabulary, State as LogState } from './Log/state.js';
export { MultiPaxos } from './MultiPaxos/index.js';
export type {
  Constants as MultiPaxosConstants,
  Message as MultiPaxosMessage,
  Message1a as MultiPaxosMessage1a,
  Message1b as MultiPaxosMessage1b,
  Message2a as MultiPaxosMessage2a,
  Message2b as MultiPaxosMessage2b,
  MultiPaxosVocabulary,
  None,
  Slot,
  State as MultiPaxosState,
  Vote as MultiPaxosVote,
} from './MultiPaxos/state.js';
export { MultiPaxosLeader } from './MultiPaxosLeader/index.js';
export type { Constants as MultiPaxosLeaderConstants } from './MultiPaxosLeader/state.js';
export { ReplicatedLog } from './ReplicatedLog/index.js';
export type {
  Constants as ReplicatedLogConstants,
  Message as ReplicatedLogMessage,
  Message1b as ReplicatedLogMessage1b,
  MessageSnapshot,
  ReplicatedLogVocabulary,
  State as ReplicatedLogState,
} from './ReplicatedLog/state.js';
export {
  type BoundaryViolation,
  findBoundaryViolation,
  type LogEnd,
  type LogStart,
} from './window/configuration-boundary.js';
export type {
  FalseGuard,
  LogConstants,
  LogEvent,
  Problem,
  Proposal,
  SlotVote,
  WindowLimits,
} from './window/event.js';
export { formals } from './window/event.js';
export { newWindow, type Window } from './window/validator.js';
