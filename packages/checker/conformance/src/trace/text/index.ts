/**
 * Low-level API. Formats validation reports as text.
 *
 * @packageDocumentation
 */

import { thousands } from '@synod/tla';

export {
  differenceText,
  differenceTitle,
  type ExplainedDivergence,
  type SideNames,
} from '../../check/explain/format.js';
export {
  cutText,
  divergenceText,
  // Why each candidate event fails to extend a matching prefix, starting with the first unmatched event.
  orderedMismatches as firstFirst,
  remediesText,
  shrunkTitle,
  suggestionText,
} from './divergence.js';
export {
  contradictsInit,
  divergencePlace,
  eventText,
  filesText,
  firstMismatch,
  headline,
  mismatchLabels,
  /** @deprecated Renamed to `mismatchLabels`. */
  mismatchLabels as kinds,
  // The longest matching prefixes, starting with the one that precedes the first unmatched event.
  orderedPrefixes as chiefFirst,
  placeText,
  type ReportPlace,
  specText,
} from './headline.js';
export { type LaneRow, laneRows, lanesText } from './lanes.js';
export {
  escapeInvisible,
  /** @deprecated Renamed to `escapeInvisible`. */
  escapeInvisible as visible,
  shorten,
} from './layout.js';
export { mismatchText } from './mismatch.js';
export {
  type Colours,
  changesText,
  conjunctText,
  noColours,
  readState,
  // Formats all variables of a state in a report, as TLC does.
  reportedStateText as wholeState,
  setDifference,
  stateDifferences,
  stateText,
  traceText,
} from './values.js';

/**
 * Formats a number with thousands separators: 1,234,567.
 *
 * @deprecated Use `thousands` from `@synod/tla`.
 */
export const number: (value: number) => string = thousands;
