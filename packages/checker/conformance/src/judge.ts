/**
 * Low-level API. The minimal exports for validating traces against a graph, which load faster. All of them are also in
 * `synod/conformance`.
 *
 * @packageDocumentation
 */

export { type PackedGraph, packGraph, unpackGraph } from './graph/pack.js';
export { headerConstants, refuseOtherConstants } from './model/config.js';
export { graphBytes, standardInput } from './model/files.js';
export { openGraph } from './model/open-graph.js';
export { nearest } from './spelling.js';
export { asksForOperators, eventCount } from './trace/events.js';
export { explainTrace } from './trace/explain/explain.js';
export { beyondModel, damagedBefore, nearBound } from './trace/explain/inconclusive.js';
export { shrinkTrace } from './trace/explain/shrink.js';
export { suggestHidden } from './trace/explain/suggest.js';
export { readExecution } from './trace/read/any-format.js';
export { joinTraces } from './trace/read/join.js';
export { graphSpace } from './trace/space/graph.js';
export { validateTrace } from './trace/validate.js';
