import { InputError, type Place } from '@synod/tla';
import { configText, parseDirectives } from '@synod/tla/internal';
import { libraryText } from '#library';
import { similarName } from '../diagnose/names.js';
import { parseModule } from '../parse/module.js';
import { type Module, placeOf } from '../parse/syntax.js';
import { standardModules } from './standard-modules.js';

/** The source of a module, optionally with the file name to use in locations. */
export type ModuleText =
  | string
  | {
      readonly text: string;
      readonly file: string;
      /** Whether TLC has a Java override for the module. If so, a built-in module of that name takes precedence. */
      readonly hasJava?: boolean;
    };

type SourceFile = Exclude<ModuleText, string>;

/** Returns the source of a module by name, or undefined if there is none. */
export type ReadModule = (name: string) => Promise<ModuleText | undefined>;

/** Modules by name. */
export type Modules = ReadonlyMap<string, Module>;

/**
 * Loads a module and, transitively, the modules that it names in EXTENDS and INSTANCE. Standard and community modules
 * that `read` does not find come from the built-in library.
 *
 * @param root the name of the root module
 * @param read returns the source of a module, or undefined. Locations use the file name `<name>.tla` unless
 * `read` returns a file name.
 * @param readStandard reads the standard modules: Naturals, Integers, Reals, FiniteSets, Sequences, Bags and TLC
 * @param parse replaces `parseModule` for the sources from `read` and `readStandard`, for example to cache the parsed
 * modules, which are plain data
 * @throws InputError `tla-unknown-module`, `tla-module-name`, `tla-cycle`, and the errors of `parseModule`
 */
export async function loadModules(
  root: string,
  read: ReadModule,
  readStandard: ReadModule = () => Promise.resolve(undefined),
  parse: (text: string, file: string) => Promise<Module> = parseModule,
): Promise<Modules> {
  return loadModulesWith(root, read, readStandard, cachedParser(parse));
}

/** Parses the source of the module with this name. */
export type ParseSource = (source: SourceFile, name: string) => Promise<Module>;

export function cachedParser(parse: typeof parseModule = parseModule): ParseSource {
  return (source, name) => parseCached(source, name, parse);
}

/** Synod's own specifications, and the cfg file that may ask for them. */
interface BundledSource {
  readonly read: (name: string) => Promise<SourceFile | undefined>;
  readonly cfg: SourceFile;
}

/** A user who forgot their own Log.tla must not get ours. */
function requireDirective(name: string, { text, file }: SourceFile, place: Place): void {
  const { bundled = [] } = parseDirectives(configText(text, file), file);
  if (bundled.some(({ value }) => value.split(/[ ,]+/).includes(name))) return;
  const message = `cannot find module ${name}: add your ${name}.tla, or name its directory with --library. To use Synod's module of that name, add "\\* synod: bundled ${name}" to the cfg file`;
  throw new InputError('tla-unknown-module', message, place);
}

/** `loadModules` for a parser that does its own caching. */
export async function loadModulesWith(
  root: string,
  read: ReadModule,
  readStandard: ReadModule,
  parse: ParseSource,
  bundled?: BundledSource,
): Promise<Modules> {
  const modules = new Map<string, Module>();
  let rootText: SourceFile | undefined;
  const find = async (name: string): Promise<Module | undefined> => {
    if (name.startsWith(libraryPrefix)) return libraryModule(name.slice(libraryPrefix.length));
    const isStandard = standardModules.has(name);
    const source = await (isStandard ? readStandard : read)(name);
    const sourceFile = typeof source === 'string' ? { text: source, file: `${name}.tla` } : source;
    if (name === root) rootText = sourceFile;
    if (sourceFile !== undefined && sourceFile.hasJava !== true) return parse(sourceFile, name);
    const builtIn = await libraryModule(name);
    if (builtIn !== undefined || isStandard) return builtIn;
    const text = sourceFile ?? (rootText && findInFile(rootText, name));
    if (text !== undefined) return parse(text, name);
    const ours = await bundled?.read(name);
    return ours && { ...(await parse(ours, name)), isBundled: true };
  };
  const loading = new Set<string>();
  const load = async (name: string, place: Place): Promise<void> => {
    if (loading.has(name)) {
      throw new InputError(
        'tla-cycle',
        `module ${name} has a circular dependency: ${[...loading].join(', ')}`,
        place,
      );
    }
    if (modules.has(name)) return;
    const module = await find(name);
    if (module === undefined) {
      if (standardModules.has(name)) return;
      if (name === '_Possible')
        throw new InputError('tla-unsupported', "TLC's module _Possible is not supported", place);
      const hint = `: it is not built in, and ${name}.tla is not in the specification's directory or in "libraries"`;
      const similar = /^Sets?$/.test(name) ? 'FiniteSets' : similarName(name, standardModules.keys());
      const suggestion =
        similar === undefined
          ? `. Add that file, or use a standard module: ${[...standardModules.keys()].join(', ')}`
          : ` (did you mean ${similar}?)`;
      const message = `cannot find module ${name}${place.line === undefined ? '' : hint + suggestion}`;
      throw new InputError('tla-unknown-module', message, place);
    }
    loading.add(name);
    for (const needed of module.needs) {
      await load(needed.name, placeOf(needed.span));
      if (bundled !== undefined && module.isBundled !== true && modules.get(needed.name)?.isBundled === true)
        requireDirective(needed.name, bundled.cfg, placeOf(needed.span));
    }
    modules.set(name, module);
    loading.delete(name);
  };
  await load(root, {});
  return modules;
}

