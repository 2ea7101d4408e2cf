/**
 * Low-level API: types for specifications written in TypeScript, state-space exploration, and state graphs.
 *
 * @packageDocumentation
 */

export * from './constants.js';
export { type Exploration, type ExploreOptions, explore } from './explore.js';
export { instantiate } from './instantiate.js';
export { randomNumbers } from './random.js';
export { type Components, countComponents, createSccFinder, type SccFinder } from './scc.js';
export { depth, type Paths, shortestPaths } from './shortest-paths.js';
export { single } from './single.js';
export * from './specification.js';
export { GraphBuilder, type StateGraph } from './state-graph.js';
export * from './transition-system.js';
export { ensureCapacity, IntList, TupleTable } from './tuple-table.js';
