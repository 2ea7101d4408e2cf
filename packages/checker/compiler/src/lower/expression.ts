import { operations } from '../builtins/table.js';
import { contains, StaticAnalysis } from '../ir/analysis.js';
import {
  angleAction,
  applyToConstant,
  builtin,
  call,
  constant,
  type Definition,
  type Formula,
  type FormulaBound,
  type Local,
  localUse,
  newDefinition,
  newLocal,
  specialForms,
} from '../ir/formula.js';
import { substitute } from '../ir/substitute.js';
import { catchStackOverflow, errorAt, unsupportedAt } from '../parse/errors.js';
import {
  type Application,
  type Definition as DefinitionSyntax,
  type Except,
  type Expression,
  type Opaque,
  placeOf,
  type StepFormula,
} from '../parse/syntax.js';
import { asLambda, lookUp } from '../resolve/lookup.js';
import {
  type Context,
  type DefinitionEntity,
  type Entity,
  type InstanceContext,
  unknownName,
} from '../resolve/scope.js';
import { languageOperators } from '../resolve/standard-modules.js';
import { type Environment, type Lowering, moduleEnvironment, withLocals, withNames } from './environment.js';

/**
 * Lowers an expression to the IR, resolving its names.
 *
 * @throws InputError for unknown names, wrong numbers of arguments, and unsupported constructs
 */
export function lowerExpression(expression: Expression, env: Environment): Formula {
  const lower = (inner: Expression): Formula => env.lowering.lower(inner, env);
  const { type, span } = expression;
  env.lowering.count(expression);
  switch (type) {
    case 'literal':
      return constant(expression.value, span);
    case 'apply':
      return lowerApplication(expression, env);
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
      return lowerBinding(expression, env);
    case 'let': {
      const { inner, used } = enterLet(expression.definitions, env);
      const body = env.lowering.lower(expression.body, inner);
      return used.length === 0 ? body : { op: 'let', definitions: used, body, span };
    }
    case 'field':
      return applyToConstant(lower(expression.record), expression.name, span);
    case 'except':
      return lowerExcept(expression, env);
    case 'old':
      return localUse(env.names.get('@') as Local, span);
    case 'lambda':
      throw unsupportedAt('LAMBDA outside an operator argument', span);
    case 'box':
    case 'angle':
    case 'opaque':
      return lowerSubscripted(expression, lower);
    default: {
      // The remaining kinds have the same fields in the syntax tree and in the IR.
      const { type: _, label: __, ...parts } = expression;
      return { op: type === 'index' ? 'apply' : type, ...(lowerParts(parts, lower) as object) } as Formula;
    }
  }
}

/** Copies a fragment of the syntax tree, with each expression in it lowered. */
function lowerParts(part: unknown, lower: (inner: Expression) => Formula): unknown {
  if (typeof part !== 'object' || part === null || 'endLine' in part) return part;
  if ('type' in part) return lower(part as Expression);
  if (Array.isArray(part)) return part.map((item) => lowerParts(item, lower));
  return Object.fromEntries(Object.entries(part).map(([name, item]) => [name, lowerParts(item, lower)]));
}

function lowerSubscripted(expression: StepFormula | Opaque, lower: (inner: Expression) => Formula): Formula {
  const { span } = expression;
  const parts = expression.type === 'opaque' ? expression.fairness : expression;
  if (parts === undefined) throw unsupportedAt((expression as Opaque).construct, span);
  const [action, subscript] = [lower(parts.action), lower(parts.subscript)];
  if (expression.type === 'angle') return angleAction(action, subscript, span);
  if (expression.type === 'opaque') {
    return { op: 'fair', kind: span.text.startsWith('SF') ? 'strong' : 'weak', subscript, action, span };
  }
  const unchanged: Formula = { op: 'unchanged', of: subscript, span: parts.subscript.span };
  return { op: 'or', items: [action, unchanged], span };
}

type Binder = Extract<
  Expression,
  { readonly type: 'choose' | 'filter' | 'all' | 'exists' | 'map' | 'function' }
>;

/** Lowers an expression that binds names to the elements of sets. The names are not in scope in the sets. */
function lowerBinding(expression: Binder, env: Environment): Formula {
  const { type, span } = expression;
  const syntaxBounds = 'bounds' in expression ? expression.bounds : [expression.bound ?? []].flat();
  if (syntaxBounds.length === 0) {
    const construct = type === 'choose' ? 'unbounded CHOOSE' : `the unbounded expression \`${span.text}\``;
    throw unsupportedAt(construct, span);
  }
  const bounds = syntaxBounds.map(({ names, tuple, set, span: boundSpan }): FormulaBound => {
    const locals = names.map((name) => newLocal(env.lowering, name));
    return { locals, tuple, set: env.lowering.lower(set, env), span: boundSpan };
  });
  const names = bounds.flatMap(({ locals }) => locals);
  const body = env.lowering.lower(expression.body, withLocals(env, names));
  if (type === 'choose' || type === 'filter')
    return { op: type, bound: bounds[0] as FormulaBound, body, span };
  if (type === 'function') return { op: 'function', bounds, body, self: undefined, span };
  return { op: type === 'all' ? 'forall' : type, bounds, body, span };
}

