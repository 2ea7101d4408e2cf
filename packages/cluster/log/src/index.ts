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
  MemberChange,
  /** A member's address and the identity of its data directory. */
  MemberInfo as MemberPlace,
} from './configuration/configuration.js';
export * from './deprecated.js';
export { LogError, type LogErrorCode } from './errors.js';
export { type MemoryLogDisk, memoryLogDisk } from './memory-store.js';
export { openLog, type ReplicatedLog } from './open-log.js';
export type { LogOptions, RotatingTraceOptions } from './options.js';
export {
  type Chunks,
  /** The options of `throttleChunks`. */
  type ThrottleOptions as PacedOptions,
  throttleChunks,
} from './snapshots/chunks.js';
export type { BallotPosition, LogMetrics, LogStatus } from './status.js';
export {
  type Backup,
  /** The header of a backup. */
  type BackupHeader as BackupHead,
  createBackup,
  openBackup,
  streamBackup,
} from './storage/backup.js';
export {
  /** The options of `bootstrapLog`. */
  type BootstrapOptions as FoundOptions,
  bootstrapLog,
  type ForcedRecovery,
  forceNewCluster,
  recoveryIndexGap,
} from './storage/bootstrap.js';
export {
  /** Inspects the stored log of one configuration. */
  inspectLog as readLogIn,
  inspectLogs,
  type StoredLog,
  /** The result of `inspectLogs`. */
  type StoredLogs as LogsIn,
} from './storage/inspect.js';
export { logDirectoryOf } from './storage/member-disk.js';
export { type LogStorage, type LogStorageOptions, openLogStorage } from './storage/open.js';
export type {
  LogStore,
  /** A snapshot's position in the log: its last slot and command index. */
  SnapshotMeta as SnapshotPlace,
  SnapshotWriter,
  StoredSnapshot,
} from './store.js';
export { memoryNetwork } from './transport.js';
