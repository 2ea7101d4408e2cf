// The functions that open a specification, re-exported by the vitest and fast-check entry points.

export type {
  ActionName,
  AnyVocabulary,
  EncodedState,
  Model,
  ModelOfOptions,
  Observed,
  ObservedState,
  ResultCache,
  Vocabulary,
} from '@synod/state-space/internal';
export {
  type FileReference,
  type OpenModelOptions,
  openSpecification,
  type SpecificationSource,
  type SpecModelOptions,
} from '@synod/state-space/node/internal';
