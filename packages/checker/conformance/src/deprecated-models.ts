// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `openSpecification` with `model` and `constants`. */
  modelOf,
  /** @deprecated Renamed to `ResultCache`. */
  type ResultCache as Keep,
} from '@synod/state-space/internal';
export {
  /** @deprecated Use `openSpecification` with `graph`. */
  openModel,
  /** @deprecated Use `openSpecification` with `spec`. */
  specModel,
} from './legacy/open-model.js';
