export * from './export/manifest.js';
export { readExportFile, verifyManifest, verifySources } from './export/verify.js';
export { type JobPool, type JobPoolOptions, jobPool, serveJobs } from './jobs.js';
export {
  type FindModule,
  type FoundModule,
  findModules,
  readBytes,
  readBytesSync,
  readModuleText,
  readText,
  readTextSync,
  specFile,
  utf8Bytes,
} from './read-bytes.js';
