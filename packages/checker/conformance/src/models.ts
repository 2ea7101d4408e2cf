// The functions that open a specification, re-exported by the vitest and fast-check entry points.

export type {
  ActionName,
  AnyVocabulary,
  EncodedState,
  Model,
  Observed,
  ObservedState,
  Vocabulary,
} from '@synod/state-space/internal';
export {
  type FileReference,
  openSpecification,
  type SpecificationSource,
} from '@synod/state-space/node/internal';
