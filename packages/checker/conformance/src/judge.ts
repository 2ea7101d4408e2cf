/**
 * Low-level API for validating a trace against a state graph. This subset of `synod/conformance` loads faster than the
 * whole package.
 *
 * @packageDocumentation
 */

export {
  assertConstantsMatch,
  closestMatch,
  graphSpace,
  headerConstants,
  type PackedGraph,
  packGraph,
  unpackGraph,
} from '@synod/state-space/core/internal';
export { graphBytes, openGraph, standardInput } from '@synod/state-space/files/internal';
export {
  boundHint,
  corruptLineReason,
  eventCount,
  explainTrace,
  joinTraces,
  observesOperators,
  outOfBoundsReason,
  readExecution,
  shrinkTrace,
  suggestHidden,
  validateTrace,
} from '@synod/trace-validation/core/internal';
// Lets a user's declaration files name the types in results through `synod/conformance`. It loads no code.
export type {} from './index.js';
