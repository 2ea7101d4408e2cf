/**
 * Low-level API. The parts of `synod/tla` that need Node: file I/O, exported TLC state graphs and the worker pool.
 *
 * @packageDocumentation
 */

export type {
  ExportedFormal,
  ExportedOperator,
  ExportFile,
  FileDigest,
  Manifest,
  SearchStatistics,
  StepLabel,
  TlcOrigin,
} from './export/manifest.js';
export { readExportFile, verifyManifest, verifySources } from './export/verify.js';
export { readBytes } from './input.js';
export { type JobPool, type JobPoolOptions, jobPool, serveJobs } from './job-pool.js';
