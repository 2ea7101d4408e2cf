import { type Config, counted, InputError, type Place, type Substitution } from '@synod/tla';
import { type Expression, type Module, type Parameter, startOf } from '../parse/syntax.js';
import type { Modules } from './load-modules.js';
import { standardModules, standardOperators } from './load-modules.js';
import { arityOf, type Constant, callOf, type Entity, newDefinition, newScope, type Scope } from './scope.js';

/**
 * The replacements that a cfg file makes for constants and definitions. A `Config` of `@synod/tla` is one.
 */
export interface Overrides extends Partial<Pick<Config, 'substitutions' | 'places'>> {
  /** The names that are assigned values. A definition among them is made a constant. */
  readonly constants?: { readonly [name: string]: unknown };
}

/** The meaning of a name of the cfg file, and the place where it is replaced. */
interface Replaced {
  readonly entity: Entity;
  readonly isMeant: (entity: Entity, scope: Scope) => boolean;
}

type Replacement = Replaced & { readonly by: Entity };

/**
 * Puts what a cfg file says in the place of constants and definitions, as TLC does: without a module, what the root has
 * under the name, wherever it is used; with one, what that module has, in every instance of it.
 *
 * @returns the definitions that are given values, as constants
 * @throws InputError `cfg` for names that the modules do not have, another number of parameters, and an operator that is
 *   itself replaced
 */
export function override(
  root: Scope,
  { substitutions = [], constants = {} }: Overrides,
): readonly Constant[] {
  const values = new Map<Entity, Constant>();
  const ofValues = Object.keys(constants).flatMap((name): readonly Replacement[] => {
    const old = find(name, root);
    if (old?.entity.type !== 'definition' && old?.entity.type !== 'standard') return [];
    const { entity } = old;
    const span = entity.type === 'definition' ? entity.definition.span : startOf(root.module.file, name);
    const by: Constant = { type: 'constant', name, arity: 0, span };
    values.set(entity, by);
    return [{ ...old, by: valueFor(name, entity, by, root) }];
  });
  const ofOperators = substitutions.map((substitution): Replacement => {
    const { constant: name, operator, module, place } = substitution;
    const old = module === undefined ? find(name, root) : findIn(module, name, root, place);
    if (old === undefined) {
      const message = `${name} is replaced, but the module has no constant or definition of that name`;
      throw new InputError('cfg', message, place);
    }
    if (operator === 'TRUE' || operator === 'FALSE') {
      return { ...old, by: valueFor(name, old.entity, operator === 'TRUE', root) };
    }
    const named = operatorOf(substitution, root, substitutions);
    // The operator may have a value: `MyC = 5` beside `C <- MyC`.
    const by = values.get(named) ?? named;
    if (by.type === 'constant' && by.arity === 0) return { ...old, by: valueFor(name, old.entity, by, root) };
    checkArity(name, old.entity, operator, arityOf(by), place);
    return { ...old, by };
  });
  const replacements = [...ofOperators, ...ofValues];
  for (const scope of root.context.all) {
    for (const [name, entity] of scope.names) {
      const replacement = replacements.find(({ isMeant }) => isMeant(entity, scope));
      if (replacement !== undefined) scope.names.set(name, replacement.by);
    }
  }
  return [...values.values()];
}

/**
 * The entity that replaces `old` with a value. As in TLC, an operator then has that value for all arguments, so `Jump <- FALSE`
 * disables the action `Jump(k)`.
 */
function valueFor(name: string, old: Entity, value: Constant | boolean, { module, context }: Scope): Entity {
  const parameters = parametersOf(old);
  if (typeof value !== 'boolean' && parameters.length === 0) return value;
  const span = old.type === 'definition' ? old.definition.span : startOf(module.file, name);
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

/** The parameters of an operator, under names that cannot clash with a name in a module. */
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
    throw new InputError('cfg', `${operator} stands right of a \`<-\` and is itself replaced`, place);
  }
  const by = names.get(operator);
  if (by !== undefined && by.type !== 'variable' && by.type !== 'instance') return by;
  const message = `${name} is replaced by ${operator}, which is not an operator of the module`;
  throw new InputError('cfg', message, place);
}

