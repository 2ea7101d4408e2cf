import type { Constants, Specification } from '@synod/spec';
import { InputError } from '@synod/tla';
import { checkOptions, rejectOptions } from '@synod/tla/internal';
import { type EngineFiles, openEngine } from '../engine/open.js';
import { whileOpening } from '../interrupt.js';
import type { FileReference } from './files.js';
import type { OpenModelOptions } from './from-graph.js';
import { engineModel, modelOf } from './from-spec.js';
import type { Model } from './model.js';
import type { EventsOption, ModelSettings } from './model-options.js';
import { fileOptionKinds } from './source-options.js';
import type { AnyVocabulary, Vocabulary } from './vocabulary.js';

/** A TypeScript specification with the values of its constants. */
export interface TypeScriptModel<V extends Vocabulary> extends Pick<SpecModelOptions, 'maxStates'> {
  readonly model: Specification<unknown, unknown, V>;
  readonly constants: Constants;
}

/** The source of a specification: a TLA+ module (`spec`), a graph that TLC wrote (`graph`), or TypeScript (`model`). */
export type SpecificationSource<V extends Vocabulary = AnyVocabulary> =
  | (SpecModelOptions & { readonly graph?: undefined; readonly model?: undefined })
  | (OpenModelOptions & { readonly model?: undefined })
  | (TypeScriptModel<V> & { readonly spec?: undefined; readonly graph?: undefined });

/**
 * Opens a specification as a bounded model. The model has the same interface for every kind of source.
 *
 * @typeParam V the actions and variables of the specification, as `synod types` writes them
 * @throws InputError if a file cannot be read or uses an unsupported construct, or the constants are invalid
 */
export async function openSpecification<V extends Vocabulary = AnyVocabulary>(
  source: SpecificationSource<V>,
): Promise<Model<V>> {
  if (source.model !== undefined) {
    const kinds = { model: 'object', constants: 'object', maxStates: 'number', name: 'string' } as const;
    checkOptions<TypeScriptModel<V>>(source, kinds, 'openSpecification with "model"');
    return modelOf(source.model, source.constants, { limit: source.maxStates });
  }
  checkOptions<object>(source, fileOptionKinds, 'openSpecification');
  if (source.graph !== undefined && (source as EventsOption).events !== undefined)
    rejectOptions(
      'the steps of a graph have the labels that TLC gave them, so they cannot be named: with "events" (--events), pass the module without the graph',
    );
  if (source.graph !== undefined) return (await import('./from-graph.js')).openGraphModel<V>(source);
  if ((source as Partial<EngineFiles>).spec === undefined)
    throw new InputError('options', 'openSpecification needs "spec", "graph" or "model".');
  const { name, ...files }: SpecModelOptions = source;
  // `asked` compiles goal-directed successor functions, which trace validation uses to find single steps.
  const opened = await openEngine({ ...files, asked: true });
  return whileOpening(files.expired, () => engineModel<V>(opened, { limit: files.maxStates, name }));
}

/**
 * Opens the path of a TLA+ module, and returns a model as it is.
 *
 * @throws InputError `options` if a model that is already open comes with options for opening it
 */
export async function resolveModel<V extends Vocabulary>(
  model: Model<V> | FileReference,
  settings: Partial<ModelSettings> = {},
): Promise<Model<V>> {
  if (!isModel(model)) {
    // JavaScript callers pass `{ spec, cfg }`, and an absent setting must not erase its fields.
    const present = Object.entries(settings).filter(([, value]) => value !== undefined);
    return openSpecification<V>({ ...toSpecOptions(model), ...Object.fromEntries(present) });
  }
  const given = (['cfg', 'constant', 'libraries', 'events'] as const).find(
    (name) => settings[name] !== undefined,
  );
  if (given !== undefined)
    rejectOptions(
      `the model is already open: pass "${given}" to openSpecification, or pass the path of the module here`,
    );
  return model;
}

export function isModel<V extends Vocabulary>(model: Model<V> | FileReference): model is Model<V> {
  return 'space' in Object(model);
}

/** Expands a path to the options that it stands for. */
function toSpecOptions(model: FileReference | SpecModelOptions): SpecModelOptions {
  return typeof model === 'object' && !('href' in model) ? model : { spec: model };
}

/** The files and options with which {@link openSpecification} compiles a TLA+ module. */
export interface SpecModelOptions extends EngineFiles {
  /** The maximum number of states to enumerate (default 1,000,000). */
  readonly maxStates?: number | undefined;
  /** The model's name in reports. Default: the path of the module. */
  readonly name?: string | undefined;
}
