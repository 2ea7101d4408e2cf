// Exports of earlier releases, kept for compatibility.

export type {
  /** @deprecated Renamed to `TraceStep`. */
  TraceStep as LogStep,
  /** @deprecated Renamed to `ValidatedTrace`. */
  ValidatedTrace as JudgedLog,
} from './types.js';
export {
  /** @deprecated Renamed to `toValidatedTrace`. */
  toValidatedTrace as judgedLog,
} from './worker/validate-trace.js';
