// Finds the user's models that a module's name may mean.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ValidationContext } from '../context.js';
import { realPath } from '../find/walk-files.js';

/** The options that open a model. Without `cfg`, it has the module's own. */
export interface OwnModel {
  readonly spec: string;
  readonly cfg?: string;
  readonly libraries: readonly string[];
  /** The module that the trace names: `spec`, or one that it extends. */
  readonly named: string;
}

export const cfgOf = ({ spec, cfg }: Pick<OwnModel, 'spec' | 'cfg'>): string =>
  cfg ?? `${spec.replace(/\.tla$/i, '')}.cfg`;

/** The first module of that name in `near` or a library directory, or else all in the directories of the models. */
export function findNamedModules(
  name: string,
  near: readonly string[],
  { options: { libraries = [] }, host: { moduleDirs = [] } }: ValidationContext,
): readonly string[] {
  const filesIn = (dirs: readonly string[]): readonly string[] =>
    dirs.flatMap((dir) => [join(dir, `${name}.tla`), join(dir, `${name}.TLA`)].find(existsSync) ?? []);
  const [first] = filesIn([...near, ...libraries]);
  return first === undefined ? filesIn(moduleDirs) : [first];
}

const real = (file: string): string => realPath(file) ?? file;
const pathsOf = (model: OwnModel): string => [model.spec, cfgOf(model)].map(real).join();

/**
 * The models of the command that are or extend the module. If `NAME.tla` with `NAME.cfg` is among them, it is the only
 * one, and if none fits, it is the fallback. A model of a namesake does not fit.
 */
export function findModels(name: string, dir: string, context: ValidationContext): readonly OwnModel[] {
  const { libraries = [] } = context.options;
  const { models = [], moduleDirs = [] } = context.host;
  const modules = new Map(findNamedModules(name, [dir], context).map((file) => [real(file), file]));
  const defaults = Array.from(modules.values(), (spec) => ({
    spec,
    named: spec,
    libraries: [...libraries, ...moduleDirs],
  }));
  const fitting = (among: typeof models): readonly OwnModel[] =>
    among.flatMap(({ module: spec, cfg, extended }) => {
      const named = extended.find((file) => modules.has(real(file)));
      return named === undefined ? [] : { spec, cfg, named, libraries };
    });
  const [only, other] = defaults.map(pathsOf);
  const preferred = fitting(models).filter((model) => other === undefined && pathsOf(model) === only);
  const correct = fitting(models.filter(({ fitsOnlyAsDefault }) => !fitsOnlyAsDefault));
  return [preferred.slice(0, 1), correct].find(({ length }) => length > 0) ?? defaults;
}
