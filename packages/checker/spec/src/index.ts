/**
 * Low-level API: types for specifications written in TypeScript, state-space exploration, and state graphs.
 *
 * @packageDocumentation
 */

export * from './constants.js';
export { type Declaration, specification } from './declare.js';
export { type Define, type Definer, definer, type Guard } from './define.js';
export { type Exploration, type ExploreOptions, explore } from './explore.js';
export { instantiate } from './instantiate.js';
export { hasDomain, isSequenceOf } from './operators.js';
export { depth, type Paths, shortestPaths } from './shortest-paths.js';
export type { Declarations } from './signature.js';
export { single } from './single.js';
export {
  type ActionDefinition,
  type AnyVocabulary,
  type Formals,
  type Label,
  type OperatorDefinition,
  type RefinementDefinition,
  type Specification,
  type Step,
  UNCHANGED,
  type Vocabulary,
  withoutProperties,
} from './specification.js';
export { GraphBuilder, type StateGraph } from './state-graph.js';
export { steps } from './steps.js';
export * from './transition-system.js';
