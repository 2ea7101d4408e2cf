// The minimal exports for validating traces against a graph, so that importing them loads little else. All of them are
// also in `@synod/conformance`.

export { type PackedGraph, packGraph, unpackGraph } from './check/sides/packed-sides.js';
export { graphBytes, standardInput } from './model/input-bytes.js';
export { headerConstants, refuseOtherConstants } from './model/model-config.js';
export { openGraph } from './model/open-graph.js';
export { nearest } from './nearest.js';
export { beyondModel, damagedBefore, nearBound } from './trace/explain/beyond-model.js';
export { explainTrace } from './trace/explain/explain-trace.js';
export { shrinkTrace } from './trace/explain/shrink.js';
export { suggestHidden } from './trace/explain/suggest.js';
export { graphSpace } from './trace/graph-space.js';
export { joinTraces } from './trace/read/join-traces.js';
export { readExecution } from './trace/read/read-execution.js';
export { asksForOperators, eventCount } from './trace/trace-events.js';
export { validateTrace } from './trace/validate-trace.js';
