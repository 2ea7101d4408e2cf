import { existsSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describeFileError, InputError } from '../error.js';
import { decodeText } from '../text/encoding.js';
import { readTextSync } from './read-file.js';
import { readArchive } from './zip.js';

/** The text and path of a module. */
export interface ModuleFile {
  readonly text: string;
  readonly file: string;
  /** Whether the module has a Java override for TLC. If so, its TLA+ text may not fully describe TLC's behaviour. */
  readonly hasJava?: boolean;
}

/** Looks up a module by name. Resolves to undefined if there is none. */
export type FindModule = (name: string) => Promise<ModuleFile | undefined>;

/** The directories of TLC's Java overrides, relative to the root of a library. */
const overrideDirs = ['tlc2/overrides', 'tlc2/module'];

/**
 * Resolves modules as TLC does: first in the specification's directory, then in each library in order. The returned
 * function throws the errors of {@link readModuleText}.
 *
 * @param dir the specification's directory
 * @param libraries directories, and archives such as `CommunityModules-deps.jar`
 * @throws InputError `library` if a library does not exist
 */
export function findModules(dir: string, libraries: readonly string[] = []): FindModule {
  const finders = libraries.map((library) =>
    isDirectory(library) ? directoryFinder(library) : archiveFinder(library),
  );
  return async (name) => {
    const file = moduleFile(specFile(dir, `${name}.tla`));
    const text = await readModuleText(file);
    if (text !== undefined) return { text, file };
    for (const find of finders) {
      const module = await find(name);
      if (module !== undefined) return module;
    }
    return undefined;
  };
}

/** A repository from a system that ignores case may have `.TLA` files. */
function moduleFile(file: string): string {
  return [file, file.replace(/tla$/, 'TLA')].find(existsSync) ?? file;
}

function isDirectory(library: string): boolean {
  const stats = statSync(library, { throwIfNoEntry: false });
  if (stats === undefined)
    throw new InputError('library', 'no such module directory or archive', { file: library });
  return stats.isDirectory();
}

function directoryFinder(dir: string): FindModule {
  return async (name) => {
    const file = moduleFile(join(dir, `${name}.tla`));
    const text = await readModuleText(file);
    if (text === undefined) return undefined;
    const java = overrideDirs.flatMap((overrides) =>
      ['java', 'class'].map((extension) => `${overrides}/${name}.${extension}`),
    );
    return { text, file, hasJava: java.some((path) => existsSync(join(dir, path))) };
  };
}

/** A module may be anywhere in an archive: TLC's jar keeps the standard modules in `tla2sany/StandardModules`. */
function archiveFinder(file: string): FindModule {
  const archive = readFile(file).then((bytes) => readArchive(bytes, file));
  // Avoid an unhandled rejection. The error is reported when a module is looked up.
  archive.catch(() => undefined);
  return async (name) => {
    const files = await archive;
    const path = Array.from(files.keys()).find((entry) => basename(entry) === `${name}.tla`);
    if (path === undefined) return undefined;
    const location = join(file, path);
    const text = decodeText(files.get(path)?.() ?? new Uint8Array(), { file: location });
    return { text, file: location, hasJava: overrideDirs.some((dir) => files.has(`${dir}/${name}.class`)) };
  };
}

/**
 * Resolves a module or another specification file that is referenced from `dir`. Looks in `dir` first, and then in the
 * project's `specs/` directory, which is the nearest ancestor that contains `models.json`.
 *
 * @returns the file's path, or the path in `dir` if the file exists in neither directory
 */
export function specFile(dir: string, name: string): string {
  const local = join(dir, name);
  if (existsSync(local)) return local;
  const specs = ancestorWith('models.json', resolve(dir));
  return specs !== undefined && existsSync(join(specs, name)) ? join(specs, name) : local;
}

function ancestorWith(path: string, dir: string): string | undefined {
  if (existsSync(join(dir, path))) return dir;
  return dirname(dir) === dir ? undefined : ancestorWith(path, dirname(dir));
}

/** The path of a file in Synod's own `specs/` directory. */
export function bundledFile(name: string): string | undefined {
  const root = ancestorWith(join('specs', 'models.json'), dirname(fileURLToPath(import.meta.url)));
  return root !== undefined && existsSync(join(root, 'specs', name)) ? join(root, 'specs', name) : undefined;
}

/**
 * Reads a module file. Resolves to undefined if it does not exist.
 *
 * @throws InputError `no-module` if it is unreadable, `encoding` if it is not text
 */
export async function readModuleText(file: string): Promise<string | undefined> {
  try {
    return readTextSync(file);
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    if ((cause as { readonly code?: unknown }).code === 'ENOENT') return undefined;
    const message = `cannot read the module: ${describeFileError(cause)}`;
    throw new InputError('no-module', message, { file }, { cause });
  }
}
