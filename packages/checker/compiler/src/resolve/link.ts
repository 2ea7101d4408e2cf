import { InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { errorAt } from '../parse/errors.js';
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
} from '../parse/syntax.js';
import type { Modules } from './load-modules.js';
import { asLambda, namesIn } from './lookup.js';
import { declaredBy, type Overrides, override } from './override.js';
import {
  type Constant,
  type Context,
  callOf,
  type DefinitionEntity,
  declare,
  directlyNamedModules,
  type Entity,
  type InstanceContext,
  importNames,
  isBefore,
  type Names,
  newDefinition,
  newScope,
  type Scope,
  sourceName,
  unknownName,
} from './scope.js';
import { isUnsupportedOperator, standardModules, standardOperators } from './standard-modules.js';

/** A module with all its names resolved. */
export interface Linked {
  readonly scope: Scope;
  /** The variable names in declaration order. A variable entity's `index` is its position in this list. */
  readonly variables: readonly string[];
  /**
   * The constants that need a value. Overridden constants are excluded, and definitions that the cfg file assigns a
   * value are included.
   */
  readonly constants: readonly Constant[];
  /** The assumptions of the root module and of the modules that it extends, but not of its instances. */
  readonly assumptions: readonly { readonly scope: Scope; readonly statement: Statement }[];
}

/**
 * Resolves the names of a module: its own, and those from EXTENDS and INSTANCE. The definitions of a parameterized
 * INSTANCE, or of one in a LET, get extra leading parameters (lambda lifting), for which `lookUp` supplies the
 * arguments.
 *
 * @param overrides the replacements from a cfg file. The replaced constants and definitions are absent from the result.
 * @throws InputError `tla-unknown-module`, `tla-duplicate`, `tla-unknown-name` (an INSTANCE lacks a substitution), and
 * `cfg` for an override of an unknown name
 */
export function link(modules: Modules, root: string, overrides: Overrides = {}): Linked {
  const variables: string[] = [];
  const context: Context = {
    modules,
    builtIn: new Map(),
    named: directlyNamedModules(modules),
    all: [],
    instances: [],
    warnings: new Set(),
    clashes: [],
    scopes: new Map(),
    formals: [],
    path: '',
    given: new Map(),
    declared: (type, { name, arity, span }) =>
      type === 'variable' ? { type, name, index: variables.push(name) - 1 } : { type, name, arity, span },
  };
  const scope = linkModule(root, context);
  const assumptions = assumptionsIn(context);
  const assignedDefinitions = override(scope, overrides);
  const remaining = [...scope.names.values()].filter((entity) => entity.type === 'constant');
  const constants = [...new Set([...remaining, ...assignedDefinitions])];
  return { scope, variables, constants, assumptions };
}

/** The ASSUMEs of the root module or of an instance, including those of the modules that it extends. */
export function assumptionsIn({ scopes }: Context): Linked['assumptions'] {
  return [...scopes.values()].flatMap((scope) =>
    scope.statements.flatMap((statement) => (statement.type === 'assume' ? { scope, statement } : [])),
  );
}

function linkModule(name: string, parent: Context): Scope {
  const module = parent.modules.get(name);
  if (module === undefined) throw new InputError('tla-unknown-module', `cannot find module ${name}`);
  // Library modules declare no constants or variables, so all instances share one scope.
  const context =
    module.isBuiltIn === true ? { ...parent, scopes: parent.builtIn, formals: [], path: '' } : parent;
  return context.scopes.get(module.name) ?? buildScope(module, context);
}

