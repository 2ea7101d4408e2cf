// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `applicationRequestTag`. */
  applicationRequestTag as programRequest,
} from './client/wire.js';
export {
  /** @deprecated Use `throttleChunks`. */
  throttleChunks as paced,
} from './snapshots/chunks.js';
export {
  /** @deprecated Use `BallotPosition`. */
  type BallotPosition as LogStanding,
} from './status.js';
export {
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
  /** @deprecated Use `inspectLogs`. */
  inspectLogs as readLogsIn,
  /** @deprecated Use `StoredLog`. */
  type StoredLog as LogIn,
} from './storage/inspect.js';
export {
  /** @deprecated Use `logDirectoryOf`. */
  logDirectoryOf as folderOf,
} from './storage/member-disk.js';
