/**
 * Low-level API for validating a trace against a state graph. This subset of `synod/conformance` loads faster than the
 * whole package. In `a as b`, `a` is the descriptive name, and `b` is the released name, kept for compatibility.
 *
 * @packageDocumentation
 */

export { closestMatch as nearest } from './did-you-mean.js';
export { type PackedGraph, packGraph, unpackGraph } from './graph/pack.js';
export { assertConstantsMatch as refuseOtherConstants, headerConstants } from './model/config.js';
export { graphBytes, standardInput } from './model/files.js';
export { openGraph } from './model/open-graph.js';
export { eventCount, observesOperators as asksForOperators } from './trace/events.js';
export { explainTrace } from './trace/explain/explain.js';
export {
  boundHint as nearBound,
  corruptLineReason as damagedBefore,
  outOfBoundsReason as beyondModel,
} from './trace/explain/inconclusive.js';
export { shrinkTrace } from './trace/explain/shrink.js';
export { suggestHidden } from './trace/explain/suggest.js';
export { readExecution } from './trace/read/any-format.js';
export { joinTraces } from './trace/read/join.js';
export { graphSpace } from './trace/space/graph.js';
export { validateTrace } from './trace/validate.js';
