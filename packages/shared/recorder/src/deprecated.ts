// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `ResumedTrace`. */
  type ResumedTrace as Resumed,
} from './resume-trace.js';
