/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { ApplicationRecords, withApplicationRecords } from './trace/application-records.js';
