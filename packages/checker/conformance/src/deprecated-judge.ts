// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `assertConstantsMatch`. */
  assertConstantsMatch as refuseOtherConstants,
  /** @deprecated Renamed to `closestMatch`. */
  closestMatch as nearest,
} from '@synod/state-space/core/internal';
export {
  /** @deprecated Renamed to `boundHint`. */
  boundHint as nearBound,
  /** @deprecated Renamed to `corruptLineReason`. */
  corruptLineReason as damagedBefore,
  /** @deprecated Renamed to `observesOperators`. */
  observesOperators as asksForOperators,
  /** @deprecated Renamed to `outOfBoundsReason`. */
  outOfBoundsReason as beyondModel,
} from '@synod/trace-validation/core/internal';
