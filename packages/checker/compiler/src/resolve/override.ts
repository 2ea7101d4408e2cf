import { type Config, InputError, type Place, type Substitution } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { type Expression, type Module, type Parameter, startOf } from '../parse/syntax.js';
import type { Modules } from './load-modules.js';
import { arityOf, type Constant, callOf, type Entity, newDefinition, newScope, type Scope } from './scope.js';
import { standardModules, standardOperators } from './standard-modules.js';

/**
 * The replacements that a cfg file makes for constants and definitions. A `Config` from `@synod/tla` satisfies this type.
 */
export interface Overrides extends Partial<Pick<Config, 'substitutions' | 'places'>> {
  /** The names that are assigned values. A definition that is assigned a value becomes a constant. */
  readonly constants?: { readonly [name: string]: unknown };
}

/** The entity that a name in the cfg file refers to, and a predicate that selects the uses to replace. */
interface Target {
  readonly entity: Entity;
  readonly matches: (entity: Entity, scope: Scope) => boolean;
}

type Replacement = Target & { readonly substitute: Entity };

/**
 * Applies the overrides of a cfg file as TLC does. An unqualified override replaces the root module's constant or
 * definition wherever it is used. An override with `[Module]` replaces that module's definition in all its instances.
 *
 * @returns the definitions that are assigned values, as constants
 * @throws InputError `cfg` for an unknown name, a wrong number of parameters, or a replacement that is itself replaced
 */
export function override(
  root: Scope,
  { substitutions = [], constants = {} }: Overrides,
): readonly Constant[] {
  const assignedConstants = new Map<Entity, Constant>();
  const valueReplacements = Object.keys(constants).flatMap((name): readonly Replacement[] => {
    const original = find(name, root);
    if (original?.entity.type !== 'definition' && original?.entity.type !== 'standard') return [];
    const { entity } = original;
    const span = entity.type === 'definition' ? entity.definition.span : startOf(root.module.file, name);
    const substitute: Constant = { type: 'constant', name, arity: 0, span };
    assignedConstants.set(entity, substitute);
    return [{ ...original, substitute: valueFor(name, entity, substitute, root) }];
  });
  const operatorReplacements = substitutions.map((substitution): Replacement => {
    const { constant: name, operator, module, place } = substitution;
    const original = module === undefined ? find(name, root) : findIn(module, name, root, place);
    if (original === undefined) {
      const message = `cannot override ${name}: the module has no constant or definition with that name`;
      throw new InputError('cfg', message, place);
    }
    if (operator === 'TRUE' || operator === 'FALSE') {
      return { ...original, substitute: valueFor(name, original.entity, operator === 'TRUE', root) };
    }
    const named = operatorOf(substitution, root, substitutions);
    // The operator may itself be assigned a value: `MyC = 5` together with `C <- MyC`.
    const substitute = assignedConstants.get(named) ?? named;
    if (substitute.type === 'constant' && substitute.arity === 0)
      return { ...original, substitute: valueFor(name, original.entity, substitute, root) };
    checkArity(name, original.entity, operator, arityOf(substitute), place);
    return { ...original, substitute };
  });
  const replacements = [...operatorReplacements, ...valueReplacements];
  for (const scope of root.context.all) {
    for (const [name, entity] of scope.names) {
      const replacement = replacements.find(({ matches }) => matches(entity, scope));
      if (replacement !== undefined) scope.names.set(name, replacement.substitute);
    }
  }
  return [...assignedConstants.values()];
}

/**
 * The entity that replaces `original` with a value. As in TLC, an operator then has that value for all arguments, so `Jump <- FALSE`
 * disables the action `Jump(k)`.
 */
function valueFor(
  name: string,
  original: Entity,
  value: Constant | boolean,
  { module, context }: Scope,
): Entity {
  const parameters = parametersOf(original);
  if (typeof value !== 'boolean' && parameters.length === 0) return value;
  const span = original.type === 'definition' ? original.definition.span : startOf(module.file, name);
  const scope = newScope(module, context);
  let body: Expression;
  if (typeof value === 'boolean') body = { type: 'literal', value, span };
  else {
    scope.names.set(value.name, value);
    body = callOf(value.name, [], span);
  }
  // A copy of the span, because `isSame` identifies a definition by its span.
  return {
    type: 'definition',
    definition: newDefinition(name, body, parameters, { ...span }),
    scope,
    ofInstances: 0,
  };
}

/**
 * An operator's own parameters, renamed so that they cannot clash with a name in a module. The first `ofInstances`
 * parameters belong to enclosing instances, and are skipped.
 */
function parametersOf(operator: Entity): readonly Parameter[] {
  const arities =
    operator.type === 'definition'
      ? operator.definition.parameters.slice(operator.ofInstances).map(({ arity }) => arity)
      : new Array<number>(arityOf(operator) ?? 0).fill(0);
  return arities.map((arity, index) => ({ name: `${index + 1}!`, arity }));
}

