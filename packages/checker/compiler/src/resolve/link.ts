import { counted, InputError } from '@synod/tla';
import { memo } from '../formula/formula.js';
import {
  boundBy,
  type Definition,
  type Expression,
  type Instance,
  type Module,
  type Parameter,
  type Span,
  type Statement,
  subexpressions,
  type Unit,
  wrongAt,
} from '../parse/syntax.js';
import type { Modules } from './load-modules.js';
import { isRefused, standardModules, standardOperators } from './load-modules.js';
import { asLambda, namesIn } from './look-up.js';
import { declaredBy, type Overrides, override } from './override.js';
import {
  type Constant,
  type Context,
  callOf,
  type DefinitionEntity,
  declare,
  type Entity,
  type InstanceContext,
  importNames,
  isBefore,
  type Names,
  namedBy,
  newDefinition,
  newScope,
  type Scope,
  unknownName,
  writtenName,
} from './scope.js';

/** A module with all its names resolved. */
export interface Linked {
  readonly scope: Scope;
  /** In the order of their declaration; an entity's index counts here. */
  readonly variables: readonly string[];
  /** Those that need a value: what is replaced is not among them, a definition that is given one is. */
  readonly constants: readonly Constant[];
  /** Of the root and of what it extends, not of its instances. */
  readonly assumptions: readonly { readonly scope: Scope; readonly statement: Statement }[];
}

/**
 * Resolves the names of a module: of its own units, and of what it has from EXTENDS and INSTANCE. The definitions of an INSTANCE
 * with parameters, or in a LET, have these as their first ones; `lookUp` gives them their arguments.
 *
 * @param overrides what a cfg file puts in the place of constants and definitions: they are gone from the result
 * @throws InputError `tla-unknown-module`, `tla-duplicate`, `tla-unknown-name` (a parameter that INSTANCE leaves open),
 *   `cfg` for overrides of what there is not
 */
export function link(modules: Modules, root: string, overrides: Overrides = {}): Linked {
  const variables: string[] = [];
  const context: Context = {
    modules,
    builtIn: new Map(),
    named: namedBy(modules),
    all: [],
    instances: [],
    warnings: new Set(),
    scopes: new Map(),
    formals: [],
    path: '',
    given: new Map(),
    declared: (type, { name, arity, span }) =>
      type === 'variable' ? { type, name, index: variables.push(name) - 1 } : { type, name, arity, span },
  };
  const scope = linkModule(root, context);
  const assumptions = [...context.scopes.values()].flatMap((owner) =>
    owner.statements.flatMap((one) => (one.type === 'assume' ? { scope: owner, statement: one } : [])),
  );
  const withValues = override(scope, overrides);
  const left = [...scope.names.values()].filter((entity) => entity.type === 'constant');
  const constants = [...new Set([...left, ...withValues])];
  return { scope, variables, constants, assumptions };
}

function linkModule(name: string, from: Context): Scope {
  const module = from.modules.get(name);
  if (module === undefined) throw new InputError('tla-unknown-module', `there is no module ${name}`);
  // Those of ours declare nothing: they mean the same in every instance.
  const context = module.isBuiltIn === true ? { ...from, scopes: from.builtIn, formals: [], path: '' } : from;
  return context.scopes.get(module.name) ?? scopeOf(module, context);
}

/** @param around the names that a module within another one can use of that */
function scopeOf(module: Module, context: Context, around: Names = []): Scope {
  const scope = newScope(module, context);
  for (const [name, entity] of around) {
    scope.names.set(name, entity);
    scope.local.add(name);
  }
  for (const extended of module.extends) {
    importNames(scope, exportsOf(extended.name, context), extended.span);
    const { nested } = context.scopes.get(extended.name) ?? { nested: [] };
    for (const [name, inner] of nested) scope.nested.set(name, inner);
  }
  module.units.forEach((unit, index) => {
    for (const { module: inner, before } of module.nested) {
      if (before === index) scope.nested.set(inner.name, { module: inner, names: new Map(scope.names) });
    }
    addUnit(scope, unit);
  });
  context.scopes.set(module.name, scope);
  return scope;
}

