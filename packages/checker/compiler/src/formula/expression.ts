import {
  type Application,
  type Definition as DefinitionSyntax,
  type Except,
  type Expression,
  type Opaque,
  placeOf,
  type StepFormula,
  unsupportedAt,
  withinStack,
  wrongAt,
} from '../parse/syntax.js';
import { language } from '../resolve/load-modules.js';
import { asLambda, lookUp } from '../resolve/look-up.js';
import {
  type Context,
  type DefinitionEntity,
  type Entity,
  type InstanceContext,
  unknownName,
} from '../resolve/scope.js';
import { operations } from '../values/builtins.js';
import {
  builtin,
  call,
  changingStep,
  constant,
  constructs,
  type Definition,
  entry,
  type Formula,
  type FormulaBound,
  type Local,
  localUse,
  newDefinition,
  newLocal,
} from './formula.js';
import { type Lowering, type Place, topOf, withLocals, withNames } from './place.js';

/**
 * Resolves the names of an expression.
 *
 * @throws InputError for unknown names, wrong numbers of arguments, and what is not supported
 */
export function lowerExpression(expression: Expression, place: Place): Formula {
  const lower = (inner: Expression): Formula => place.lowering.lower(inner, place);
  const { type, span } = expression;
  place.lowering.count(expression);
  switch (type) {
    case 'literal':
      return constant(expression.value, span);
    case 'apply':
      return lowerApplied(expression, place);
    case 'conjunction':
      return { op: 'and', items: expression.items.map(lower), span };
    case 'disjunction':
      return { op: 'or', items: expression.items.map(lower), span };
    case 'choose':
    case 'filter':
    case 'all':
    case 'exists':
    case 'map':
    case 'function':
      return lowerBinding(expression, place);
    case 'let': {
      const { inner, used } = withDefinitions(expression.definitions, place);
      const body = place.lowering.lower(expression.body, inner);
      return used.length === 0 ? body : { op: 'let', definitions: used, body, span };
    }
    case 'field':
      return entry(lower(expression.record), expression.name, span);
    case 'except':
      return lowerExcept(expression, place);
    case 'old':
      return localUse(place.names.get('@') as Local, span);
    case 'lambda':
      throw unsupportedAt('LAMBDA other than as an argument', span);
    case 'box':
    case 'angle':
    case 'opaque':
      return lowerSteps(expression, lower);
    default: {
      // Their formulas are made of the same parts.
      const { type: _, label: __, ...parts } = expression;
      return { op: type === 'index' ? 'apply' : type, ...(lowerParts(parts, lower) as object) } as Formula;
    }
  }
}

/** Something that an expression is made of, with formulas in the place of expressions. */
function lowerParts(part: unknown, lower: (inner: Expression) => Formula): unknown {
  if (typeof part !== 'object' || part === null || 'endLine' in part) return part;
  if ('type' in part) return lower(part as Expression);
  if (Array.isArray(part)) return part.map((one) => lowerParts(one, lower));
  return Object.fromEntries(Object.entries(part).map(([name, one]) => [name, lowerParts(one, lower)]));
}

function lowerSteps(expression: StepFormula | Opaque, lower: (inner: Expression) => Formula): Formula {
  const { span } = expression;
  const parts = expression.type === 'opaque' ? expression.fairness : expression;
  if (parts === undefined) throw unsupportedAt((expression as Opaque).construct, span);
  const [action, subscript] = [lower(parts.action), lower(parts.subscript)];
  if (expression.type === 'angle') return changingStep(action, subscript, span);
  if (expression.type === 'opaque') {
    return { op: 'fair', kind: span.text.startsWith('SF') ? 'strong' : 'weak', subscript, action, span };
  }
  const unchanged: Formula = { op: 'unchanged', of: subscript, span: parts.subscript.span };
  return { op: 'or', items: [action, unchanged], span };
}

type Binding = Extract<
  Expression,
  { readonly type: 'choose' | 'filter' | 'all' | 'exists' | 'map' | 'function' }
>;

/** Lowers an expression that binds names to elements of sets. The sets do not see the names. */
function lowerBinding(expression: Binding, place: Place): Formula {
  const { type, span } = expression;
  const written = 'bounds' in expression ? expression.bounds : [expression.bound ?? []].flat();
  if (written.length === 0) {
    const what = type === 'choose' ? 'CHOOSE without a set' : `\`${span.text}\`, without a set,`;
    throw unsupportedAt(what, span);
  }
  const bounds = written.map(({ names, tuple, set, span: at }): FormulaBound => {
    const locals = names.map((name) => newLocal(place.lowering, name));
    return { locals, tuple, set: place.lowering.lower(set, place), span: at };
  });
  const names = bounds.flatMap(({ locals }) => locals);
  const body = place.lowering.lower(expression.body, withLocals(place, names));
  if (type === 'choose' || type === 'filter')
    return { op: type, bound: bounds[0] as FormulaBound, body, span };
  if (type === 'function') return { op: 'function', bounds, body, self: undefined, span };
  return { op: type === 'all' ? 'forall' : type, bounds, body, span };
}

