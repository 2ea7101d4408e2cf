/**
 * Low-level API. The parts of `synod/tla` that need Node: file I/O, exported TLC state graphs and the worker pool.
 *
 * @packageDocumentation
 */

export * from './export/manifest.js';
export {
  /** @deprecated Renamed to `SearchStatistics`. */
  type SearchStatistics as Figures,
} from './export/manifest.js';
export { readExportFile, verifyManifest, verifySources } from './export/verify.js';
export {
  type FindModule,
  findModules,
  /** The text and path of a module. */
  type ModuleFile as FoundModule,
  readModuleText,
  specFile,
} from './find-modules.js';
export { type JobPool, type JobPoolOptions, jobPool, serveJobs } from './job-pool.js';
export { readBytes, readBytesSync, readText, readTextSync, utf8Bytes } from './read-file.js';
