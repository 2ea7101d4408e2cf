/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { bytesOf } from './bytes.js';
export { type JoinGuard, joinGuard } from './configuration/join-guard.js';
export { type ApplicationFormat, formatOption } from './member/format.js';
export { reclaimSpace } from './open-log.js';
export { retainFile } from './recovery/files.js';
export type { CommandRun, RecoveryNotes } from './recovery/journal.js';
export {
  type Compaction,
  type RecoveryHost,
  RecoveryPoint,
  recoveryPointOption,
} from './recovery/recovery-point.js';
export { restoringDirectoryName } from './storage/member-disk.js';
export { ApplicationRecords, withApplicationRecords } from './trace/application-records.js';
