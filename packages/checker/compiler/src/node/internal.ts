/**
 * Internal API: for Synod's own packages. It can change in any release. It holds the parts of the compiler that need
 * Node, so that the other entry points can be bundled for a browser.
 *
 * @packageDocumentation
 */

export {
  type LoadedModel,
  loadModel,
  loadSpecification,
  openConfig,
  readInput,
  withStarterConfig,
} from './load.js';
export { modelConfig } from './model-config.js';
export { findTlcDefect, rejectWideNumbers } from './tlc-defects.js';
export { bundledModulesForTlc, modulesForTlc, needsJavaOverride } from './tlc-text.js';
export { translateModule } from './translate-module.js';
