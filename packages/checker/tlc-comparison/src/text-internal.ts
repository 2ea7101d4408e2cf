/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Formats the differences that a comparison finds. It also runs in browsers.
 *
 * @packageDocumentation
 */

export { type ExplainedDivergence, formatDifference, type SideNames } from './explain/format.js';
