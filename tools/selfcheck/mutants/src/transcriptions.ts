// The entry point `synod/mutants/transcriptions`, kept for compatibility.
export {
  isTranscribed,
  type Transcription,
  type TranscriptionName,
  transcribedModules,
  transcribedPackages,
  transcriptionOf,
  transcriptions,
} from '@synod/models/internal';
export { triedModels } from './models.js';
