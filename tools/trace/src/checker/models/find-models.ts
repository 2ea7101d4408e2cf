// Finds the models that the arguments of `synod check` name.
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { type Directives, parseDirectives } from '@synod/tla/internal';
import { readTextSync } from '@synod/tla/node';
import { walkFiles } from '@synod/validate/internal';
import { isDirectory } from '../../terminal/patterns.js';

export interface Model {
  readonly cfg: string;
  readonly module: string;
}

/** A file that an argument names or contains. */
export interface Entry {
  readonly file: string;
  /** The path below the argument, which decides the shard. */
  readonly name: string;
}

export const isModule = (path: string): boolean => /\.tla$/i.test(path);
export const isCfg = (path: string): boolean => /\.cfg$/i.test(path);
export const nameOf = (file: string): string => basename(file).slice(0, -4);

export function readDirectives(cfg: string): Directives {
  return parseDirectives(readTextSync(cfg), cfg);
}

export function listFiles(path: string): readonly Entry[] {
  if (!isDirectory(path)) return [{ file: path, name: basename(path) }];
  return Array.from(walkFiles(path, new Set(), false), (file) => ({ file, name: relative(path, file) }));
}

/** Pairs cfg files with modules. */
export class ModelFinder {
  readonly #listings = new Map<string, readonly string[]>();
  readonly #modules: readonly string[];

  /** @param modules those that the arguments name or contain */
  constructor(modules: readonly string[]) {
    this.#modules = modules;
  }

  /** The cfg files beside a module that belong to it, and those without a module if it stands for its directory. */
  cfgsOf(module: string): readonly string[] {
    const siblings = this.#list(dirname(module));
    const named = new Set(this.#modules.map((file) => resolve(file)));
    const areAllNamed = siblings.filter(isModule).every((file) => named.has(resolve(file)));
    return siblings.filter(isCfg).filter((cfg) => {
      const owner = this.moduleOf(cfg);
      // A cfg file with an error may be this module's.
      if (typeof owner !== 'string') return areAllNamed || (owner as InputError).code !== 'no-module';
      return resolve(owner) === resolve(module);
    });
  }

  /** Looks beside the cfg file, then in the parent directory, and then among the arguments. */
  moduleOf(cfg: string): string | Error {
    try {
      const { module: directive } = readDirectives(cfg);
      const wanted = directive?.value.replace(/\.tla$/i, '');
      const dir = join(dirname(cfg), dirname(wanted ?? ''));
      const fits = (file: string): boolean =>
        isModule(file) &&
        (wanted === undefined ? nameOf(cfg).startsWith(nameOf(file)) : nameOf(file) === basename(wanted));
      for (const place of wanted?.includes('/') === true ? [dir] : [dir, join(dir, '..'), undefined]) {
        const files = place === undefined ? this.#modules : this.#list(place);
        const [best, second] = files.filter(fits).toSorted((a, b) => nameOf(b).length - nameOf(a).length);
        if (best === undefined) continue;
        if (
          second === undefined ||
          nameOf(second) !== nameOf(best) ||
          realpathSync(second) === realpathSync(best)
        )
          return best;
        return new InputError(
          'no-module',
          `its module may be ${best} or ${second}: add "\\* synod: module PATH"`,
          { file: cfg },
        );
      }
      if (directive !== undefined)
        return new InputError('directive', `cannot find the module ${wanted}.tla`, directive.place);
      const message = `no module is named ${nameOf(cfg)}, or has a name that it begins with: add the comment "\\* synod: module NAME"`;
      return new InputError('no-module', message, { file: cfg });
    } catch (error) {
      return error as Error;
    }
  }

  #list(dir: string): readonly string[] {
    const listing =
      this.#listings.get(dir) ??
      (existsSync(dir) ? readdirSync(dir) : [])
        .filter((name) => !name.startsWith('.'))
        .toSorted()
        .map((name) => join(dir, name));
    this.#listings.set(dir, listing);
    return listing;
  }
}
