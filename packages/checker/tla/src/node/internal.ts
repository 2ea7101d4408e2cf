/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { matchesSourceHash } from './export/line-endings.js';
export { readArchive } from './zip.js';