/**
 * Finds what the root has under a name. `I!Name` is an operator of the root's own to TLC: another module that has the same I keeps
 * it as it is.
 */
function find(name: string, root: Scope): Replaced | undefined {
  const { all, scopes } = root.context;
  const path = /.!./.test(name) ? name.split('!') : [name];
  const last = path.pop() as string;
  let [owner, users]: [Scope, readonly Scope[]] = [root, [...scopes.values()]];
  for (const step of path) {
    const instance = owner.names.get(step);
    if (instance?.type !== 'instance') return undefined;
    const { module, context, names } = instance.scope;
    const having = all.filter((scope) => [...scope.names.values()].includes(instance));
    owner = instance.scope;
    if (having.some((scope) => !users.includes(scope))) {
      owner = newScope(module, context, new Map(names));
      const own = { ...instance, scope: owner };
      for (const user of users) {
        for (const [there, entity] of user.names) if (entity === instance) user.names.set(there, own);
      }
    }
    users = [owner];
  }
  const entity = owner.names.get(last);
  if (entity === undefined || entity.type === 'variable' || entity.type === 'instance') return undefined;
  if (owner === root) return { entity, isMeant: usesOf(name, entity, root) };
  return { entity, isMeant: (one, scope) => one === entity && scope === owner };
}

function findIn(module: string, name: string, root: Scope, place: Place): Replaced | undefined {
  const { modules, all } = root.context;
  if (!standardModules.has(module) && !modules.has(module)) {
    throw new InputError('cfg', `${name} is replaced in ${module}, which is not a module here`, place);
  }
  const standard = standardOperators.get(name);
  const owner = all.find((scope) => scope.module.name === module);
  const entity = standard?.module === module ? standard : owner?.names.get(name);
  if (entity?.type !== 'definition' && entity?.type !== 'standard') return undefined;
  return { entity, isMeant: (one) => isSame(one, entity) };
}

/**
 * Tells where a name of the root module is replaced: everywhere, also where an instance of its module refers to it; only `I!Name` is
 * another one. If the name comes from an INSTANCE, only its uses in the root's own scopes are, unless its module declares nothing.
 */
function usesOf(name: string, old: Entity, { context }: Scope): Replaced['isMeant'] {
  if (old.type !== 'definition') return (entity) => entity === old;
  const isFree = declaredBy(old.scope.module, context.modules).length === 0;
  if (!isFree && old.scope.context !== context) {
    return (entity, scope) => entity === old && scope.context === context;
  }
  return (entity, scope) => {
    if (entity === old) return true;
    // The names behind `I!` are in the scope of no module.
    const isOfModule = scope.context.scopes.get(scope.module.name) === scope;
    if (entity.type !== 'definition' || !isSame(entity, old) || !isOfModule) return false;
    return entity.scope.context === scope.context || (isFree && !scope.local.has(name));
  };
}

/** Whether two things are one, or what two instances have of one definition. */
function isSame(one: Entity, other: Entity): boolean {
  if (one.type !== 'definition' || other.type !== 'definition') return one === other;
  return one.definition.span === other.definition.span;
}

function checkArity(name: string, old: Entity, by: string, given: number | undefined, place?: Place): void {
  const needed = arityOf(old);
  if (needed === undefined || given === undefined || needed === given) return;
  const message = `${name} has ${counted(needed, 'parameter')} and is replaced by ${by}, which has ${given}`;
  throw new InputError('cfg', message, place);
}

/** The names of the constants and variables that a module declares, or has from those that it extends. */
export function declaredBy(module: Module | undefined, modules: Modules): string[] {
  if (module === undefined) return [];
  const own = module.units.flatMap((unit) => ('names' in unit ? unit.names.map(({ name }) => name) : []));
  return [...own, ...module.extends.flatMap(({ name }) => declaredBy(modules.get(name), modules))];
}
