// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `mutationModels`. */
  mutationModels as triedModels,
} from './models.js';
