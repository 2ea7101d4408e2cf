// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `applicationRequestTag`. */
  applicationRequestTag as programRequest,
} from './client/wire.js';
export {
  /** @deprecated Renamed to `MemberInfo`. */
  type MemberInfo as MemberPlace,
} from './configuration/configuration.js';
export {
  /** @deprecated Renamed to `ThrottleOptions`. */
  type ThrottleOptions as PacedOptions,
  /** @deprecated Use `throttleChunks`. */
  throttleChunks as paced,
} from './snapshots/chunks.js';
export {
  /** @deprecated Use `BallotPosition`. */
  type BallotPosition as LogStanding,
} from './status.js';
export {
  /** @deprecated Renamed to `BackupHeader`. */
  type BackupHeader as BackupHead,
} from './storage/backup.js';
export {
  /** @deprecated Renamed to `BootstrapOptions`. */
  type BootstrapOptions as FoundOptions,
  /** @deprecated Use `bootstrapLog`. */
  bootstrapLog as foundLog,
  /** @deprecated Use `ForcedRecovery`. */
  type ForcedRecovery as Survivor,
  /** @deprecated Use `forceNewCluster`. */
  forceNewCluster as forceLog,
  /** @deprecated Use `recoveryIndexGap`. */
  recoveryIndexGap as skippedNumbers,
} from './storage/bootstrap.js';
export {
  /** @deprecated Renamed to `inspectLog`. */
  inspectLog as readLogIn,
  /** @deprecated Use `inspectLogs`. */
  inspectLogs as readLogsIn,
  /** @deprecated Use `StoredLog`. */
  type StoredLog as LogIn,
  /** @deprecated Renamed to `StoredLogs`. */
  type StoredLogs as LogsIn,
} from './storage/inspect.js';
export {
  /** @deprecated Use `logDirectoryOf`. */
  logDirectoryOf as folderOf,
} from './storage/member-disk.js';
export {
  /** @deprecated Renamed to `SnapshotMeta`. */
  type SnapshotMeta as SnapshotPlace,
} from './store.js';
