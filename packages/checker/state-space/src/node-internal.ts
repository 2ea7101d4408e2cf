/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Opens models and state graphs from files.
 *
 * @packageDocumentation
 */

export { type EngineFiles, openEngine, openModule } from './engine/open.js';
export { openExportDirectory, type TlcExportSource } from './graph/read/export-directory.js';
export { type FileReference, graphBytes, pathOf, readConfig, standardInput } from './model/files.js';
export { type OpenModelOptions, openModel } from './model/from-graph.js';
export { type OpenGraphOptions, openGraph } from './model/open-graph.js';
export {
  openSpecification,
  type SpecificationSource,
  type SpecModelOptions,
  specModel,
} from './model/open-specification.js';
