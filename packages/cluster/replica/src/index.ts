export { decodeMessage, decodeRecord, encodeMessage, encodeRecord } from './codec/log-codec.js';
export { CodecError } from './codec/record-bytes.js';
export { type Batch, batchName, type LogMessage, noop, type Outcome, type Vote } from './message.js';
export { asksToTakePartInLog, openReplica, type Replica, type ReplicaStatus } from './replica.js';
export * from './replica-options.js';
export type { LogAction, LogEffect, LogInput, LogRecord, LogStep } from './step.js';
export { actionsOf, followLogTrail, type LogTrail, newLogTrail, swallowedActions } from './trail.js';
