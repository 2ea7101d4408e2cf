/**
 * Internal API. Checks that the comments in the transcriptions quote the TLA+ specifications verbatim.
 *
 * @packageDocumentation
 */

export type { Problem } from './check-counterpart.js';
export { type Comparison, compareText, type Entry, type Reference } from './compare-text.js';