/**
 * Finds a module that is defined further down in the same file, as TLC does when all other lookups fail. The text
 * before the module is replaced with spaces to preserve source locations.
 */
function findInFile({ text, file }: SourceFile, name: string): SourceFile | undefined {
  const start = new RegExp(`^-{4,}[ \\t]*MODULE[ \\t]+${name}[ \\t]*-{4,}`, 'm').exec(text)?.index;
  if (start === undefined) return undefined;
  return { text: text.slice(0, start).replace(/[^\r\n]/g, ' ') + text.slice(start), file };
}

const maxCachedModules = 100;
const parseCache = new Map<string, Promise<Module>>();

/** Parses a module, cached by file and text so that the models of one specification share their modules. */
async function parseCached(
  { text, file }: SourceFile,
  name: string,
  parse: typeof parseModule,
): Promise<Module> {
  const key = `${file}\n${text}`;
  const parsed = parseCache.get(key) ?? parse(text, file);
  // A Map iterates in insertion order, so reinserting keeps the least recently used key first.
  parseCache.delete(key);
  parseCache.set(key, parsed);
  if (parseCache.size > maxCachedModules) parseCache.delete(parseCache.keys().next().value as string);
  const module = await parsed;
  if (module.name === name) return module;
  const message = `expected module ${name}, but the file contains module ${module.name}: rename the module or the file, so that they match`;
  throw new InputError('tla-module-name', message, { file, line: 1 });
}

/** Marks a module name as referring to the built-in library, even if the user has a module of that name. */
const libraryPrefix = 'synod!';

const library = new Map<string, Promise<Module | undefined>>();

/** A module from the built-in library, or undefined if there is none of that name. */
function libraryModule(name: string): Promise<Module | undefined> {
  return library.getOrInsertComputed(name, () => loadLibraryModule(`${name}.tla`));
}

/** Whether Synod has its own version of a module that TLC or the community modules override in Java. */
export async function isImplementedModule(name: string): Promise<boolean> {
  // GraphViz has no built-in text: its one overridden operator is rejected where it is used.
  return standardModules.has(name) || name === 'GraphViz' || (await libraryText(`${name}.tla`)) !== undefined;
}

async function loadLibraryModule(file: string): Promise<Module | undefined> {
  const text = await libraryText(file);
  return text === undefined ? undefined : isolate(await parseModule(text, file));
}

function libraryName(name: string): string {
  return standardModules.has(name) && name !== 'Bags' ? name : `${libraryPrefix}${name}`;
}

/** Makes a library module depend only on other library modules, and never on a user module of the same name. */
function isolate(module: Module): Module {
  return {
    ...module,
    isBuiltIn: true,
    extends: module.extends.map((item) => ({ ...item, name: libraryName(item.name) })),
    needs: module.needs.map((item) => ({ ...item, name: libraryName(item.name) })),
    units: module.units.map((unit) =>
      unit.type === 'instance' ? { ...unit, module: libraryName(unit.module) } : unit,
    ),
  };
}
