/**
 * Low-level API. The specifications of the replicated log in TypeScript, and a validator for long runs.
 *
 * @packageDocumentation
 */

export { Log, LogByOne } from './Log/index.js';
export { MultiPaxos } from './MultiPaxos/index.js';
export { MultiPaxosLeader } from './MultiPaxosLeader/index.js';
export { ReplicatedLog } from './ReplicatedLog/index.js';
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
