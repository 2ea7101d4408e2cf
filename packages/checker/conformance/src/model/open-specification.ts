import type { Constants, Specification } from '@synod/spec';
import { type EngineFiles, openEngine } from '../engine/open-engine.js';
import type { Model } from './model.js';
import type { FileReference } from './model-config.js';
import type { AnyVocabulary, Vocabulary } from './model-vocabulary.js';
import type { OpenModelOptions } from './open-model.js';
import { engineModel, type ModelOfOptions, modelOf } from './spec-model.js';

/** A specification in TypeScript, with the values of its constants. */
export interface TypeScriptModel<V extends Vocabulary> extends ModelOfOptions {
  readonly model: Specification<unknown, unknown, V>;
  readonly constants: Constants;
}

/** Where a specification is read from: its module (`spec`), a graph that TLC wrote (`graph`), or TypeScript (`model`). */
export type SpecificationSource<V extends Vocabulary = AnyVocabulary> =
  | (SpecModelOptions & { readonly graph?: undefined; readonly model?: undefined })
  | (OpenModelOptions & { readonly model?: undefined })
  | (TypeScriptModel<V> & { readonly spec?: undefined; readonly graph?: undefined });

/**
 * Opens a specification: all that can be asked of one is asked of the model that it gives, whatever it was read from.
 *
 * @typeParam V the actions and variables of the specification, as `synod types` writes them
 * @throws InputError if a file cannot be read, or has what is not supported, or constants do not fit
 */
export async function openSpecification<V extends Vocabulary = AnyVocabulary>(
  source: SpecificationSource<V>,
): Promise<Model<V>> {
  if (source.model !== undefined) return modelOf(source.model, source.constants, source);
  if (source.graph !== undefined) return (await import('./open-model.js')).openModel<V>(source);
  return specModel<V>(source);
}

/** The files and options for {@link specModel}. */
export interface SpecModelOptions extends EngineFiles, ModelOfOptions {
  /** The model's name for people: the file of the module, unless given. */
  readonly name?: string | undefined;
}

/**
 * A bounded model of any specification that the compiler takes, for executions to be held against: no export is needed,
 * and no TLC. Its states are explored when they are first asked for.
 *
 * @param model the module, with the cfg file of the same name beside it; or both, and more
 * @typeParam V the actions and variables of the specification, as `synod types` writes them
 * @throws InputError if a file cannot be read, or has what the compiler does not support; later, `limit`, if there are
 *   more states than the limit
 */
export async function specModel<V extends Vocabulary = AnyVocabulary>(
  model: FileReference | SpecModelOptions,
): Promise<Model<V>> {
  const options = typeof model === 'object' && 'spec' in model ? model : { spec: model };
  const { limit, name, ...files }: SpecModelOptions = options;
  return engineModel(await openEngine({ ...files, asked: true }), { limit, name });
}
