/**
 * Low-level API. The list of TLA+ modules that are transcribed to TypeScript, re-exported for compatibility.
 *
 * @packageDocumentation
 */

export {
  isTranscribed,
  type Transcription,
  type TranscriptionName,
  transcribedModules,
  transcribedPackages,
  transcriptionOf,
  transcriptions,
} from '@synod/models/internal';
export * from './deprecated-transcriptions.js';
export { mutationModels } from './models.js';
