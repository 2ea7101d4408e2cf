// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `checkLinearizability`. */
  checkLinearizability as judge,
} from './check.js';
