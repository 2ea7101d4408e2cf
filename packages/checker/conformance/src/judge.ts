/**
 * Low-level API for validating a trace against a state graph. This subset of `synod/conformance` loads faster than the
 * whole package. In `a as b`, `a` is the descriptive name, and `b` is the released name, kept for compatibility.
 *
 * @packageDocumentation
 */

export {
  assertConstantsMatch as refuseOtherConstants,
  closestMatch as nearest,
  graphSpace,
  headerConstants,
  type PackedGraph,
  packGraph,
  unpackGraph,
} from '@synod/state-space/internal';
export { graphBytes, openGraph, standardInput } from '@synod/state-space/node/internal';
export {
  boundHint as nearBound,
  corruptLineReason as damagedBefore,
  eventCount,
  explainTrace,
  joinTraces,
  observesOperators as asksForOperators,
  outOfBoundsReason as beyondModel,
  readExecution,
  shrinkTrace,
  suggestHidden,
  validateTrace,
} from '@synod/trace-validation/internal';
