/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Drives an implementation through behaviours. Importing it loads neither coverage nor zod.
 *
 * @packageDocumentation
 */

export { assertDecided } from './assert-decided.js';
export { endOf, type SpaceBehaviour } from './behaviour/behaviour.js';
export { behaviourOf } from './behaviour/by-labels.js';
export { enabledSteps } from './behaviour/enabled.js';
export { shrinkCandidates } from './behaviour/shrink.js';
export { paramsJson, stateJson } from './behaviour/to-trace.js';
export type { AnyAdapter, AnyState, UntypedAdapter } from './drive/adapter.js';
export type { BehaviourChoice } from './drive/checklist.js';
export { type DriveResult, Driver, driveAll } from './drive/driver.js';
export { formatDriveFailure } from './drive/failure.js';
export { openInTime } from './drive/time-limit.js';
export { coveragePolicy, drivePolicy, listExcludedSteps } from './graph-policy.js';
export { printOnce, printUnchecked } from './print-once.js';
