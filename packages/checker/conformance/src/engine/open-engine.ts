import { basename, dirname, isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type AskedOperator, loadEngine, loadModules, type Modules, parseModule } from '@synod/compiler';
import { type Config, InputError, key, parseValue } from '@synod/tla';
import { findModules } from '@synod/tla/node';
import { readConfig } from '../model/input-bytes.js';
import type { Keep } from '../model/model.js';
import type { FileReference } from '../model/model-config.js';
import {
  compiledEngine,
  type OpenedEngine,
  type OpenedModule,
  openedModule,
} from '../model/opened-module.js';
import { once } from '../once.js';

/** A specification to be compiled: paths, or URLs of files. */
export interface EngineFiles {
  /** The module. */
  readonly spec: FileReference;
  /** Its cfg file; the one of the same name beside it, unless given. */
  readonly config?: FileReference | undefined;
  /** Another name of `config`. */
  readonly cfg?: FileReference | undefined;
  /** Folders and archives (jar, zip) with modules that are not beside it. */
  readonly library?: readonly string[] | undefined;
  /** @deprecated There is one way to hold states: this changes nothing. */
  readonly tier?: 'best' | 'packed' | 'values' | undefined;
  /** @deprecated Every operator can be asked for: this changes nothing. */
  readonly operators?: readonly AskedOperator[] | undefined;
  /** Whether the engine can be asked for single steps, as a log has them. */
  readonly asked?: boolean | undefined;
  /** Keeps the parsed and the compiled module for later runs. */
  readonly keep?: Keep | undefined;
}

/** Who has not named the cfg file may not know what it is for. */
function withoutCfg(file: string, error: InputError): InputError {
  const message = `there is no such file. ${basename(file)} needs it: it names Init and Next, and gives each constant a value. --cfg takes a file with another name`;
  return new InputError(error.code, message, error.place, { cause: error });
}

/**
 * Compiles a module with its cfg file.
 *
 * @throws InputError if a file cannot be read, or has what the compiler does not support
 */
export async function openEngine(files: EngineFiles): Promise<OpenedEngine> {
  const { spec, cfg: alias, config = alias, asked = false, library, keep } = files;
  const file = pathOf(spec);
  const cfg = config === undefined ? file.replace(/\.tla$/, '.cfg') : pathOf(config);
  const opened = await openModule(file, cfg, library, keep).catch((error: unknown) => {
    const isMissing = error instanceof InputError && error.code === 'missing-file';
    throw config === undefined && isMissing && error.place.file === cfg ? withoutCfg(file, error) : error;
  });
  const compiled = once(() => compiledEngine(opened, file, asked));
  if (keep === undefined || opened.config === undefined || readsMore(opened.modules)) return compiled();
  const programs = await keep([`program ${asked}`, inputOf(opened)], () => compiled().programs);
  return {
    spec: opened,
    config: opened.config,
    file,
    asked,
    engine: loadEngine(programs),
    get lowered() {
      return compiled().lowered;
    },
  };
}

/**
 * Reads a module, those that it needs from beside it, and its cfg file.
 *
 * @param cfg the cfg file; nothing if none is known
 * @param library where modules lie that are not beside it
 * @throws InputError if a module cannot be read
 */
export async function openModule(
  file: string,
  cfg: string | undefined,
  library?: readonly string[],
  keep?: Keep,
): Promise<OpenedModule> {
  if (!file.endsWith('.tla'))
    throw new InputError('spec', '--spec takes a module: a file whose name ends in .tla', { file });
  const root = basename(file, '.tla');
  const find = findModules(dirname(file), library);
  const modules = await loadModules(
    root,
    async (name) => (await find(name)) ?? missing(file, name === root),
    find,
    keep && ((text, path) => keep(['module', path, text], () => parseModule(text, path))),
  );
  const config = cfg === undefined ? undefined : await readConfig(cfg);
  return keep === undefined || readsMore(modules)
    ? openedModule(root, modules, config)
    : keptModule(root, modules, config, keep);
}

/** With these modules, a value may come from a file or from the environment: only their syntax is kept then. */
function readsMore(modules: Modules): boolean {
  return [...modules.values()].some(({ name }) => ['IOUtils', 'Json', 'CSV'].includes(name));
}

/** A module whose names and constants are kept. It is taken apart when more is asked of it, such as why a step is none. */
async function keptModule(
  root: string,
  modules: Modules,
  config: Config | undefined,
  keep: Keep,
): Promise<OpenedModule> {
  const whole = once(() => openedModule(root, modules, config));
  const { values, ...names } = await keep(['names', inputOf({ root, modules, config })], () => {
    const { variables, constants, nextName, actions, operators } = whole().formulas;
    return { variables, constants, nextName, actions, operators, values: keysOf(whole()) };
  });
  return {
    root,
    modules,
    config,
    formulas: {
      ...names,
      get init() {
        return whole().formulas.init;
      },
      get next() {
        return whole().formulas.next;
      },
      occurrences: (action) => whole().formulas.occurrences(action),
    },
    constants: values && Object.fromEntries(values.map(([name, text]) => [name, parseValue(text)])),
    get text() {
      return whole().text;
    },
  };
}

function keysOf({ constants }: Pick<OpenedModule, 'constants'>): (readonly [string, string])[] | undefined {
  return constants && Object.entries(constants).map(([name, value]) => [name, key(value)]);
}

/** All that was read of a specification, with the names of its files. */
function inputOf({ root, modules, config }: Pick<OpenedModule, 'root' | 'modules' | 'config'>): string {
  const cfg = config && { ...config, constants: keysOf(config), places: [...config.places] };
  const texts = [...modules].map(([name, { file, isBuiltIn, text }]) => [name, file, isBuiltIn, text]);
  return JSON.stringify([root, texts, cfg]);
}

function missing(file: string, isRoot: boolean): undefined {
  if (!isRoot) return undefined;
  throw new InputError('no-module', 'the module cannot be read: there is no such file', { file });
}

/** The path of a file; of a URL, as it is seen from the working directory if it is there. */
export function pathOf(file: FileReference): string {
  const href = typeof file === 'string' ? file : file.href;
  if (!href.startsWith('file:')) return href;
  const path = fileURLToPath(href);
  const here = relative(process.cwd(), path);
  return here === '' || here.startsWith('..') || isAbsolute(here) ? path : here;
}
