/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Opens models and state graphs from files.
 *
 * @packageDocumentation
 */

export { type EngineFiles, openEngine, openModule } from './engine/open.js';
export * from './files-internal.js';
export { openExportDirectory, type TlcExportSource } from './graph/read/export-directory.js';
export { type OpenModelOptions, openGraphModel } from './model/from-graph.js';
export {
  type EventsOption,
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
  type SpecModelOptions,
  toSpecOptions,
} from './model/open-specification.js';
export { checkFileOptions } from './model/source-options.js';
