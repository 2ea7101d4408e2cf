/**
 * Low-level API. Checks that the code's comments quote the specifications.
 *
 * @packageDocumentation
 */

export type { Problem } from './check-counterpart.js';
export { type Comparison, compareText, type Entry, type Reference } from './compare-text.js';
export { type Exception, exceptions } from './exceptions.js';
export { counts, markdownPage, summary } from './references-page.js';
