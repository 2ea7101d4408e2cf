/**
 * Low-level API. The parts of `synod/tla` that need Node: file I/O, exported TLC state graphs and the worker pool.
 *
 * @packageDocumentation
 */

export { utf8Bytes } from '../text/chunks.js';

export * from './export/manifest.js';
export { readExportFile, verifyManifest, verifySources } from './export/verify.js';
export { type FindModule, findModules, type ModuleFile, readModuleText, specFile } from './find-modules.js';
export { readBytes } from './input.js';
export { type JobPool, type JobPoolOptions, jobPool, serveJobs } from './job-pool.js';
export { readBytesSync, readText, readTextSync } from './read-file.js';
