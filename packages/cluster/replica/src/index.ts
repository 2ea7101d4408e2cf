/**
 * Low-level API. One member of the replicated log as a pure state machine. To run a log, use `synod/log`.
 *
 * @packageDocumentation
 */

export { CodecError } from './codec/bytes.js';
export { decodeMessage, decodeRecord, encodeMessage, encodeRecord } from './codec/codec.js';
export type { DrainStatus } from './drain.js';
export { type Batch, type LogMessage, noop, type Outcome, type Vote } from './message.js';
export type { RecoveredState, ReplicaLimits, ReplicaOptions } from './options.js';
export { openReplica, type Replica, type ReplicaStatus, requiresLogVoter } from './replica.js';
export type { LogAction, LogEffect, LogInput, LogRecord, LogStep } from './step.js';
export type { ResolvedTiming } from './timing.js';
export {
  createTraceSummary,
  type ReplicaTraceSummary,
  untracedActions,
  updateTraceSummary,
} from './trace-summary.js';
