/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { matchesSourceHash } from './export/line-endings.js';
export { bundledFile } from './find-modules.js';
export { type Input, openInput, readInputText, standardInput, streamInput } from './input.js';
export { readArchive } from './zip.js';
