/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { bytesOf } from './bytes.js';
export { restoringDirectoryName } from './storage/member-disk.js';
export { ApplicationRecords, withApplicationRecords } from './trace/application-records.js';
