// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `thousands` from `@synod/tla`. */
  thousands as number,
} from '@synod/tla';
export {
  /** @deprecated Renamed to `escapeInvisible`. */
  escapeInvisible as visible,
  /** @deprecated Renamed to `mismatchLabels`. */
  mismatchLabels as kinds,
  /** @deprecated Renamed to `orderedMismatches`. */
  orderedMismatches as firstFirst,
  /** @deprecated Renamed to `orderedPrefixes`. */
  orderedPrefixes as chiefFirst,
  /** @deprecated Renamed to `reportedStateText`. */
  reportedStateText as wholeState,
} from '@synod/trace-validation/text/internal';
