import type { JoinGuard } from './configuration/join-guard.js';
import type { ApplicationFormat } from './member/format.js';
import type { LogOptions } from './options.js';
import type { RecoveryPoint } from './recovery/recovery-point.js';
import type { ApplicationRecords } from './trace/application-records.js';

/** What `replicate` tells the log about its state machine. `openLog` rejects these options. */
export interface ApplicationOptions {
  readonly format?: ApplicationFormat | undefined;
  /** The caller must `load` it, and then clear `isPaused`. */
  readonly recoveryPoint?: RecoveryPoint | undefined;
  readonly joinGuard?: JoinGuard | undefined;
  /** Added to the `rotatingTrace`. */
  readonly applicationRecords?: ApplicationRecords | undefined;
}

export type ServiceLogOptions = LogOptions & ApplicationOptions;
