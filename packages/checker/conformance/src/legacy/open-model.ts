import type { AnyVocabulary, Model, Vocabulary } from '@synod/state-space/internal';
import {
  checkFileOptions,
  type FileReference,
  type OpenModelOptions,
  openGraphModel,
  openSpecification,
  type SpecModelOptions,
  toSpecOptions,
} from '@synod/state-space/node/internal';

/**
 * Opens a state graph exported by TLC, for use as a model in trace validation.
 *
 * @throws InputError like `openSpecification`
 */
export async function openModel<V extends Vocabulary = AnyVocabulary>(
  options: OpenModelOptions,
): Promise<Model<V>> {
  checkFileOptions(options, 'openModel');
  return openGraphModel<V>(options);
}

/**
 * Compiles a TLA+ module into a bounded model, without TLC or an export.
 *
 * @param model the module, with a cfg file of the same name in its directory, or an options object
 * @throws InputError like `openSpecification`
 */
export async function specModel<V extends Vocabulary = AnyVocabulary>(
  model: FileReference | SpecModelOptions,
): Promise<Model<V>> {
  const options = toSpecOptions(model);
  checkFileOptions(options, 'specModel');
  // A program may pass the object that it also passes to `openModel`.
  return openSpecification<V>({ ...options, graph: undefined });
}
