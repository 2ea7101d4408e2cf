/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { batchId } from './message.js';
export { defaultReplicaLimits, type ReplicaLimits } from './options.js';
export { resolveTiming, type TimingOptions } from './timing.js';
export { actionsOf } from './trace-summary.js';
