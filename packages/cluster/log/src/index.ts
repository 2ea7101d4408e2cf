/**
 * A replicated log on Multi-Paxos. Start with `openLog`. For a replicated state machine with sessions and snapshots,
 * use `synod/services`.
 *
 * @packageDocumentation
 */

export type { MemoryNetwork, TlsFiles } from '@synod/runtime';
export type { EntriesOptions, LogEntry } from './apply/stream.js';
export { connectLog, type LogClient, type LogClientOptions } from './client/connect.js';
export { applicationRequestTag } from './client/wire.js';
export type {
  Configuration,
  ConfigurationStart,
  MemberChange,
  MemberInfo,
} from './configuration/configuration.js';
export { LogError, type LogErrorCode } from './errors.js';
export { type MemoryLogDisk, memoryLogDisk } from './memory-store.js';
export { openLog, type ReplicatedLog } from './open-log.js';
export type { LogOptions, RotatingTraceOptions } from './options.js';
export { type Chunks, type ThrottleOptions, throttleChunks } from './snapshots/chunks.js';
export type { BallotPosition, LogMetrics, LogStatus } from './status.js';
export { type Backup, type BackupHeader, createBackup, openBackup, streamBackup } from './storage/backup.js';
export {
  type BootstrapOptions,
  bootstrapLog,
  type ForcedRecovery,
  forceNewCluster,
  recoveryIndexGap,
} from './storage/bootstrap.js';
export { inspectLog, inspectLogs, type StoredLog, type StoredLogs } from './storage/inspect.js';
export { logDirectoryOf } from './storage/member-disk.js';
export {
  type InitialRecords,
  type LogStorage,
  type LogStorageOptions,
  openLogStorage,
} from './storage/open.js';
export type { LogStore, SnapshotMeta, SnapshotWriter, StoredSnapshot } from './store.js';
export { memoryNetwork } from './transport.js';
