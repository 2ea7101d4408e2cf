/**
 * Internal API: for Synod's own packages. It can change in any release.
 * The readers of mappings and of other checkers' traces, which most commands do not load.
 *
 * @packageDocumentation
 */

export { type Mapping, readMapping } from './mapping/compile.js';
export type { Continuation } from './mapping/continuation.js';
export type { Absent } from './mapping/convert.js';
export type { LineFormat } from './mapping/formats.js';
export type { TimeOrder } from './mapping/order-by.js';
export type { FieldPath } from './mapping/path.js';
export type { LogLayout } from './mapping/records.js';
export type { Regex } from './mapping/regex.js';
export type { Condition, Rule } from './mapping/rule.js';
export type { Template, TemplateContext } from './mapping/template.js';
export type { Reading, Unreadable } from './mapping/unreadable.js';
export { readExecutionSync } from './read/any-format-sync.js';
export { TraceParser } from './read/parser.js';
