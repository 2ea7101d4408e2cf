/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export * from './check.js';
export { contentKey, type KeyRules } from './content-key.js';
export { className, hasHiddenState, hidesState, isPlainObject, rejectEmptyJson } from './objects.js';
