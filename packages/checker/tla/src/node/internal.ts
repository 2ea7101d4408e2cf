/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { utf8Bytes } from '../text/chunks.js';
export { matchesSourceHash } from './export/line-endings.js';
export {
  type ActionInstance,
  exportFiles,
  manifestFile,
  manifestText,
  parseManifest,
  readManifest,
} from './export/manifest.js';
export { bundledFile, findModules, type ModuleFile, readModuleText, specFile } from './find-modules.js';
export { type Input, openInput, readInputText, standardInput, streamInput } from './input.js';
export { readBytesSync, readText, readTextSync } from './read-file.js';
export { readArchive } from './zip.js';
