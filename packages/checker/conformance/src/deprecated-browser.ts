// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `CheckedTrace`. */
  type CheckedTrace as JudgedTrace,
  /** @deprecated Renamed to `checkTrace`. */
  checkTrace as judgeTrace,
  /** @deprecated Renamed to `EventPayload`. */
  type EventPayload as Said,
  /** @deprecated Renamed to `ModelValidation`. */
  type ModelValidation as Judgement,
  /** @deprecated Renamed to `SkippedLines`. */
  type SkippedLines as LeftOut,
} from '@synod/trace-validation/internal';
