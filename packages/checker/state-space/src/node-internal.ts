/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Opens models and state graphs from files.
 *
 * @packageDocumentation
 */

export { openEngine, openModule } from './engine/open.js';
export * from './files-internal.js';
export { openExportDirectory, type TlcExportSource } from './graph/read/export-directory.js';
export { type OpenModelOptions } from './model/from-graph.js';
export {
  type ModelOptions,
  type ModelSettings,
  modelOptionKinds,
  modelSettings,
} from './model/model-options.js';
export {
  isModel,
  openSpecification,
  resolveModel,
  type SpecificationSource,
} from './model/open-specification.js';
export { eventLines, inOneLine } from './program/event-text.js';
export { describeGrowth } from './program/growth.js';
export { UnreadableValue } from './program/object-contents.js';
export { ProgramStates } from './program/program-states.js';
export { type Identity, isObject, type Part, StateInterner } from './program/state-interner.js';
