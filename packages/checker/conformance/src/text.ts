/**
 * Low-level API. Formats validation reports as text.
 *
 * @packageDocumentation
 */

export {
  type Colours,
  changesText,
  conjunctText,
  noColours,
  stateText,
} from '@synod/state-space/text/internal';
export {
  differenceText,
  differenceTitle,
  type ExplainedDivergence,
  type SideNames,
} from '@synod/tlc-comparison/text/internal';
export {
  causalText,
  contradictsInit,
  cutText,
  divergencePlace,
  divergenceText,
  escapeInvisible,
  eventText,
  filesText,
  firstMismatch,
  headline,
  instancesText,
  keyText,
  type LaneRow,
  laneRows,
  lanesText,
  lastChangeText,
  listedRuns,
  mismatchLabels,
  mismatchText,
  orderedMismatches,
  orderedPrefixes,
  placeText,
  type ReportPlace,
  readState,
  recordsText,
  remediesText,
  reportedStateText,
  type SingleInstanceReport,
  setDifference,
  shorten,
  shortFileNames,
  shrunkTitle,
  specText,
  stateDifferences,
  suggestionText,
  traceText,
  violationsText,
  violationText,
  withInstance,
} from '@synod/trace-validation/text/internal';
// Lets a user's declaration files name the types in results through `synod/conformance`. It loads no code.
export type {} from './index.js';
