/**
 * Internal API: for Synod's own packages. It can change in any release.
 * The readers of mappings and of other checkers' traces, which most commands do not load.
 *
 * @packageDocumentation
 */

export { type Mapping, readMapping } from './mapping/compile.js';
export { readExecutionSync } from './read/any-format-sync.js';
export { traceSchema } from './read/json-schema.js';
export { TraceParser } from './read/parser.js';
