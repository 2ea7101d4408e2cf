import { basename } from 'node:path';
import { type Modules, parseModule } from '@synod/compiler';
import { librariesOf, loadEngine, type SpecificationOptions } from '@synod/compiler/internal';
import { loadSpecification, modelConfig, withStarterConfig } from '@synod/compiler/node/internal';
import { type Config, InputError, key, parseValue } from '@synod/tla';
import type { Deadline } from '../deadline.js';
import { whileOpening } from '../interrupt.js';
import { once } from '../memoize.js';
import { eventFacts } from '../model/event-facts.js';
import { type FileReference, pathOf, readConfigText } from '../model/files.js';
import type { ResultCache } from '../model/model.js';
import type { EventsOption } from '../model/model-options.js';
import { compiledEngine, type OpenedEngine, type OpenedModule, openedModule } from '../model/module.js';

/** The files of a specification to compile, as paths or file URLs. */
export interface EngineFiles extends EventsOption, Pick<SpecificationOptions, 'constant' | 'libraries'> {
  /** The TLA+ module. */
  readonly spec: FileReference;
  /** The cfg file. Default: `<module>.cfg` in the module's directory. */
  readonly cfg?: FileReference | undefined;
  /**
   * Whether to compile goal-directed successor functions, which trace validation uses to find the steps that match an
   * event.
   */
  readonly asked?: boolean | undefined;
  /** A cache for the parsed and compiled module. */
  readonly keep?: ResultCache | undefined;
  /** Polled between the phases of opening the model. Once it returns true, an InputError `limit` is thrown. */
  readonly expired?: (() => boolean) | undefined;
}

/**
 * The error for a missing default cfg file. It explains cfg files, because the user may not know that one is needed.
 */
function missingCfgError(file: string, error: InputError): InputError {
  const message = `no such file. ${basename(file)} needs a cfg file that names Init and Next and assigns each constant a value. Use --cfg if the file has a different name${error.message.replace(/^[^.]*/, '')}`;
  return new InputError(error.code, message, error.place, { cause: error });
}

/**
 * Compiles a module with its cfg file.
 *
 * @throws InputError if a file cannot be read or uses a construct that the compiler does not support
 */
export async function openEngine(files: EngineFiles): Promise<OpenedEngine> {
  const { spec, cfg: config, asked: isGoalDirected = false, keep: cache } = files;
  const { expired, events, constant } = files;
  const library = librariesOf(files);
  const file = pathOf(spec);
  const cfg = config === undefined ? file.replace(/\.tla$/i, '.cfg') : pathOf(config);
  const opened = await openModule(file, cfg, library, cache, expired, events, constant).catch(
    (error: unknown) => {
      const isMissing = error instanceof InputError && error.code === 'missing-file';
      throw config === undefined && isMissing && error.place.file === cfg
        ? missingCfgError(file, error)
        : error;
    },
  );
  const compiled = once(() => whileOpening(expired, () => compiledEngine(opened, file, isGoalDirected)));
  if (cache === undefined || opened.config === undefined || readsEnvironment(opened.modules))
    return compiled();
  const programs = await cache([`program ${isGoalDirected}`, cacheKey(opened)], () => compiled().programs);
  return {
    spec: opened,
    config: opened.config,
    file,
    asked: isGoalDirected,
    engine: loadEngine(programs),
    get lowered() {
      return compiled().lowered;
    },
  };
}

/**
 * Reads a module, its dependencies and its cfg file.
 *
 * @param cfg the cfg file, if one is known
 * @param library where to search for modules that are not in the module's directory
 * @throws InputError if a module cannot be read
 */
export async function openModule(
  file: string,
  cfg: string | undefined,
  library?: readonly string[],
  cache?: ResultCache,
  expired?: () => boolean,
  events?: readonly string[],
  constant?: readonly string[],
): Promise<OpenedModule> {
  if (!/\.tla$/i.test(file))
    throw new InputError('spec', '--spec must be a TLA+ module, a file ending in .tla', { file });
  const cfgFile = cfg === undefined ? undefined : { file: cfg, read: once(async () => readConfigText(cfg)) };
  const { root, modules } = await loadSpecification(file, {
    cfgFile,
    libraries: library,
    searchForRoot: true,
    deadline: (expired as Partial<Deadline> | undefined)?.at,
    parse: cache && ((text, path) => cache(['module', path, text], () => parseModule(text, path))),
  });
  let parsed: Config | undefined;
  try {
    if (cfgFile !== undefined)
      parsed = modelConfig(await cfgFile.read(), cfgFile.file, { modules, root, constant }).config;
  } catch (error) {
    throw withStarterConfig(error, { root, modules });
  }
  const config = parsed && events ? { ...parsed, events } : parsed;
  return cache === undefined || readsEnvironment(modules)
    ? whileOpening(expired, () => openedModule(root, modules, config))
    : cachedModule(root, modules, config, cache);
}

/**
 * Whether a specification uses a module that can read files or the environment. If so, only its syntax trees may be
 * cached.
 */
function readsEnvironment(modules: Modules): boolean {
  return [...modules.values()].some(({ name }) => ['IOUtils', 'Json', 'CSV'].includes(name));
}

/**
 * Opens a module, taking its declared names and constant values from the cache. On a cache hit, semantic analysis is
 * deferred until it is needed, for example to explain a disabled step.
 */
async function cachedModule(
  root: string,
  modules: Modules,
  config: Config | undefined,
  cache: ResultCache,
): Promise<OpenedModule> {
  const analysed = once(() => openedModule(root, modules, config));
  const events = eventFacts({ modules, root, config });
  const { values, logged, ...names } = await cache(['names', cacheKey({ root, modules, config })], () => {
    const { variables, constants, nextName, actions, operators, ignoredConjuncts = [] } = analysed().formulas;
    const texts = constantTexts(analysed());
    const facts = { values: texts, logged: events.droppedGuards('any') };
    return { variables, constants, nextName, actions, operators, ignoredConjuncts, ...facts };
  });
  return {
    root,
    modules,
    config,
    events: {
      ...events,
      droppedGuards: (naming) => (naming === 'any' ? logged : events.droppedGuards(naming)),
    },
    formulas: {
      ...names,
      get init() {
        return analysed().formulas.init;
      },
      get next() {
        return analysed().formulas.next;
      },
      occurrences: (action) => analysed().formulas.occurrences(action),
    },
    constants: values && Object.fromEntries(values.map(([name, text]) => [name, parseValue(text)])),
    get text() {
      return analysed().text;
    },
  };
}

function constantTexts({
  constants,
}: Pick<OpenedModule, 'constants'>): (readonly [string, string])[] | undefined {
  return constants && Object.entries(constants).map(([name, value]) => [name, key(value)]);
}

/** The cache key of a specification: all of its sources, with their file names. */
function cacheKey({ root, modules, config }: Pick<OpenedModule, 'root' | 'modules' | 'config'>): string {
  const cfg = config && { ...config, constants: constantTexts(config), places: [...config.places] };
  const texts = [...modules].map(([name, { file, isBuiltIn, text }]) => [name, file, isBuiltIn, text]);
  return JSON.stringify([root, texts, cfg]);
}
