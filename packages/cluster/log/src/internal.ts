/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { bytesOf } from './bytes.js';
export type { JoinGuard } from './configuration/join-guard.js';
export type { ApplicationFormat } from './member/format.js';
export { openServiceLog, reclaimSpace } from './open-log.js';
export { retainFile } from './recovery/files.js';
export type { CommandRun, RecoveryNotes } from './recovery/journal.js';
export {
  type Compaction,
  type RecoveryHost,
  RecoveryPoint,
} from './recovery/recovery-point.js';
export type { ApplicationOptions } from './service-options.js';
export { restoringDirectoryName } from './storage/member-disk.js';
export { ApplicationRecords } from './trace/application-records.js';
