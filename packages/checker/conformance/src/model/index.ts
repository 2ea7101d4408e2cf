// The functions that open a specification, re-exported by the vitest and fast-check entry points.

export type { FileReference } from './files.js';
export {
  type OpenModelOptions,
  /** @deprecated Use `openSpecification` with `graph`. */
  openModel,
} from './from-graph.js';
export {
  type ModelOfOptions,
  /** @deprecated Use `openSpecification` with `model` and `constants`. */
  modelOf,
} from './from-spec.js';
// `Keep` is the released name of `ResultCache`.
export type { Model, ResultCache as Keep } from './model.js';
export {
  openSpecification,
  type SpecificationSource,
  type SpecModelOptions,
  /** @deprecated Use `openSpecification` with `spec`. */
  specModel,
} from './open-specification.js';
export type {
  ActionName,
  AnyVocabulary,
  EncodedState,
  Observed,
  ObservedState,
  Vocabulary,
} from './vocabulary.js';
