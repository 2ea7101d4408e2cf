/**
 * Low-level API. Only the exports that validating a trace against a graph needs, for faster startup. They are also
 * available from `synod/conformance`.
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
