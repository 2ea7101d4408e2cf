/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { provePolicy, theoremCheck } from './checklist.js';
export { proveModule, verdictOf } from './module.js';
export { type ProvedQuery, standaloneScript } from './smt/script.js';
