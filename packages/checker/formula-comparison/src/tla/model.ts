// Opens the TLA+ that a specification in code transcribes.
import type { Expression, Modules } from '@synod/compiler';
import { link, type OpenModule, subexpressions, withOpenConstants } from '@synod/compiler/internal';
import { type Config, InputError, parseConfig } from '@synod/tla';

export const noConfig: Config = parseConfig('', 'the model');

/**
 * Leaves the declared constants open, and the overridden definitions that the code takes as constants.
 *
 * @param constants those of the code
 * @param isModel whether the code transcribes the root module, and not only one that it extends
 */
export function openModule(
  modules: Modules,
  root: string,
  config: Config,
  constants: readonly string[],
  isModel: boolean,
): OpenModule {
  const { names } = link(modules, root).scope;
  const substitutions = config.substitutions.filter(({ constant, operator, module }) => {
    const target = module === undefined ? names.get(constant) : undefined;
    if (constants.includes(constant) && module === undefined) return false;
    return (
      constants.includes(operator) ||
      constants.includes(constant) ||
      (target?.type === 'constant' ? target.arity > 0 : isModel)
    );
  });
  // Code may write `None = None` as that model value. Any other value is the model's.
  const isFixed = ([name, value]: [string, unknown]): boolean =>
    value === Symbol.for(name) && names.get(name)?.type !== 'constant' && !constants.includes(name);
  const fixed = new Map(Object.entries(config.constants).filter(isFixed));
  const overrides = {
    ...config,
    constants: { ...Object.fromEntries(constants.map((name) => [name, false])), ...config.constants },
    // The same override in an instance means the same constant.
    substitutions: substitutions.map((one) =>
      constants.includes(one.constant) && !constants.includes(one.operator)
        ? { ...one, operator: one.constant }
        : one,
    ),
  };
  return withOpenConstants(modules, root, overrides, fixed);
}

const nodesOf = (e: Expression): readonly Expression[] => [e, ...subexpressions(e).flatMap(nodesOf)];

const nameOf = (e: Expression | undefined): string => (e?.type === 'apply' ? e.name : '');

/** The uses of an instance in the module's definitions and theorems, each with the names of the sets of its arguments. */
export function usesOf(
  { scope }: OpenModule,
  instance: string,
): readonly { readonly name: string; readonly sets: readonly (string | undefined)[] }[] {
  const units = [...scope.context.scopes.values()].flatMap(({ module }) => module.units);
  return units.flatMap((unit) => {
    const nodes = 'body' in unit ? nodesOf(unit.body) : [];
    const bounds = nodes.flatMap((e) => (e.type === 'all' ? e.bounds : []));
    const setOf = (argument: Expression): string | undefined =>
      nameOf(bounds.find(({ names }) => names.includes(nameOf(argument)))?.set) || undefined;
    return nodes.flatMap((e) =>
      e.type === 'apply' && e.path.join() === instance
        ? [{ name: e.name, sets: e.arguments.map(setOf) }]
        : [],
    );
  });
}

/** The cfg file that selects a definition as the specification, if it is one. */
export function specificationNamed(module: OpenModule, name: string): Config | undefined {
  const config = { ...noConfig, specification: name };
  try {
    module.behaviour(config);
    return config;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return undefined;
  }
}
