/**
 * Low-level API. Checks that the comments in the TypeScript ports quote the TLA+ specifications verbatim.
 *
 * @packageDocumentation
 */

export type { Problem } from './check-counterpart.js';
export { type Comparison, compareText, type Entry, type Reference } from './compare-text.js';
export { type Exception, exceptions } from './exceptions.js';
export { counts, markdownPage, summary } from './references-page.js';
