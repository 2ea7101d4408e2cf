/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Formats reports. Importing it loads neither the compiler nor the search.
 *
 * @packageDocumentation
 */

export { causalText, orderDependence, suspicionText, untriedPasses } from './text/causal.js';
export {
  cutText,
  divergenceText,
  remediesText,
  ruleText,
  shrunkTitle,
  suggestionText,
  violationsText,
  violationText,
} from './text/divergence.js';
export { shortFileNames } from './text/event-list.js';
export { lastChangeText, readsText } from './text/failure.js';
export {
  divergencePlace,
  filesText,
  firstMismatch,
  headline,
  mismatchLabels,
  orderedPrefixes,
  placeText,
  type ReportPlace,
  specText,
} from './text/headline.js';
export {
  instancesText,
  keyText,
  listedRuns,
  type SingleInstanceReport,
  withInstance,
} from './text/instances.js';
export { laneRows } from './text/lanes.js';
export { escapeInvisible, shorten } from './text/layout.js';
export { mismatchText } from './text/mismatch.js';
export { recordsText } from './text/records.js';
export { traceText } from './text/values.js';