function lowerExcept(except: Except, env: Environment): Formula {
  const { function: f, updates, span } = except;
  const { lowering } = env;
  const lowered = updates.map(({ path, value }, index) => {
    const old = newLocal(lowering, '@');
    let newValue = lowering.lower(value, withLocals(env, [old]));
    // Every evaluator binds `@` to a value, which has no next state, so a primed one is written out.
    const isOldPrimed = isPrimedIn(newValue, old);
    if (isOldPrimed) {
      const entry = path.reduce<Expression>(
        (inner, argument) => ({ type: 'index', function: inner, argument, span }),
        index === 0 ? f : { ...except, updates: updates.slice(0, index) },
      );
      newValue = substitute(newValue, new Map([[old, lowering.lower(entry, env)]]), lowering);
    }
    return {
      path: path.map((step) => lowering.lower(step, env)),
      old,
      value: newValue,
      ...(isOldPrimed && { isOldPrimed }),
    };
  });
  return { op: 'except', function: lowering.lower(f, env), updates: lowered, span };
}

function isPrimedIn(formula: Formula, local: Local): boolean {
  if (!contains(formula, ({ op }) => op === 'prime' || op === 'unchanged')) return false;
  // The shared analysis must not cache a recursive definition that is still being lowered.
  const analysis = new StaticAnalysis();
  return analysis.free(formula).has(local) && analysis.isPrimed(local);
}

/** Lowers an application of a local, of a name in the module's scope, or of a built-in operator. */
function lowerApplication(expression: Application, env: Environment): Formula {
  const { path, name, span } = expression;
  const binding = path.length === 0 ? env.names.get(name) : undefined;
  if (typeof binding === 'function') return lowerCall(binding(), expression, env);
  if (binding !== undefined) {
    const operands = lowerOperands(expression, env);
    return binding.arity === 0
      ? localUse(binding, span)
      : { op: 'operator', local: binding, arguments: operands, span };
  }
  const resolution = lookUp(expression, env.scope);
  if (resolution !== undefined) return lowerEntity(resolution.entity, resolution.call, env);
  if (languageOperators.has(name)) return lowerBuiltin(name, expression, env);
  throw unknownName(name, span);
}

function lowerBuiltin(name: string, expression: Application, env: Environment): Formula {
  const { span } = expression;
  const specialForm = specialForms.get(name);
  if (specialForm !== undefined) {
    const [first, second] = lowerOperands(expression, env);
    return specialForm(span, first as Formula, second as Formula);
  }
  const operation = operations.get(name);
  if (operation === undefined) {
    throw unsupportedAt(name === 'Real' ? 'the set of real numbers' : `\`${name}\``, span);
  }
  const operands = lowerOperands(expression, env, operation.arities);
  const [operand] = operands;
  if (
    name === '-.' &&
    operand?.op === 'constant' &&
    typeof operand.value === 'number' &&
    operand.replaces === undefined
  ) {
    return constant(-operand.value, span);
  }
  return builtin(name, operands, span);
}

function lowerEntity(entity: Entity, expression: Application, env: Environment): Formula {
  const { span } = expression;
  const { lowering } = env;
  switch (entity.type) {
    case 'standard':
      return lowerBuiltin(entity.name, expression, env);
    case 'unsupported':
      // An unsupported operator fails only when it is evaluated, so `Inv \/ JsonSerialize("trace.json", Trace)` works
      // while Inv holds.
      return builtin('unsupported', [constant(entity.construct, span)], span);
    case 'instance':
      throw unknownName(entity.name, span, ' as an operator: it names an INSTANCE');
    case 'variable':
      return { op: 'variable', index: entity.index, span };
    case 'constant': {
      const cached = lowering.known.get(entity);
      if (cached !== undefined) return lowerCall(cached, expression, env);
      const value = lowering.constants.get(entity.name);
      if (value === undefined) {
        // Only a constant operator can lack a value at this point.
        const construct = `the constant operator \`${entity.name}\` has no definition`;
        const message = `${construct}: add ${entity.name} <- Operator to the cfg file`;
        throw errorAt(entity.span, message, 'tla-constant');
      }
      return constant(value, span);
    }
    case 'substituted':
    case 'definition': {
      const definition = lowerDefinition(entity, lowering);
      const { body } = definition;
      const isInlined = entity.type === 'substituted' && (body.op === 'constant' || body.op === 'variable');
      const use = isInlined ? { ...body, span } : lowerCall(definition, expression, env);
      if (entity.standsFor === 'variable') return markAsSubstituted(use, entity, env);
      // The instances that enclose the definition but not the call site.
      const enclosing = enclosingInstances(env.scope.context);
      const enters = enclosingInstances(entity.scope.context).filter(
        (instance) => !enclosing.includes(instance),
      );
      return use.op === 'call' && enters.length > 0 ? { ...use, enters } : use;
    }
  }
}

