// The functions that open a specification, re-exported by the vitest and fast-check entry points.

export {
  type ActionName,
  type AnyVocabulary,
  type EncodedState,
  type Model,
  type ModelOfOptions,
  /** @deprecated Use `openSpecification` with `model` and `constants`. */
  modelOf,
  type Observed,
  type ObservedState,
  type ResultCache as Keep,
  type Vocabulary,
} from '@synod/state-space/internal';
export {
  type FileReference,
  type OpenModelOptions,
  /** @deprecated Use `openSpecification` with `graph`. */
  openModel,
  openSpecification,
  type SpecificationSource,
  type SpecModelOptions,
  /** @deprecated Use `openSpecification` with `spec`. */
  specModel,
} from '@synod/state-space/node/internal';
// `Keep` is the released name of `ResultCache`.
