/**
 * Internal API: for Synod's own packages. It can change in any release.
 * The patterns, graphs and helpers that a search needs. Importing them does not load the compiler.
 *
 * @packageDocumentation
 */

export { closestMatch, didYouMean } from '@synod/tla/internal';
export { type Deadline, DeadlineError, deadlineAt, limitError } from './deadline.js';
export { type PackedGraph, packGraph, unpackGraph } from './graph/pack.js';
export { isArray } from './is-array.js';
export { lookAhead, lookaheadLength } from './look-ahead.js';
export { memoize, once } from './memoize.js';
export { assertConstantsMatch, constraintNames, headerConstants } from './model/config.js';
export { oneOf } from './one-of.js';
export { ArrayStarts, hasArrays, isArraySample } from './space/array-starts.js';
export { graphSpace, matchingLabelMask } from './space/graph.js';
export { countAmbiguous, interpretations } from './space/interpretations.js';
export { Obligations } from './space/obligations.js';
export {
  type ArrayPlace,
  arrayStart,
  countArrays,
  countEmptyObjects,
  countIntegerKeyed,
  type Difference,
  differences,
  entriesOf,
  exactPattern,
  integerKey,
  isEmptyObject,
  matches,
  type OmittedPart,
  omittedParts,
  type Pattern,
  type PatternEntry,
  traceKey,
  typedPattern,
  withIntegerKeys,
  withoutType,
  zeroBased,
} from './space/pattern.js';
export {
  isRenewable,
  isStressTest,
  type Renewal,
  renewalOf,
  type SavedState,
  type Scan,
  withRenewal,
} from './space/renewal.js';
export { setVariableMatcher, type VariableMatcher, variableMatcherOf } from './space/variable-matcher.js';
