/**
 * Low-level API. Formats validation reports as text.
 *
 * @packageDocumentation
 */

import { thousands } from '@synod/tla';

export { type Colours, changesText, conjunctText, noColours, stateText } from '@synod/state-space/internal';
export {
  differenceText,
  differenceTitle,
  type ExplainedDivergence,
  type SideNames,
} from '@synod/tlc-comparison/text/internal';
export {
  contradictsInit,
  cutText,
  divergencePlace,
  divergenceText,
  escapeInvisible,
  /** @deprecated Renamed to `escapeInvisible`. */
  escapeInvisible as visible,
  eventText,
  filesText,
  firstMismatch,
  headline,
  type LaneRow,
  laneRows,
  lanesText,
  mismatchLabels,
  /** @deprecated Renamed to `mismatchLabels`. */
  mismatchLabels as kinds,
  mismatchText,
  // Why each candidate event fails to extend a matching prefix, starting with the first unmatched event.
  orderedMismatches as firstFirst,
  // The longest matching prefixes, starting with the one that precedes the first unmatched event.
  orderedPrefixes as chiefFirst,
  placeText,
  type ReportPlace,
  readState,
  remediesText,
  // Formats all variables of a state in a report, as TLC does.
  reportedStateText as wholeState,
  setDifference,
  shorten,
  shrunkTitle,
  specText,
  stateDifferences,
  suggestionText,
  traceText,
} from '@synod/trace-validation/internal';

/**
 * Formats a number with thousands separators: 1,234,567.
 *
 * @deprecated Use `thousands` from `@synod/tla`.
 */
export const number: (value: number) => string = thousands;
