// The definitions of a module, and which of them the cfg file's formulas use.
import type { Definition, Expression, Modules, Unit } from '@synod/compiler';
import { subexpressions } from '@synod/compiler/internal';
import { extendedModules, type OpenedModule, parseAppliedName } from '@synod/state-space/internal';

export function unitsOf(modules: Modules, root: string): readonly Unit[] {
  const extended = extendedModules(modules, root).flatMap((name) => modules.get(name) ?? []);
  return extended.flatMap(({ isBuiltIn, units }) => (isBuiltIn === true ? [] : units));
}

export function definitionsOf(modules: Modules, root: string): ReadonlyMap<string, Definition> {
  return new Map(
    unitsOf(modules, root).flatMap((unit) =>
      unit.type === 'definition' ? [[unit.name, unit] as const] : [],
    ),
  );
}

/** The named definitions and their transitive dependencies, with those of instances as `V!Spec`. */
export function usedBy(
  roots: readonly (string | Expression)[],
  definitions: ReadonlyMap<string, Definition>,
): ReadonlySet<string> {
  const used = new Set<string>();
  const use = (name: string): void => {
    if (used.has(name)) return;
    used.add(name);
    const definition = definitions.get(name);
    if (definition !== undefined) visit(definition.body);
  };
  const visit = (expression: Expression): void => {
    if (expression.type === 'apply') use([...expression.path, expression.name].join('!'));
    for (const part of subexpressions(expression)) visit(part);
  };
  for (const root of roots) {
    if (typeof root === 'string') use(root);
    else visit(root);
  }
  return used;
}

/** The definitions of an instance that the cfg file's properties use: `Safe`, if one is `V!Safe`. */
export function formulasOfInstance(
  instance: string,
  { modules, root, config }: OpenedModule,
): readonly string[] {
  const prefix = `${parseAppliedName(instance).name}!`;
  const used = [...usedBy(config?.properties ?? [], definitionsOf(modules, root))];
  return used.flatMap((name) => (name.startsWith(prefix) ? [name.slice(prefix.length)] : []));
}
