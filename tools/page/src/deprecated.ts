// Exports of earlier releases, kept for compatibility.

export type {
  /** @deprecated Renamed to `TraceStep`. */
  TraceStep as LogStep,
  /** @deprecated Renamed to `ValidatedTrace`. */
  ValidatedTrace as JudgedLog,
} from './types.js';
