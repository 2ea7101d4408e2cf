// TLC replaces TLA+ definitions with Java methods that it finds on its class path. Synod cannot run them, and would
// check the definitions instead, which are often placeholders.

import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { InputError } from '@synod/tla';
import { readArchive } from '@synod/tla/node/internal';
import { isImplementedModule, type Modules } from '../resolve/load-modules.js';
import { standardOperators } from '../resolve/standard-modules.js';
import { readClassFile } from './class-file.js';

/** A directory or archive in which TLC would look for classes. */
interface ClassPathEntry {
  readonly path: string;
  /** Returns a reader for the class of the given name, such as `tlc2/TLC`, if the entry has it. */
  readonly find: (name: string) => (() => Uint8Array) | undefined;
}

/**
 * Rejects the overrides that TLC would load, except those of the standard and community modules.
 *
 * @param files the path of each module of the specification, by name; undefined for a built-in module
 * @param dir the root module's directory
 * @throws InputError `java-override`
 */
export async function rejectJavaOverrides(
  modules: Modules,
  files: ReadonlyMap<string, string | undefined>,
  dir: string,
  libraries: readonly string[],
): Promise<void> {
  const besideModules = [...files].flatMap(([name, file]) =>
    file === undefined ? [] : [dirname(file), join(dirname(file), `${name}.jar`)],
  );
  const classPath = [...new Set([dir, ...besideModules, ...libraries])].flatMap(openEntry);
  const annotated = await annotatedOverrides(classPath);
  for (const module of files.keys()) {
    const file = (await namedOverride(module, modules, classPath)) ?? annotated.get(module);
    if (file === undefined) continue;
    const message = `TLC overrides operators of module ${module} with the Java class ${basename(file)}, which Synod cannot run. Check the model with "synod tlc", or remove the class to check the TLA+ definitions`;
    throw new InputError('java-override', message, { file });
  }
}

function openEntry(path: string): readonly ClassPathEntry[] {
  const stats = statOf(path);
  if (stats === undefined) return [];
  if (stats.isDirectory()) {
    const find: ClassPathEntry['find'] = (name) => {
      const file = join(path, `${name}.class`);
      return statOf(file)?.isFile() === true ? () => readFileSync(file) : undefined;
    };
    return [{ path, find }];
  }
  const archive = readArchive(readFileSync(path), path);
  return [{ path, find: (name) => archive.get(`${name}.class`) }];
}

/** Undefined for a path that does not exist, which includes the directory of a module inside an archive. */
function statOf(path: string): ReturnType<typeof statSync> {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

/** Finds an overriding class that is named after the module: in the default package, or in one of TLC's packages. */
async function namedOverride(
  module: string,
  modules: Modules,
  classPath: readonly ClassPathEntry[],
): Promise<string | undefined> {
  for (const { path, find } of classPath) {
    for (const name of [module, `tlc2/module/${module}`, `tlc2/overrides/${module}`]) {
      const read = find(name);
      if (read === undefined) continue;
      // TLC's own classes do not depend on the specification's libraries.
      if (name !== module && (find('tlc2/TLC') !== undefined || (await isImplementedModule(module))))
        continue;
      const file = join(path, `${name}.class`);
      if (overridesOperator(readClassFile(read(), file), operatorsOf(module, modules))) return file;
    }
  }
  return undefined;
}

function overridesOperator(
  { methods, classes, modules }: ReturnType<typeof readClassFile>,
  operators: ReadonlySet<string>,
): boolean {
  // An annotation or TLC's registry can bind a method to another name, as `Plus` is bound to `+`.
  const mayRename =
    modules.length > 0 ||
    classes.some((name) => name.endsWith('/TLARegistry')) ||
    [...operators].some((name) => /\W/.test(name));
  return methods.some(
    ({ name, descriptor }) => operators.has(name) || (mayRename && descriptor.includes('Ltlc2/value/')),
  );
}

/** The operators of a module and of its dependencies. */
function operatorsOf(root: string, modules: Modules): ReadonlySet<string> {
  const names = new Set([root]);
  for (const name of names) for (const needed of modules.get(name)?.needs ?? []) names.add(needed.name);
  const units = [...names].flatMap((name) => modules.get(name)?.units ?? []);
  return new Set([
    ...units.flatMap((unit) => (unit.type === 'definition' ? unit.name : [])),
    ...[...standardOperators].flatMap(([name, { module }]) => (names.has(module) ? name : [])),
  ]);
}

/** The classes that a `TLCOverrides` index lists, by the modules that their annotations name. */
async function annotatedOverrides(
  classPath: readonly ClassPathEntry[],
): Promise<ReadonlyMap<string, string>> {
  const index = 'tlc2/overrides/TLCOverrides';
  const listed = classPath.flatMap(({ path, find }) => {
    const read = find(index);
    return read === undefined ? [] : readClassFile(read(), join(path, `${index}.class`)).classes;
  });
  const overrides = new Map<string, string>();
  for (const name of new Set(listed)) {
    const [, community] = /^tlc2\/overrides\/(\w+)$/.exec(name) ?? [];
    if (community !== undefined && (await isImplementedModule(community))) continue;
    for (const { path, find } of classPath) {
      const [read, file] = [find(name), join(path, `${name}.class`)];
      if (read === undefined) continue;
      for (const module of readClassFile(read(), file).modules) overrides.set(module, file);
    }
  }
  return overrides;
}
