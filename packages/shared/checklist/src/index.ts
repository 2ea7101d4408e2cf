/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export * from './check.js';
export * from './checklist.js';
export * from './deny.js';
export * from './evidence.js';
export { type FileSpan, findSeparateFiles } from './separate-files.js';
export * from './text.js';
export * from './waivers.js';
