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
  firstFirst,
  remediesText,
  shrunkTitle,
  suggestionText,
} from './divergence.js';
export {
  chiefFirst,
  contradictsInit,
  divergencePlace,
  eventText,
  filesText,
  firstMismatch,
  headline,
  kinds,
  placeText,
  type ReportPlace,
  specText,
} from './headline.js';
export { type LaneRow, laneRows, lanesText } from './lanes.js';
export { shorten, visible } from './layout.js';
export { mismatchText } from './mismatch.js';
export {
  type Colours,
  changesText,
  conjunctText,
  noColours,
  readState,
  setDifference,
  stateDifferences,
  stateText,
  traceText,
  wholeState,
} from './values.js';

/**
 * Writes 1,234,567.
 *
 * @deprecated Use `thousands` of `@synod/tla`.
 */
export const number: (value: number) => string = thousands;
