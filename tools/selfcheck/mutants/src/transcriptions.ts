/**
 * Low-level API. The table of specifications in TypeScript, re-exported for compatibility.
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
export { mutationModels as triedModels } from './models.js';
