/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export * from './allowances.js';
export * from './check.js';
export * from './checklist.js';
export * from './doubts.js';
export * from './evidence.js';
export * from './remarks.js';
export * from './text.js';
export * from './warnings.js';
