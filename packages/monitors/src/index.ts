/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { singlePrefixDivergence } from './divergence.js';
export { checkRaftRun, raftActions } from './observed/in-memory.js';
export { validateObserved } from './observed/validate.js';
export { configurationNumber } from './replicated-log/configuration.js';
export { validateLog, validateLogs } from './replicated-log/validate.js';
export { segmentName } from './store/format.js';
export { validateSegments } from './store/validate.js';
