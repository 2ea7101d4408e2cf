export { type Exploration, type ExploreOptions, explore } from './explore-system.js';
export { depth, type Paths, shortestPaths } from './graph-paths.js';
export { instantiate } from './instantiate.js';
export * from './specification-types.js';
export { GraphBuilder, type StateGraph } from './state-graph.js';
export { type Components, countComponents, type Splitter, splitter } from './strong-components.js';
export * from './system.js';
export { IntList, randomNumbers, TupleTable, withRoom } from './tuple-table.js';
