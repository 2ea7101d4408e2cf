import { thousands } from '@synod/tla';

export {
  differenceText,
  differenceTitle,
  type ExplainedDivergence,
  type SideNames,
} from './difference-text.js';
export {
  cutText,
  divergenceText,
  firstFirst,
  remediesText,
  shrunkTitle,
  suggestionText,
} from './divergence-text.js';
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
export { type LaneRow, laneRows, lanesText } from './lanes-text.js';
export { mismatchText } from './mismatch-text.js';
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
} from './shown-values.js';
export { shorten, visible } from './wrap-text.js';

/**
 * Writes 1,234,567.
 *
 * @deprecated Use `thousands` of `@synod/tla`.
 */
export const number: (value: number) => string = thousands;
