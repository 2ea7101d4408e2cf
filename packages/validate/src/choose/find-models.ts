// Finds the user's models that a module's name may mean.
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { ValidationContext } from '../context.js';

/** The options that open a model. Without `cfg`, it has the module's own. */
export interface OwnModel {
  readonly spec: string;
  readonly cfg?: string;
  readonly library: readonly string[];
  /** The module that the trace names: `spec`, or one that it extends. */
  readonly named: string;
}

export const cfgOf = ({ spec, cfg }: Pick<OwnModel, 'spec' | 'cfg'>): string =>
  cfg ?? `${spec.replace(/\.tla$/i, '')}.cfg`;

/** The first module of that name in `near` or a library directory, or else all in the directories of the models. */
export function findNamedModules(
  name: string,
  near: readonly string[],
  { options: { library = [] }, host: { moduleDirs = [] } }: ValidationContext,
): readonly string[] {
  const filesIn = (dirs: readonly string[]): readonly string[] =>
    dirs.flatMap((dir) => [join(dir, `${name}.tla`), join(dir, `${name}.TLA`)].find(existsSync) ?? []);
  const [first] = filesIn([...near, ...library]);
  return first === undefined ? filesIn(moduleDirs) : [first];
}

const pathsOf = (model: OwnModel): string => [resolve(model.spec), resolve(cfgOf(model))].join();

/**
 * The models of the command that are or extend the module. If `NAME.tla` with `NAME.cfg` is among them, it is the only
 * one, and if none fits, it is the fallback.
 */
export function findModels(name: string, dir: string, context: ValidationContext): readonly OwnModel[] {
  const { library = [] } = context.options;
  const { models = [], moduleDirs = [] } = context.host;
  const defaults = findNamedModules(name, [dir], context).map((spec) => ({
    spec,
    named: spec,
    library: [...library, ...moduleDirs],
  }));
  const fitting = (among: typeof models): readonly OwnModel[] =>
    among.flatMap(({ module: spec, cfg, extended }) => {
      const named = extended.find((file) => basename(file).slice(0, -4) === name);
      return named === undefined ? [] : { spec, cfg, named, library };
    });
  const [only, other] = defaults.map(pathsOf);
  const preferred = fitting(models).filter((model) => other === undefined && pathsOf(model) === only);
  const included = fitting(models.filter(({ isExcluded }) => !isExcluded));
  return [preferred, included].find(({ length }) => length > 0) ?? defaults;
}
