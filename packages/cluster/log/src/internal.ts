/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export type { TlsFiles } from '@synod/runtime';
export { bytesOf } from './bytes.js';
export { applicationRequestTag } from './client/wire.js';
export type { JoinGuard } from './configuration/join-guard.js';
export type { ApplicationFormat } from './member/format.js';
export { type MemoryLogDisk, memoryLogDisk } from './memory-store.js';
export { openServiceLog, reclaimSpace } from './open-log.js';
export { retainFile } from './recovery/files.js';
export type { RecoveryNotes } from './recovery/journal.js';
export { RecoveryPoint } from './recovery/recovery-point.js';
export type { ApplicationOptions } from './service-options.js';
export { throttleChunks } from './snapshots/chunks.js';
export type { LogMetrics } from './status.js';
export { createBackup, openBackup, streamBackup } from './storage/backup.js';
export {
  type BootstrapOptions,
  bootstrapLog,
  type ForcedRecovery,
  forceNewCluster,
} from './storage/bootstrap.js';
export { inspectLogs, type StoredLog } from './storage/inspect.js';
export { logDirectoryOf, restoringDirectoryName } from './storage/member-disk.js';
export { type LogStorage, openLogStorage } from './storage/open.js';
export { recoveryGap } from './storage/recovery-gap.js';
export type { SnapshotWriter } from './store.js';
export { ApplicationRecords } from './trace/application-records.js';