/** The names that a module passes on: one within a scope, or any other. */
function exportsOf(name: string, context: Context, from?: Scope): Names {
  const inner = from?.nested.get(name);
  const isText = inner !== undefined || context.modules.has(name);
  if (!isText && standardModules.has(name)) return standardNames(name);
  const { names, local } = inner ? scopeOf(inner.module, context, inner.names) : linkModule(name, context);
  return [...names].filter(([exported]) => !local.has(exported));
}

function standardNames(module: string): readonly (readonly [string, Entity])[] {
  const own = [...standardOperators].filter(([, operator]) => operator.module === module);
  return (standardModules.get(module)?.extends ?? []).flatMap(standardNames).concat(own);
}

function addUnit(scope: Scope, unit: Unit): void {
  const { given, declared } = scope.context;
  switch (unit.type) {
    case 'constants':
    case 'variables':
      for (const written of unit.names) {
        const name = { arity: 0, ...written };
        const kind = unit.type === 'constants' ? 'constant' : 'variable';
        const key = `${kind} ${name.name} ${name.arity}`;
        const entity = memo(given, key, () => declared(kind, name));
        declare(scope, name.name, entity, name.span);
      }
      return;
    case 'definition':
      if (unit.local) scope.local.add(unit.name);
      declare(scope, unit.name, meaningOf(scope, unit), unit.span);
      return;
    case 'assume':
    case 'theorem': {
      const { name, body, span } = unit;
      const definition = newDefinition(name ?? '', body, [], span);
      addInstancesInLets(scope, definition);
      scope.statements.push(unit);
      if (name !== undefined) declare(scope, name, inInstance(definition, scope), span);
      return;
    }
    case 'instance':
      addInstance(scope, unit);
  }
}

function meaningOf(scope: Scope, written: Definition): Entity {
  const { name, parameters } = written;
  const { name: module } = scope.module;
  const standard = standardOperators.get(name);
  if (standard?.module === module && standard.arity === parameters.length) return standard;
  if (isRefused(module, name)) return { type: 'unsupported', construct: `\`${name}\` of ${module}` };
  if (written.hasInstances === true) addInstancesInLets(scope, written);
  return inInstance(written, scope);
}

/**
 * Links the module of an INSTANCE. One with a name is declared; of one without, the scope has what it passes on.
 *
 * @param locals the names around it that it uses, if it stands in a LET: they are parameters that nobody writes
 */
function addInstance(scope: Scope, instance: Instance, locals: readonly Parameter[] = []): void {
  const { name, module, span, local, parameters, substitutions } = instance;
  const inner = contextOf(scope, instance, [...locals, ...parameters]);
  const exported = new Map(exportsOf(module, inner, scope));
  const given = new Set<Entity | undefined>(inner.given.values());
  for (const [index, { name: replaced }] of substitutions.entries()) {
    if (substitutions.findIndex((one) => one.name === replaced) < index) {
      throw wrongAt(span, `WITH has two values for \`${replaced}\``, 'tla-duplicate');
    }
    if (!given.has(exported.get(replaced))) {
      throw unknownName(replaced, span, ` as a constant or variable of ${module}, as WITH needs it`);
    }
  }
  inner.instances.push(inner);
  if (name === undefined) {
    // Declarations of the module are given here, and not passed on.
    const others = [...exported].filter(([, entity]) => !given.has(entity));
    return importNames(scope, others, span, instance);
  }
  if (local) scope.local.add(name);
  const inside = newScope(scope.module, inner, exported);
  const ofInstances = scope.context.formals.length;
  const takes = { arity: parameters.length, ofInstances, locals: locals.map((one) => one.name) };
  declare(scope, name, { type: 'instance', name, scope: inside, ...takes }, span);
}