/** @param outer the names of the enclosing module, for a nested module */
function buildScope(module: Module, context: Context, outer: Names = []): Scope {
  const scope = newScope(module, context);
  for (const [name, entity] of outer) {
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

/** The names that a module exports. A module of that name nested in `enclosing` takes precedence. */
function exportsOf(name: string, context: Context, enclosing?: Scope): Names {
  const inner = enclosing?.nested.get(name);
  const hasSource = inner !== undefined || context.modules.has(name);
  if (!hasSource && standardModules.has(name)) return standardNames(name);
  const { names, local } = inner ? buildScope(inner.module, context, inner.names) : linkModule(name, context);
  return [...names].filter(([exported]) => !local.has(exported));
}

function standardNames(module: string): readonly (readonly [string, Entity])[] {
  const nativeNames = [...standardOperators].filter(([, operator]) => operator.module === module);
  return (standardModules.get(module)?.extends ?? []).flatMap(standardNames).concat(nativeNames);
}

function addUnit(scope: Scope, unit: Unit): void {
  const { given: declarations, declared: createEntity } = scope.context;
  switch (unit.type) {
    case 'constants':
    case 'variables':
      for (const declaration of unit.names) {
        const name = { arity: 0, ...declaration };
        const kind = unit.type === 'constants' ? 'constant' : 'variable';
        const key = `${kind} ${name.name} ${name.arity}`;
        const entity = declarations.getOrInsertComputed(key, () => createEntity(kind, name));
        declare(scope, name.name, entity, name.span);
      }
      return;
    case 'definition':
      if (unit.local) scope.local.add(unit.name);
      declare(scope, unit.name, entityFor(scope, unit), unit.span);
      return;
    case 'assume':
    case 'theorem': {
      const { name, body, span } = unit;
      const definition = newDefinition(name ?? '', body, [], span);
      addInstancesInLets(scope, definition);
      scope.statements.push(unit);
      if (name !== undefined) declare(scope, name, liftDefinition(definition, scope), span);
      return;
    }
    case 'instance':
      addInstance(scope, unit);
  }
}

function entityFor(scope: Scope, definition: Definition): Entity {
  const { name, parameters } = definition;
  const { name: module } = scope.module;
  const standard = standardOperators.get(name);
  if (standard?.module === module && standard.arity === parameters.length) return standard;
  if (isUnsupportedOperator(module, name)) {
    const reason = module === 'Apalache' ? ', whose values only a symbolic checker can cover,' : '';
    return { type: 'unsupported', construct: `\`${name}\` of ${module}${reason}` };
  }
  if (definition.hasInstances === true) addInstancesInLets(scope, definition);
  return liftDefinition(definition, scope);
}

/**
 * Links the module of an INSTANCE. A named instance is declared, and an unnamed one imports the module's exports.
 *
 * @param locals for an instance in a LET, the names that it captures from the enclosing scope, which become implicit parameters
 */
function addInstance(scope: Scope, instance: Instance, locals: readonly Parameter[] = []): void {
  const { name, module, span, local, parameters, substitutions } = instance;
  const inner = instanceContext(scope, instance, [...locals, ...parameters]);
  const exported = new Map(exportsOf(module, inner, scope));
  const substituted = new Set<Entity | undefined>(inner.given.values());
  for (const [index, { name: replaced }] of substitutions.entries()) {
    if (substitutions.findIndex((item) => item.name === replaced) < index) {
      throw errorAt(span, `WITH substitutes \`${replaced}\` twice`, 'tla-duplicate');
    }
    if (!substituted.has(exported.get(replaced))) {
      throw unknownName(
        replaced,
        span,
        ` as a constant or variable of ${module}, so WITH cannot substitute it`,
      );
    }
  }
  inner.instances.push(inner);
  if (name === undefined) {
    // The module's constants and variables are substituted, and not imported.
    const imported = [...exported].filter(([, entity]) => !substituted.has(entity));
    return importNames(scope, imported, span, instance);
  }
  if (local) scope.local.add(name);
  const instanceScope = newScope(scope.module, inner, exported);
  // `ofInstances` is the number of parameters inherited from enclosing instances.
  const ofInstances = scope.context.formals.length;
  const signature = { arity: parameters.length, ofInstances, locals: locals.map((item) => item.name) };
  declare(scope, name, { type: 'instance', name, scope: instanceScope, ...signature }, span);
}

/**
 * The context of an instance. Each constant and variable is replaced by its WITH substitution, or by the same name in
 * the outer scope.
 */
function instanceContext(
  outerScope: Scope,
  instance: Instance,
  parameters: readonly Parameter[],
): InstanceContext {
  const { name: instanceName, module, span, substitutions } = instance;
  const outer = outerScope.context;
  const path = instanceName === undefined ? outer.path : `${outer.path}${sourceName(instanceName)}!`;
  return {
    ...outer,
    instance,
    around: outerScope,
    scopes: new Map(),
    // These names cannot be written in TLA+, so nothing in the module can shadow them.
    formals: [...outer.formals, ...parameters.map(({ name, arity }) => ({ name: path + name, arity }))],
    path,
    given: new Map(),
    declared: (kind, { name, arity }) => {
      const explicit = substitutions.find((item) => item.name === name)?.value;
      if (
        explicit === undefined &&
        !outerScope.names.has(name) &&
        !parameters.some((item) => item.name === name)
      ) {
        throw unknownName(name, span, `, but it is a ${kind} of ${module}: add it to WITH`);
      }
      const value = explicit ?? callOf(name, [], span);
      const operator = arity === 0 ? { parameters: [], body: value } : asLambda(value, arity);
      if (operator?.parameters.length !== arity) {
        const message = `\`${name}\` has ${counted(arity, 'parameter')}, so WITH must substitute an operator for it`;
        throw errorAt(value.span, message, 'tla-arity');
      }
      const definition = newDefinition(name, operator.body, operator.parameters);
      const isUnparameterized = ![...namesIn(value)].some((used) => {
        const entity = outerScope.names.get(used);
        const isLifted = entity !== undefined && 'ofInstances' in entity && entity.ofInstances > 0;
        return isLifted || parameters.some((item) => item.name === used);
      });
      const entity = liftDefinition(
        definition,
        outerScope,
        isUnparameterized ? [] : [...outer.formals, ...parameters],
      );
      const type = isUnparameterized && arity === 0 ? 'substituted' : 'definition';
      return { ...entity, type, standsFor: kind };
    },
  };
}

/**
 * Prepends the parameters of the enclosing instances to a definition: `I(x) == INSTANCE M` turns each `Op(a)` of M into
 * `I!Op(x, a)`.
 */
export function liftDefinition(
  definition: Definition,
  scope: Scope,
  formals: readonly Parameter[] = scope.context.formals,
): DefinitionEntity {
  const { name, recursive, span } = definition;
  const parameters = [...formals, ...definition.parameters];
  const entity = { type: 'definition', scope, ofInstances: formals.length } as const;
  if (!recursive || formals.length === 0) return { ...entity, definition: { ...definition, parameters } };
  // A recursive function is defined separately for each choice of the parameters.
  const body: Expression = { type: 'let', definitions: [definition], body: callOf(name, [], span), span };
  return { ...entity, definition: { ...definition, parameters, body, recursive: false } };
}

function addInstancesInLets(
  scope: Scope,
  { parameters, body }: Pick<Definition, 'parameters' | 'body'>,
): void {
  const visit = (expression: Expression, outer: readonly Parameter[]): void => {
    if (expression.type !== 'let') {
      const inner = [...outer, ...boundBy(expression).map((name) => ({ name, arity: 0 }))];
      return subexpressions(expression).forEach((part) => visit(part, inner));
    }
    const { definitions, instances = [] } = expression;
    const visibleAt = (use: Span): readonly Parameter[] => {
      const preceding = definitions.filter(({ span }) => isBefore(span, use));
      return [...outer, ...preceding.map((item) => ({ name: item.name, arity: item.parameters.length }))];
    };
    for (const instance of instances) {
      const inner = visibleAt(instance.span);
      for (const { value } of instance.substitutions) visit(value, [...inner, ...instance.parameters]);
      addInstance(scope, { ...instance, local: true }, capturedLocals(instance, inner, scope));
    }
    for (const item of definitions) visit(item.body, [...visibleAt(item.span), ...item.parameters]);
    visit(expression.body, visibleAt(expression.body.span));
  };
  visit(body, parameters);
}

/** The local names that an INSTANCE uses, in WITH or as implicit substitutions. */
function capturedLocals(
  { parameters, module, substitutions }: Instance,
  outer: readonly Parameter[],
  { names, context: { modules } }: Scope,
): readonly Parameter[] {
  const used = new Set(declaredBy(modules.get(module), modules));
  for (const { name } of substitutions) used.delete(name);
  for (const name of substitutions.flatMap(({ value }) => [...namesIn(value)])) {
    const entity = names.get(name);
    for (const item of entity?.type === 'instance' ? entity.locals : [name]) used.add(item);
  }
  for (const { name } of parameters) used.delete(name);
  return outer.filter(({ name }) => used.has(name));
}
