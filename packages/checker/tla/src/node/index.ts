/**
 * Low-level API. The parts of `synod/tla` that need Node: file I/O, exported TLC state graphs and the worker pool.
 *
 * @packageDocumentation
 */

export * from './export/manifest.js';
export { readExportFile, verifyManifest, verifySources } from './export/verify.js';
export { type FindModule, findModules, type ModuleFile, readModuleText, specFile } from './find-modules.js';
export { readBytes } from './input.js';
export { type JobPool, type JobPoolOptions, jobPool, serveJobs } from './job-pool.js';
export { readBytesSync, readText, readTextSync, utf8Bytes } from './read-file.js';