function operatorOf(substitution: Substitution, { names }: Scope, all: readonly Substitution[]): Entity {
  const { constant: name, operator, place } = substitution;
  if (all.some((other) => other.module === undefined && other.constant === operator)) {
    throw new InputError(
      'cfg',
      `${operator} is on the right of a \`<-\`, so it cannot be overridden itself`,
      place,
    );
  }
  const substitute = names.get(operator);
  if (substitute !== undefined && substitute.type !== 'variable' && substitute.type !== 'instance')
    return substitute;
  const message = `cannot override ${name} with ${operator}, which is not an operator of the module: define it there, or give a value with \`${name} = …\``;
  throw new InputError('cfg', message, place);
}

/**
 * Finds a name in the root module. TLC treats `I!Name` as an operator of the root module, so overriding it does
 * not affect other modules that use the instance I.
 */
function find(name: string, root: Scope): Target | undefined {
  const { all, scopes } = root.context;
  const path = /.!./.test(name) ? name.split('!') : [name];
  const last = path.pop() as string;
  let [owner, referrers]: [Scope, readonly Scope[]] = [root, [...scopes.values()]];
  for (const step of path) {
    const instance = owner.names.get(step);
    if (instance?.type !== 'instance') return undefined;
    const { module, context, names } = instance.scope;
    const sharing = all.filter((scope) => [...scope.names.values()].includes(instance));
    owner = instance.scope;
    if (sharing.some((scope) => !referrers.includes(scope))) {
      owner = newScope(module, context, new Map(names));
      const copy = { ...instance, scope: owner };
      for (const referrer of referrers) {
        for (const [alias, entity] of referrer.names)
          if (entity === instance) referrer.names.set(alias, copy);
      }
    }
    referrers = [owner];
  }
  const entity = owner.names.get(last);
  if (entity === undefined || entity.type === 'variable' || entity.type === 'instance') return undefined;
  if (owner === root) return { entity, matches: replacedUses(name, entity, root) };
  return { entity, matches: (candidate, scope) => candidate === entity && scope === owner };
}

/** Whether a name in a cfg file is that of a constant or a definition. */
export function hasTarget(name: string, root: Scope): boolean {
  return find(name, root) !== undefined;
}

function findIn(module: string, name: string, root: Scope, place: Place): Target | undefined {
  const { modules, all } = root.context;
  if (!standardModules.has(module) && !modules.has(module)) {
    throw new InputError(
      'cfg',
      `cannot override ${name} in ${module}: the specification does not use that module`,
      place,
    );
  }
  const standard = standardOperators.get(name);
  const owner = all.find((scope) => scope.module.name === module);
  const entity = standard?.module === module ? standard : owner?.names.get(name);
  if (entity?.type !== 'definition' && entity?.type !== 'standard') return undefined;
  return { entity, matches: (candidate) => isSame(candidate, entity) };
}

/**
 * Determines which uses of a name in the root module are replaced. If the root defines the name or inherits it through
 * EXTENDS, all uses are replaced, including those inside instances of the defining module, but not `I!Name` itself.
 * If the name comes from an INSTANCE of a module with constants or variables, only the uses in the root's scopes are
 * replaced.
 */
function replacedUses(name: string, original: Entity, { context }: Scope): Target['matches'] {
  if (original.type !== 'definition') return (entity) => entity === original;
  const declaresNothing = declaredBy(original.scope.module, context.modules).length === 0;
  if (!declaresNothing && original.scope.context !== context) {
    return (entity, scope) => entity === original && scope.context === context;
  }
  return (entity, scope) => {
    if (entity === original) return true;
    // Qualified names (`I!Name`) are not looked up in a module scope.
    const isModuleScope = scope.context.scopes.get(scope.module.name) === scope;
    if (entity.type !== 'definition' || !isSame(entity, original) || !isModuleScope) return false;
    return entity.scope.context === scope.context || (declaresNothing && !scope.local.has(name));
  };
}

/** Whether two entities are identical, or are two instances' copies of one definition. */
function isSame(candidate: Entity, other: Entity): boolean {
  if (candidate.type !== 'definition' || other.type !== 'definition') return candidate === other;
  return candidate.definition.span === other.definition.span;
}

function checkArity(
  name: string,
  original: Entity,
  substitute: string,
  actual: number | undefined,
  place?: Place,
): void {
  const expected = arityOf(original);
  if (expected === undefined || actual === undefined || expected === actual) return;
  const message = `cannot override ${name}, which has ${counted(expected, 'parameter')}, with ${substitute}, which has ${actual}`;
  throw new InputError('cfg', message, place);
}

/** The names of the constants and variables that a module declares or inherits through EXTENDS. */
export function declaredBy(module: Module | undefined, modules: Modules): string[] {
  if (module === undefined) return [];
  const declared = module.units.flatMap((unit) =>
    'names' in unit ? unit.names.map(({ name }) => name) : [],
  );
  return [...declared, ...module.extends.flatMap(({ name }) => declaredBy(modules.get(name), modules))];
}
