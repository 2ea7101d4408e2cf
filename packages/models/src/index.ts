/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { configurationNumber } from './log-runs/configuration.js';
export { validateLog, validateLogs } from './log-runs/validate.js';
export { constantsOf, constantTexts, inFile, type Model, openModel, readCfg } from './model.js';
export { folderOf, type ModelEntry, openProject, type Project } from './project.js';
export {
  isTranscribed,
  type Transcription,
  type TranscriptionName,
  transcribedModules,
  transcribedPackages,
  transcriptionOf,
  transcriptions,
} from './transcriptions.js';
