// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `formatError`. */
  formatError as describe,
} from './error.js';
export type {
  /** @deprecated Renamed to `ValueInterner`. */
  ValueInterner as Understand,
} from './tlc-output/printed-column.js';
