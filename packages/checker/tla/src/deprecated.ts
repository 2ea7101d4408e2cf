// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `formatError`. */
  formatError as describe,
} from './error.js';
