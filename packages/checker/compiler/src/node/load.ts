// The loader through which every front end reads a specification from files.

import { basename, dirname, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Config, InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';
import { bundledFile, findModules, type ModuleFile, readText } from '@synod/tla/node/internal';
import { starterConfig } from '../diagnose/names.js';
import type { parseModule } from '../parse/module.js';
import {
  cachedParser,
  loadModulesWith,
  type Modules,
  type ParseSource,
  type ReadModule,
} from '../resolve/load-modules.js';
import type { ConstantOption } from '../specification-options.js';
import { loadWithFreshTranslations, withDefaultInitValue, withExactFairness } from './fresh-translation.js';
import { rejectJavaOverrides } from './java-overrides.js';
import { modelConfig } from './model-config.js';
import { type TranslateOptions, withTranslationStatus } from './translator.js';

/** A cfg file that is read only once, because it may be a pipe. */
interface ConfigFile {
  readonly file: string;
  readonly read: () => Promise<string>;
}

export interface LoadOptions extends TranslateOptions {
  /** Replaces missing and stale PlusCal translations in memory. Not for a front end that passes the files to TLC. */
  readonly translate?: boolean | undefined;
  /** Directories and archives to search for the modules that are not in the root module's directory. */
  readonly libraries?: readonly (string | URL)[] | undefined;
  /** Looks up the root module like any other module, and reports a missing one as `no-module` instead of `no-file`. */
  readonly searchForRoot?: boolean | undefined;
  /** Called before a module is looked up, even if it then turns out to be missing or invalid. */
  readonly onLookUp?: ((name: string) => void) | undefined;
  /** The cfg file, which may ask for bundled modules. Default: the one that is named after the module. */
  readonly cfgFile?: ConfigFile | undefined;
  /** Replaces `parseModule`, for example to cache syntax trees. */
  readonly parse?: typeof parseModule | undefined;
}

/** A root module with every module that it depends on. */
export interface LoadedSpecification {
  /** The name of the root module. */
  readonly root: string;
  /** The path of the root module. */
  readonly file: string;
  readonly modules: Modules;
  /** The text of each module that was found in a file, by module name. */
  readonly texts: ReadonlyMap<string, string>;
}

/** A specification with its cfg file. */
export interface LoadedModel extends LoadedSpecification {
  /** The path of the cfg file. */
  readonly cfg: string;
  /** Its text with the overridden constants, also because a pipe cannot be read again. */
  readonly cfgText: string;
  readonly config: Config;
}

/**
 * Reads a module and its dependencies, and compares each PlusCal algorithm with its translation. `checklistFor` lists
 * the outcome of that comparison.
 *
 * @throws InputError if a file cannot be read or parsed; `java-override` if TLC would replace a definition with Java code
 */
export async function loadSpecification(
  spec: string | URL,
  options: LoadOptions = {},
): Promise<LoadedSpecification> {
  const file = modulePath(spec);
  const root = basename(file).slice(0, -'.tla'.length);
  const rootSource =
    options.searchForRoot === true && file.endsWith('.tla')
      ? undefined
      : { text: await readInput(file, 'the module'), file };
  const { cfgFile = openConfig(file) } = options;
  // The caller reports an unreadable cfg file later: a misspelled name makes both reads fail, and the module's error is the useful one.
  const cfg = { file: cfgFile.file, text: await cfgFile.read().catch(() => '') };
  const libraries = options.libraries?.map(toPath) ?? [];
  const find = findModules(dirname(file), libraries);
  const texts = new Map<string, string>();
  const files = new Map<string, string | undefined>();
  const read: ReadModule = async (name) => {
    options.onLookUp?.(name);
    const source = (name === root ? rootSource : undefined) ?? (await find(name));
    if (source === undefined && name === root)
      throw new InputError('no-module', 'cannot read the module: no such file', { file });
    if (source !== undefined) texts.set(name, source.text);
    files.set(name, source?.file);
    return source;
  };
  const readBundled = async (name: string): Promise<ModuleFile | undefined> => {
    const path = bundledFile(`${name}.tla`);
    if (path === undefined) return undefined;
    const text = await readInput(path, 'the module');
    texts.set(name, text);
    return { text, file: relative('.', path) };
  };
  const load = (parseSource: ParseSource): Promise<Modules> =>
    loadModulesWith(root, read, read, parseSource, { read: readBundled, cfg });
  const parse = cachedParser(options.parse);
  const modules =
    options.translate === true
      ? await loadWithFreshTranslations(load, parse, options)
      : await withTranslationStatus(await load(parse), options);
  await rejectJavaOverrides(modules, files, dirname(file), libraries);
  return { root, file, texts, modules };
}

/**
 * Reads a specification and its cfg file, which is by default the one that is named after the module.
 *
 * @throws InputError as {@link loadSpecification} does
 */
export async function loadModel(
  spec: string | URL,
  options: LoadOptions & ConstantOption & { readonly cfg?: string | URL | undefined } = {},
): Promise<LoadedModel> {
  const cfgFile = openConfig(spec, options.cfg);
  const specification = await loadSpecification(spec, { ...options, cfgFile });
  const { modules, root } = specification;
  const cfg = cfgFile.file;
  const original = await cfgFile.read().catch((error: unknown) => {
    throw withStarterConfig(error, specification);
  });
  const { cfgText, config } = modelConfig(original, cfg, { modules, root, constant: options.constant });
  if (options.translate !== true) return { ...specification, cfg, cfgText, config };
  return {
    ...specification,
    modules: withExactFairness(modules, config),
    cfg,
    cfgText,
    config: withDefaultInitValue(config, modules, root),
  };
}

/** Adds the text to write to the error for a cfg file that does not exist. */
export function withStarterConfig(
  error: unknown,
  { modules, root }: Pick<LoadedSpecification, 'modules' | 'root'>,
): unknown {
  if (!(error instanceof InputError) || (error.cause as NodeJS.ErrnoException | undefined)?.code !== 'ENOENT')
    return error;
  // A cfg file with another name was asked for, so its path is more likely to be wrong.
  if (basename(error.place.file ?? '') !== `${root}.cfg`) return error;
  const message = `${error.message.replace(/\.$/, '')}. Create it, starting from \`${starterConfig(modules, root)}\``;
  return new InputError(error.code, message, error.place, { cause: error.cause });
}

/**
 * The given cfg file or, by default, the one that is named after the module.
 *
 * @param description names the file in the error message
 */
export function openConfig(
  spec: string | URL,
  location?: string | URL,
  description = 'the cfg file (which specifies Init, Next and the constants)',
): ConfigFile {
  const file = location === undefined ? modulePath(spec).replace(/\.tla$/i, '.cfg') : toPath(location);
  let text: Promise<string> | undefined;
  return { file, read: () => (text ??= readInput(file, description)) };
}

function modulePath(spec: string | URL): string {
  // JavaScript callers may pass anything, such as a model that is already open.
  if (typeof spec !== 'string' && !('href' in Object(spec)))
    throw new InputError(
      'no-file',
      'expected the path or URL of a .tla file, not an opened model or another value',
    );
  const file = toPath(spec);
  if (!/\.tla$/i.test(file)) throw new InputError('no-file', 'expected the path of a .tla file', { file });
  return file;
}

/** @throws InputError `no-file` if the location is a URL, but not that of a file */
function toPath(location: string | URL): string {
  if (typeof location === 'string' && !location.startsWith('file://')) return location;
  try {
    return fileURLToPath(location);
  } catch (cause) {
    throw new InputError('no-file', `expected a path or a file URL, got ${String(location)}`, {}, { cause });
  }
}

/** @throws InputError `no-file` if the file is unreadable, `encoding` if it is not text */
export async function readInput(file: string, description: string): Promise<string> {
  try {
    return await readText(file);
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    const message = `cannot read ${description}: ${describeFileError(cause)}`;
    throw new InputError('no-file', message, { file }, { cause });
  }
}
