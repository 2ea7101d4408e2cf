// Pairs cfg files with modules.
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { InputError, type Place } from '@synod/tla';
import { configText, type Directives, parseDirectives } from '@synod/tla/internal';
import { readTextSync } from '@synod/tla/node/internal';
import { walkFiles } from '@synod/validate/internal';
import { isDirectory, isRegularFile } from '../../terminal/patterns.js';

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
export const defaultCfg = (module: string): string => `${module.slice(0, -4)}.cfg`;

/** A pipe has none, because it can be read only once. */
export function readDirectives(cfg: string): Directives {
  if (existsSync(cfg) && !isRegularFile(cfg)) return {};
  return parseDirectives(configText(readTextSync(cfg), cfg), cfg);
}

export function listFiles(path: string): readonly Entry[] {
  if (!isDirectory(path)) return [{ file: path, name: basename(path) }];
  return Array.from(walkFiles(path, new Set(), false), (file) => ({ file, name: relative(path, file) }));
}

export const moduleRemedy = (value: string): string => `add the comment "\\* synod: module ${value}"`;

export class ModelFinder {
  readonly #listings = new Map<string, readonly string[]>();
  readonly #modules: readonly string[];

  /** @param modules those that the arguments name or contain */
  constructor(modules: readonly string[], libraries: readonly string[] = []) {
    this.#modules = [...modules, ...libraries.filter(isDirectory).flatMap((dir) => this.list(dir))];
  }

  /** The module of a cfg file, or why it has none. A directive may name several. */
  modulesOf(cfg: string): readonly (string | Error)[] {
    try {
      const { module: directive } = readDirectives(cfg);
      if (directive === undefined) return [this.#moduleOf(cfg)];
      const names = new Set(directive.value.split(/, ?/).map((name) => name.replace(/\.tla$/i, '')));
      return Array.from(names, (name) => this.#moduleOf(cfg, name, directive.place));
    } catch (error) {
      return [error as Error];
    }
  }

  #moduleOf(cfg: string, wanted?: string, place?: Place): string | Error {
    const [best, ...rivals] = this.#candidates(cfg, wanted);
    const rival = best && rivals.find((file) => realpathSync(file) !== realpathSync(best));
    if (best !== undefined && rival === undefined) return best;
    if (best !== undefined)
      return new InputError('directive', `its module may be ${best} or ${rival}: ${moduleRemedy('./PATH')}`, {
        file: cfg,
      });
    if (wanted !== undefined)
      return new InputError('directive', `cannot find the module ${wanted}.tla`, place);
    return new InputError('no-module', 'no module fits its name', { file: cfg });
  }

  /** The modules that fit best. Those beside the cfg file come first, because many directories have an MC.tla. */
  #candidates(cfg: string, wanted: string | undefined): readonly string[] {
    const name = wanted === undefined ? nameOf(cfg) : basename(wanted);
    const dir = join(dirname(cfg), dirname(wanted ?? ''));
    const longest = (files: readonly string[]): readonly string[] => {
      const fitting = files.filter(
        (file) =>
          isModule(file) && (wanted === undefined ? name.startsWith(nameOf(file)) : name === nameOf(file)),
      );
      return fitting.filter((file) => fitting.every((other) => nameOf(other).length <= nameOf(file).length));
    };
    const beside = longest(this.list(dir));
    if (wanted?.includes('/') === true || beside.some((file) => nameOf(file) === name)) return beside;
    const above = this.list(join(dir, '..'));
    const elsewhere = longest([...above, ...this.#modules]);
    if (beside.length > 0)
      return [
        ...beside,
        ...elsewhere.filter((file) => nameOf(file) === name && !existsSync(defaultCfg(file))),
      ];
    return above.includes(elsewhere[0] ?? '') ? elsewhere.slice(0, 1) : elsewhere;
  }

  list(dir: string): readonly string[] {
    const listing =
      this.#listings.get(dir) ??
      namesIn(dir)
        .filter((name) => !name.startsWith('.'))
        .toSorted()
        .map((name) => join(dir, name));
    this.#listings.set(dir, listing);
    return listing;
  }
}

/** A directory near the arguments may be someone else's. */
function namesIn(dir: string): readonly string[] {
  try {
    return readdirSync(dir);
  } catch {
    return [];
  }
}
