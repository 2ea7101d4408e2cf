/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { changesText, conjunctText, stateText } from '@synod/state-space/text/internal';
export type { ExplainedDivergence, SideNames } from '@synod/tlc-comparison/text/internal';
export {
  causalText,
  cutText,
  divergencePlace,
  escapeInvisible,
  filesText,
  firstMismatch,
  headline,
  instancesText,
  keyText,
  laneRows,
  lastChangeText,
  listedRuns,
  mismatchLabels,
  mismatchText,
  orderedPrefixes,
  placeText,
  type ReportPlace,
  recordsText,
  remediesText,
  type SingleInstanceReport,
  shorten,
  shortFileNames,
  shrunkTitle,
  specText,
  suggestionText,
  traceText,
  violationsText,
  violationText,
  withInstance,
} from '@synod/trace-validation/text/internal';
