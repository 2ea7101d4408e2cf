/**
 * A replicated log on Multi-Paxos. Start with `openLog`. For a replicated state machine with sessions and snapshots,
 * use `synod/services`.
 *
 * @packageDocumentation
 */

export type { ByteChannel, LogTransport, MemoryNetwork, Transport } from '@synod/runtime';
export { RuntimeError } from '@synod/runtime';
export type { EntriesOptions, LogEntry } from './apply/stream.js';
export { connectLog, type LogClient, type LogClientOptions } from './client/connect.js';
export type {
  Configuration,
  ConfigurationStart,
  MemberChange,
  MemberInfo,
} from './configuration/configuration.js';
export { LogError, type LogErrorCode } from './errors.js';
export { openLog, type ReplicatedLog } from './open-log.js';
export type { LogOptions } from './options.js';
export type { BallotPosition, LogStatus } from './status.js';
export type { Backup } from './storage/backup.js';
export type { InitialRecords } from './storage/open.js';
export type { SnapshotMeta } from './store.js';
export { memoryNetwork } from './transport.js';