function lowerExcept({ function: f, updates, span }: Except, place: Place): Formula {
  const lowered = updates.map(({ path, value }) => {
    const old = newLocal(place.lowering, '@');
    const changed = place.lowering.lower(value, withLocals(place, [old]));
    return { path: path.map((step) => place.lowering.lower(step, place)), old, value: changed };
  });
  return { op: 'except', function: place.lowering.lower(f, place), updates: lowered, span };
}

/** An operator with its arguments: a local, what the module's scope has under the name, or a word of the language. */
function lowerApplied(expression: Application, place: Place): Formula {
  const { path, name, span } = expression;
  const meaning = path.length === 0 ? place.names.get(name) : undefined;
  if (typeof meaning === 'function') return callOf(meaning(), expression, place);
  if (meaning !== undefined) {
    const operands = operandsOf(expression, place);
    return meaning.arity === 0
      ? localUse(meaning, span)
      : { op: 'operator', local: meaning, arguments: operands, span };
  }
  const found = lookUp(expression, place.scope);
  if (found !== undefined) return lowerEntity(found.entity, found.call, place);
  if (language.has(name)) return lowerBuiltin(name, expression, place);
  throw unknownName(name, span);
}

function lowerBuiltin(name: string, expression: Application, place: Place): Formula {
  const { span } = expression;
  const construct = constructs.get(name);
  if (construct !== undefined) {
    const [first, second] = operandsOf(expression, place);
    return construct(span, first as Formula, second as Formula);
  }
  const operation = operations.get(name);
  if (operation === undefined) {
    throw unsupportedAt(name === 'Real' ? 'the set of real numbers' : `\`${name}\``, span);
  }
  const operands = operandsOf(expression, place, operation.takes);
  const [only] = operands;
  if (
    name === '-.' &&
    only?.op === 'constant' &&
    typeof only.value === 'number' &&
    only.replaces === undefined
  ) {
    return constant(-only.value, span);
  }
  return builtin(name, operands, span);
}

function lowerEntity(entity: Entity, expression: Application, place: Place): Formula {
  const { span } = expression;
  const { lowering } = place;
  switch (entity.type) {
    case 'standard':
      return lowerBuiltin(entity.name, expression, place);
    case 'unsupported':
      // It matters only where it is evaluated: `Inv \\/ JsonSerialize("trace.json", Trace)` mostly is not.
      return builtin('unsupported', [constant(entity.construct, span)], span);
    case 'instance':
      throw unknownName(entity.name, span, ' by itself: it is an INSTANCE');
    case 'variable':
      return { op: 'variable', index: entity.index, span };
    case 'constant': {
      const named = lowering.known.get(entity);
      if (named !== undefined) return callOf(named, expression, place);
      const value = lowering.constants.get(entity.name);
      if (value === undefined) {
        // All others have got their values from the cfg.
        const what = `the constant operator \`${entity.name}\` needs a definition`;
        const message = `${what}: give it one in the cfg, ${entity.name} <- Operator`;
        throw wrongAt(entity.span, message, 'tla-constant');
      }
      return constant(value, span);
    }
    case 'substituted':
    case 'definition': {
      const definition = definitionOf(entity, lowering);
      const { body } = definition;
      const isShort = entity.type === 'substituted' && (body.op === 'constant' || body.op === 'variable');
      const use = isShort ? { ...body, span } : callOf(definition, expression, place);
      if (entity.standsFor === 'variable') return asSubstitute(use, entity, place);
      const around = instancesAround(place.scope.context);
      const enters = instancesAround(entity.scope.context).filter((instance) => !around.includes(instance));
      return use.op === 'call' && enters.length > 0 ? { ...use, enters } : use;
    }
  }
}

/** The numbers of the instances that a context is inside of. */
function instancesAround(context: Context): readonly number[] {
  const own = context as InstanceContext;
  const instance = context.instances.indexOf(own);
  return instance < 0 ? [] : [...instancesAround(own.around.context), instance];
}