/** The indices of the instances that enclose a context. */
function enclosingInstances(context: Context): readonly number[] {
  const instanceContext = context as InstanceContext;
  const instance = context.instances.indexOf(instanceContext);
  return instance < 0 ? [] : [...enclosingInstances(instanceContext.around.context), instance];
}

/** Records which variable of which instance a formula is substituted for. */
function markAsSubstituted(use: Formula, entity: DefinitionEntity, { scope }: Environment): Formula {
  const { name, body } = entity.definition;
  // As in TLC, a variable that is mapped to a model variable of the same name is treated as that model variable.
  const isSame =
    use.op === 'variable' && use.replaces === undefined && body.type === 'apply' && body.name === name;
  if (isSame) return use;
  const instance = scope.context.instances.findIndex(({ given: substitutions }) =>
    [...substitutions.values()].includes(entity),
  );
  return { ...use, replaces: [{ instance, name }, ...(use.replaces ?? [])] };
}

/** Lowers a module-level definition or a WITH substitution, on first use. */
export function lowerDefinition(entity: DefinitionEntity, lowering: Lowering): Definition {
  const { type, definition, scope } = entity;
  const { known: cache, names } = lowering;
  const name = names.get(entity) ?? definition.name;
  // Library definitions are treated like built-in operators: they are not used as action names, and explanations
  // of false conditions do not expand them.
  const action = scope.module.isBuiltIn === true ? {} : { action: scope.context.path + definition.name };
  const extra = type === 'definition' ? action : {};
  try {
    return lowerOnce(cache, entity, definition, moduleEnvironment(lowering, scope), {
      name,
      inner: false,
      ...extra,
    });
  } catch (error) {
    // Lowering the body failed, so discard this definition and all later cache entries, which may refer to it.
    const cachedKeys = [...cache.keys()];
    for (const unfinished of cachedKeys.slice(cachedKeys.indexOf(entity))) cache.delete(unfinished);
    throw error;
  }
}

/**
 * Returns the environment inside a LET, and a list that collects the definitions in use, each after its dependencies.
 */
function enterLet(
  definitions: readonly DefinitionSyntax[],
  env: Environment,
): { readonly inner: Environment; readonly used: readonly Definition[] } {
  const cache = new Map<DefinitionSyntax, Definition>();
  const used: Definition[] = [];
  const bindings = definitions.map((definition) => {
    const lowerOnUse = (): Definition => {
      const isFirst = !cache.has(definition);
      const result = lowerOnce(cache, definition, definition, inner);
      if (isFirst) used.push(result);
      return result;
    };
    return [definition.name, lowerOnUse] as const;
  });
  const inner: Environment = withNames(env, bindings);
  return { inner, used };
}

/** Lowers a definition on first use. It is registered before its body is lowered, so that it can be recursive. */
function lowerOnce<Key>(
  cache: Map<Key, Definition>,
  key: Key,
  { name, body, parameters, recursive, span }: DefinitionSyntax,
  enclosing: Environment,
  extra: Partial<Definition> = {},
): Definition {
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  const { lowering } = enclosing;
  const locals = parameters.map((item) => newLocal(lowering, item.name, item.arity));
  const result = { ...newDefinition(lowering, name, constant(false, span)), parameters: locals, ...extra };
  cache.set(key, result);
  const inner = withLocals(enclosing, locals);
  catchStackOverflow(placeOf(span), () => {
    const self = newLocal(lowering, name);
    const isFunction = recursive && body.type === 'function';
    const lowered = lowering.lower(body, isFunction ? withLocals(inner, [self]) : inner);
    result.body = isFunction && lowered.op === 'function' ? { ...lowered, self } : lowered;
  });
  return result;
}

function lowerCall(definition: Definition, expression: Application, env: Environment): Formula {
  const arities = definition.parameters.map(({ arity }) => arity);
  return call(definition, expression.span, lowerOperands(expression, env, arities));
}

/** @param arities the arity of each operand, which defaults to 0 */
function lowerOperands(
  use: Application,
  env: Environment,
  arities: readonly number[] = [],
): readonly Formula[] {
  return use.arguments.map((operand, index) => {
    const arity = arities[index] ?? 0;
    return arity === 0 ? env.lowering.lower(operand, env) : lowerOperatorArgument(operand, arity, env);
  });
}

/** An operator as an argument: `Fold(+, s)`, `Fold(LAMBDA x, y : x + y, s)`, `Fold(Add, s)`. */
function lowerOperatorArgument(operand: Expression, arity: number, env: Environment): Formula {
  const { span } = operand;
  const { lowering } = env;
  const lambda = asLambda(operand, arity);
  if (lambda === undefined) throw unsupportedAt(`\`${span.text}\` as an operator`, span);
  const parameters = lambda.parameters.map(({ name }) => newLocal(lowering, name));
  const body = lowering.lower(lambda.body, withLocals(env, parameters));
  return { op: 'lambda', parameters, body, span };
}
