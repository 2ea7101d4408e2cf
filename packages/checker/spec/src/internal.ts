/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { randomNumbers } from './random.js';
export { countComponents, createSccFinder } from './scc.js';
export { labelKey } from './specification.js';
export { watchingSteps } from './steps.js';
export { ensureCapacity, IntList, TupleTable } from './tuple-table.js';