/** Records which variable of which instance a formula is substituted for. */
function asSubstitute(use: Formula, entity: DefinitionEntity, { scope }: Place): Formula {
  const { name, body } = entity.definition;
  // As in TLC, a variable that is mapped to a model variable of the same name is that variable.
  const isSame =
    use.op === 'variable' && use.replaces === undefined && body.type === 'apply' && body.name === name;
  if (isSame) return use;
  const instance = scope.context.instances.findIndex(({ given }) => [...given.values()].includes(entity));
  return { ...use, replaces: [{ instance, name }, ...(use.replaces ?? [])] };
}

/** A definition of a module, or what WITH puts in the place of a constant or a variable, lowered where it is first used. */
export function definitionOf(entity: DefinitionEntity, lowering: Lowering): Definition {
  const { type, definition, scope } = entity;
  const { known, names } = lowering;
  const name = names.get(entity) ?? definition.name;
  // Those of the library are words of the language: they name no steps, and nobody asks what is within them.
  const action = scope.module.isBuiltIn === true ? {} : { action: scope.context.path + definition.name };
  const more = type === 'definition' ? action : {};
  try {
    return lowerOnce(known, entity, definition, topOf(lowering, scope), { name, inner: false, ...more });
  } catch (error) {
    // It has no body, and what was lowered since then may use it.
    const since = [...known.keys()];
    for (const unfinished of since.slice(since.indexOf(entity))) known.delete(unfinished);
    throw error;
  }
}

/** The place within a LET, and where the definitions that are used there are gathered, each behind those that it uses. */
function withDefinitions(
  definitions: readonly DefinitionSyntax[],
  place: Place,
): { readonly inner: Place; readonly used: readonly Definition[] } {
  const known = new Map<DefinitionSyntax, Definition>();
  const used: Definition[] = [];
  const uses = definitions.map((definition) => {
    const use = (): Definition => {
      const isFirst = !known.has(definition);
      const made = lowerOnce(known, definition, definition, inner);
      if (isFirst) used.push(made);
      return made;
    };
    return [definition.name, use] as const;
  });
  const inner: Place = withNames(place, uses);
  return { inner, used };
}

/** Lowers a definition where it is first used. It is known before it has a body, in which it may be used. */
function lowerOnce<Key>(
  known: Map<Key, Definition>,
  key: Key,
  { name, body, parameters, recursive, span }: DefinitionSyntax,
  around: Place,
  more: Partial<Definition> = {},
): Definition {
  const found = known.get(key);
  if (found !== undefined) return found;
  const { lowering } = around;
  const locals = parameters.map((one) => newLocal(lowering, one.name, one.arity));
  const made = { ...newDefinition(lowering, name, constant(false, span)), parameters: locals, ...more };
  addDeprecatedMembers(made, lowering);
  known.set(key, made);
  const inner = withLocals(around, locals);
  withinStack(placeOf(span), () => {
    const self = newLocal(lowering, name);
    const isFunction = recursive && body.type === 'function';
    const lowered = lowering.lower(body, isFunction ? withLocals(inner, [self]) : inner);
    made.body = isFunction && lowered.op === 'function' ? { ...lowered, self } : lowered;
  });
  return made;
}

/** They are computed on demand and are not enumerable, so that copying a definition does not compute them before it has a body. */
function addDeprecatedMembers(definition: Definition, lowering: Lowering): void {
  const level = (): number => {
    const { now, next } = lowering.facts.readsOf(definition);
    return next.size > 0 ? 2 : Math.min(now.size, 1);
  };
  Object.defineProperties(definition, {
    recursive: { get: () => lowering.facts.isRecursive(definition) },
    level: { get: level },
  });
}

function callOf(definition: Definition, expression: Application, place: Place): Formula {
  const arities = definition.parameters.map(({ arity }) => arity);
  return call(definition, expression.span, operandsOf(expression, place, arities));
}

/** @param arities of each operand, how many parameters it has as an operator: 0 if nothing is said */
function operandsOf(use: Application, place: Place, arities: readonly number[] = []): readonly Formula[] {
  return use.arguments.map((operand, index) => {
    const arity = arities[index] ?? 0;
    return arity === 0 ? place.lowering.lower(operand, place) : lambdaOf(operand, arity, place);
  });
}

/** An operator as an argument: `Fold(+, s)`, `Fold(LAMBDA x, y : x + y, s)`, `Fold(Add, s)`. */
function lambdaOf(operand: Expression, arity: number, place: Place): Formula {
  const { span } = operand;
  const { lowering } = place;
  const lambda = asLambda(operand, arity);
  if (lambda === undefined) throw unsupportedAt(`\`${span.text}\` as an operator`, span);
  const parameters = lambda.parameters.map(({ name }) => newLocal(lowering, name));
  const body = lowering.lower(lambda.body, withLocals(place, parameters));
  return { op: 'lambda', parameters, body, span };
}