/** In an instance, each constant and variable is what WITH says, or what has its name where the INSTANCE stands. */
function contextOf(around: Scope, instance: Instance, parameters: readonly Parameter[]): InstanceContext {
  const { name: own, module, span, substitutions } = instance;
  const outer = around.context;
  const path = own === undefined ? outer.path : `${outer.path}${writtenName(own)}!`;
  return {
    ...outer,
    instance,
    around,
    scopes: new Map(),
    // Nobody can write such a name, so that nothing within the module hides it.
    formals: [...outer.formals, ...parameters.map(({ name, arity }) => ({ name: path + name, arity }))],
    path,
    given: new Map(),
    declared: (kind, { name, arity }) => {
      const written = substitutions.find((one) => one.name === name)?.value;
      if (written === undefined && !around.names.has(name) && !parameters.some((one) => one.name === name)) {
        throw unknownName(name, span, `, but it is a ${kind} of ${module}: add it to WITH`);
      }
      const value = written ?? callOf(name, [], span);
      const operator = arity === 0 ? { parameters: [], body: value } : asLambda(value, arity);
      if (operator?.parameters.length !== arity) {
        const message = `\`${name}\` has ${counted(arity, 'parameter')}: WITH needs an operator for it`;
        throw wrongAt(value.span, message, 'tla-arity');
      }
      const definition = newDefinition(name, operator.body, operator.parameters);
      const isFixed = ![...namesIn(value)].some((used) => {
        const entity = around.names.get(used);
        const isLifted = entity !== undefined && 'ofInstances' in entity && entity.ofInstances > 0;
        return isLifted || parameters.some((one) => one.name === used);
      });
      const entity = inInstance(definition, around, isFixed ? [] : [...outer.formals, ...parameters]);
      const type = isFixed && arity === 0 ? 'substituted' : 'definition';
      return { ...entity, type, standsFor: kind };
    },
  };
}

/**
 * A definition with the parameters of the instances around it in front: `I(x) == INSTANCE M` makes of each `Op(a)` of M an
 * `I!Op(x, a)`.
 */
export function inInstance(
  definition: Definition,
  scope: Scope,
  formals: readonly Parameter[] = scope.context.formals,
): DefinitionEntity {
  const { name, recursive, span } = definition;
  const parameters = [...formals, ...definition.parameters];
  const entity = { type: 'definition', scope, ofInstances: formals.length } as const;
  if (!recursive || formals.length === 0) return { ...entity, definition: { ...definition, parameters } };
  // A function that applies itself is one for each choice of the parameters.
  const body: Expression = { type: 'let', definitions: [definition], body: callOf(name, [], span), span };
  return { ...entity, definition: { ...definition, parameters, body, recursive: false } };
}

function addInstancesInLets(
  scope: Scope,
  { parameters, body }: Pick<Definition, 'parameters' | 'body'>,
): void {
  const look = (expression: Expression, around: readonly Parameter[]): void => {
    if (expression.type !== 'let') {
      const inner = [...around, ...boundBy(expression).map((name) => ({ name, arity: 0 }))];
      return subexpressions(expression).forEach((part) => look(part, inner));
    }
    const { definitions, instances = [] } = expression;
    const knownTo = (user: Span): readonly Parameter[] => {
      const before = definitions.filter(({ span }) => isBefore(span, user));
      return [...around, ...before.map((one) => ({ name: one.name, arity: one.parameters.length }))];
    };
    for (const instance of instances) {
      const inner = knownTo(instance.span);
      for (const { value } of instance.substitutions) look(value, [...inner, ...instance.parameters]);
      addInstance(scope, { ...instance, local: true }, localsOf(instance, inner, scope));
    }
    for (const one of definitions) look(one.body, [...knownTo(one.span), ...one.parameters]);
    look(expression.body, knownTo(expression.body.span));
  };
  look(body, parameters);
}

/** The local names that an INSTANCE uses, in WITH or since the module declares them. */
function localsOf(
  { parameters, module, substitutions }: Instance,
  around: readonly Parameter[],
  { names, context: { modules } }: Scope,
): readonly Parameter[] {
  const used = new Set(declaredBy(modules.get(module), modules));
  for (const { name } of substitutions) used.delete(name);
  for (const name of substitutions.flatMap(({ value }) => [...namesIn(value)])) {
    const entity = names.get(name);
    for (const one of entity?.type === 'instance' ? entity.locals : [name]) used.add(one);
  }
  for (const { name } of parameters) used.delete(name);
  return around.filter(({ name }) => used.has(name));
}
