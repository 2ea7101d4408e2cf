import type { Config, InputError, Place as TextPlace } from '@synod/tla';
import { placeAfter } from '@synod/tla/internal';
import { operations } from '../builtins/table.js';
import { arityRemedy, undefinedNameRemedy } from '../diagnose/names.js';
import { catchStackOverflow, errorAt } from '../parse/errors.js';
import { isUntranslated, untranslatedHint } from '../parse/pluscal.js';
import {
  type Application,
  boundBy,
  type Definition,
  type Expression,
  isTemporalConstruct,
  type Let,
  placeOf,
  type Span,
  subexpressions,
} from '../parse/syntax.js';
import { type Linked, liftDefinition } from '../resolve/link.js';
import { asLambda, lookUp } from '../resolve/lookup.js';
import {
  arityError,
  type BindingScope,
  checkDefinedBeforeUse,
  checkNoShadowing,
  type DefinitionEntity,
  type Entity,
  type InstanceContext,
  isBefore,
  newDefinition,
  type Scope,
  sourceName,
  unknownName,
} from '../resolve/scope.js';
import { type Level, languageOperators } from '../resolve/standard-modules.js';
import { binderBody } from '../resolve/subexpression.js';
import {
  builtinOperator,
  checkJunction,
  checkTemporal,
  constantLevel,
  type DefinedOperator,
  definedOperator,
  describeLevel,
  highestLevel,
  isConstantModule,
  isOperator,
  type LevelInfo,
  levelError,
  maxLevelOfPart,
  type Operand,
  rejectActionInTemporal,
  requireLevel,
} from './rules.js';

/**
 * Checks the level of every definition, ASSUME and INSTANCE, as SANY does. Checks the levels of the formulas named in
 * the cfg file, as TLC does. Also detects unknown names, uses before definition, and wrong numbers of arguments.
 *
 * @returns a function that gives the level of a definition
 * @throws InputError `tla-level`, `tla-unknown-name`, `tla-arity`
 */
export function checkLevels({ scope: root }: Linked, config?: Config): (entity: DefinitionEntity) => Level {
  const { context } = root;
  const operators = new Map<DefinitionEntity, DefinedOperator>();
  const operator: LevelEnvironment['operator'] = (entity) =>
    operators.getOrInsertComputed(entity, () => {
      const { definition, scope } = entity;
      // A subexpression reference such as `Op(a)!2` binds the enclosing names a second time.
      const isSubexpression = /.!./.test(definition.name) && !scope.names.has(definition.name);
      const isUserCode = scope.module.isBuiltIn !== true && !isSubexpression;
      return signatureOf(definition, () => ({ ...moduleEnvironment(scope), isUserCode }));
    });
  const moduleEnvironment = (scope: Scope): LevelEnvironment => ({
    scope,
    names: new Map(),
    operator,
    isUserCode: true,
  });
  for (const instance of context.instances) {
    const { parameters, span } = instance.instance;
    const { around: enclosingScope, given: substitutions } = instance;
    checkNoShadowing(namesOf(parameters), span, moduleEnvironment(enclosingScope));
    for (const entity of substitutions.values()) checkSubstitution(entity, operator(entity), instance);
  }
  for (const scope of [context, ...context.instances].flatMap(({ scopes }) => [...scopes.values()])) {
    for (const entity of scope.names.values()) {
      if (!('definition' in entity) || entity.scope.module.isBuiltIn === true) continue;
      const { name, parameters, span } = entity.definition;
      // Skip the leading parameters, which were lambda-lifted from enclosing instances.
      const formals = namesOf(parameters.slice(entity.ofInstances));
      checkNoShadowing(formals, span, moduleEnvironment(entity.scope), name);
      operator(entity).body();
      const primed = firstPrimedArgument(entity, operator(entity));
      if (primed > 0 && entity.scope.module.recursive.some((item) => item.name === name)) {
        const description = `argument ${primed} of the recursive operator \`${name}\` must not be primed in its body`;
        throw errorAt(span, description, 'tla-level');
      }
    }
    for (const { type, body, span } of scope.statements) {
      const info = operator(liftDefinition(newDefinition('', body), scope)).body();
      if (type === 'assume' && info.level > 0 && scope.context === context) {
        throw levelError(
          `an assumption must be ${describeLevel(0)}`,
          placeOf(span),
          info,
          ': to check variables, define a formula, and list it under INVARIANT or PROPERTY',
        );
      }
    }
  }
  if (config !== undefined) checkConfig(root, config, operator);
  return (entity) => operator(entity).body().level;
}

/** Checks a WITH substitution against the level that the instantiated module requires. */
function checkSubstitution(
  entity: DefinitionEntity,
  operator: DefinedOperator,
  context: InstanceContext,
): void {
  const { definition, standsFor: declarationKind, ofInstances: liftedParameterCount } = entity;
  const { body } = definition;
  const named =
    body.type === 'apply' && body.path.length === 0 ? context.around.names.get(body.name) : undefined;
  // SANY runs before the overrides of the cfg file are applied.
  if (named?.type === 'definition' && named.definition.name !== (body as Application).name) return;
  const { module, span } = context.instance;
  const info = operator.body();
  const maxLevel = isConstantModule(context) ? 2 : declarationKind === 'variable' ? 1 : 0;
  const description = `the substitution for the ${declarationKind} \`${definition.name}\` of ${module}`;
  const isValue = operator.arities.length === liftedParameterCount;
  requireLevel(isValue ? info : { ...info, dependsOn: constantLevel.dependsOn }, span, maxLevel, description);
  const primed = firstPrimedArgument(entity, operator);
  if (primed === 0) return;
  const message = `the substitution for \`${definition.name}\` of ${module} must not prime its argument ${primed}`;
  throw errorAt(span, message, 'tla-level');
}

/**
 * The 1-based position of the first argument that an operator primes, or 0. SANY forbids priming the arguments of a
 * RECURSIVE operator, or of an operator that is substituted for a constant operator.
 */
function firstPrimedArgument(
  { ofInstances: liftedParameterCount }: DefinitionEntity,
  { parameters }: DefinedOperator,
): number {
  return parameters.slice(liftedParameterCount).findIndex(({ maxLevel }) => maxLevel < 2) + 1;
}

/** By the section of the cfg file and the level of its formula. */
const sectionRemedies: Readonly<Record<string, string>> = {
  'INIT 2': ': write the initial values without primes or UNCHANGED',
  'INIT 3': ': name it under SPECIFICATION, in place of INIT and NEXT',
  'NEXT 3': ': name it under SPECIFICATION, in place of INIT and NEXT',
  'INVARIANT 2': ': write it without primes, or check `[][A]_vars` as a PROPERTY',
  'INVARIANT 3': ': list it under PROPERTY',
};

/** Checks the levels of the formulas in a cfg file, as TLC does. */
function checkConfig(
  { names, context }: Scope,
  config: Config,
  operator: LevelEnvironment['operator'],
): void {
  const isStateLevel = (name: string | undefined): boolean => {
    const entity = name === undefined ? undefined : names.get(name);
    return entity?.type === 'definition' && operator(entity).body().level === 1;
  };
  const check = (
    kind: string,
    named: readonly (string | undefined)[],
    maxLevel: Level,
    overridePlace?: TextPlace,
  ): void => {
    for (const name of named) {
      const entity = name === undefined ? undefined : names.get(name);
      if (name === undefined || entity?.type !== 'definition') continue;
      const info = operator(entity).body();
      const place = overridePlace ?? placeAfter(config, kind, name) ?? placeOf(entity.definition.span);
      if (info.level <= maxLevel) continue;
      // TLC rejects a temporal NEXT only on evaluating it, which never happens without an initial state.
      const prefix = kind === 'NEXT' ? 'a temporal formula as NEXT is not supported: ' : '';
      throw levelError(
        `${prefix}${kind} ${name} must be at most ${describeLevel(maxLevel)}`,
        place,
        info,
        kind === 'INIT' && info.level === 2 && isStateLevel(config.next)
          ? `: INIT and NEXT seem to be swapped; write INIT ${config.next} and NEXT ${name}`
          : sectionRemedies[`${kind} ${info.level}`],
      );
    }
  };
  check('INIT', [config.init], 1);
  check('NEXT', [config.next], 2);
  check('INVARIANT', config.invariants, 1);
  check('CONSTRAINT', config.constraints, 1);
  check('ACTION_CONSTRAINT', config.actionConstraints, 2);
  check('_POSSIBLE', config.possible ?? [], 2);
  check('VIEW', [config.view], 1);
  check('SYMMETRY', [config.symmetry], 0);
  for (const { constant: name, operator: replacement, place } of config.substitutions) {
    // Only overrides of declared, parameterless constants must be constant-level.
    if (!context.given.has(`constant ${name} 0`)) continue;
    check(`the override ${name} <-`, [replacement], 0, place);
  }
}

export interface LevelEnvironment extends BindingScope {
  /** The names that enclosing expressions bind. */
  readonly names: ReadonlyMap<string, Operand>;
  /** The level signature of a definition or a WITH substitution. */
  readonly operator: (entity: DefinitionEntity) => DefinedOperator;
}

/** Extends an environment with names, whose levels come from `operandAt` and default to constant. */
function bind(
  env: LevelEnvironment,
  names: readonly string[],
  operandAt?: (index: number) => Operand,
): LevelEnvironment {
  if (names.length === 0) return env;
  const extended = new Map(env.names);
  for (const [index, name] of names.entries()) extended.set(name, operandAt?.(index) ?? constantLevel);
  return { ...env, names: extended };
}

/** The level of an expression. @throws InputError `tla-level` where SANY reports an error */
function levelOf(expression: Expression, env: LevelEnvironment): LevelInfo {
  const { type, span } = expression;
  if (type === 'apply') return levelOfApplication(expression, env);
  if (type === 'let') return levelOfLet(expression, env);
  if (type === 'lambda') return operatorArgument(expression, expression.parameters.length, env).body();
  if (type === 'old' && !env.names.has('@'))
    throw errorAt(span, '`@` is allowed only inside EXCEPT: elsewhere, write the name of the variable');
  if (type === 'old') return env.names.get('@') as LevelInfo;
  const isTemporal = type === 'opaque' && isTemporalConstruct(expression);
  const bound: LevelInfo = isTemporal ? { ...constantLevel, level: 1, cause: span } : constantLevel;
  const names = type === 'except' ? ['@'] : boundBy(expression);
  const bounds = 'bounds' in expression ? expression.bounds : [];
  const allBounds = 'bound' in expression && expression.bound !== undefined ? [expression.bound] : bounds;
  if (type !== 'except') checkNoShadowing(names, span, env, allBounds);
  const inner = bind(env, names, () => bound);
  const body = binderBody(expression);
  const levels: LevelInfo[] = [];
  for (const part of subexpressions(expression)) {
    // `@` stands for an entry of the function after the earlier updates.
    const isUpdate = type === 'except' && expression.updates.some(({ value }) => value === part);
    const scope = isUpdate ? bind(env, names, () => highestLevel(levels)) : part === body ? inner : env;
    levels.push(requireLevel(levelOf(part, scope), part.span, ...maxLevelOfPart(part, expression)));
  }
  if (type === 'conjunction' || type === 'disjunction') {
    checkJunction(type === 'conjunction' ? '/\\' : '\\/', levels, span);
  } else if (type === 'all' || type === 'exists') {
    rejectActionInTemporal(
      levels,
      span,
      `the set that a temporal formula quantifies over must be at most ${describeLevel(1)}`,
    );
  }
  const minLevel = isTemporal ? 3 : type === 'box' || type === 'angle' ? 2 : 0;
  return highestLevel([...levels, { ...constantLevel, level: minLevel, cause: span }]);
}

/** Binds all names before it analyses any body, because a RECURSIVE operator may be used above its definition. */
function levelOfLet(expression: Let, env: LevelEnvironment): LevelInfo {
  const { definitions, instances = [], body } = expression;
  const units = [...definitions, ...instances].toSorted((a, b) => (isBefore(a.span, b.span) ? -1 : 1));
  const scopes = new Map<object, LevelEnvironment>();
  const operators = new Map<object, DefinedOperator>(
    definitions.map((unit) => [unit, signatureOf(unit, () => scopes.get(unit) as LevelEnvironment)]),
  );
  let inner = env;
  for (const unit of units) {
    const { parameters, span } = unit;
    const name = sourceName(unit.name as string);
    checkNoShadowing([name], span, inner);
    checkNoShadowing(namesOf(parameters), span, inner, unit.type === 'definition' ? name : []);
    const declared = declaredAbove(unit, expression, env).filter((other) => !isBefore(other.span, span));
    const names = declared.map((other) => sourceName(other.name));
    scopes.set(
      unit,
      bind(inner, names, (index) => operators.get(declared[index] as Definition) as Operand),
    );
    inner = bind(inner, [name], () => operators.get(unit) ?? constantLevel);
  }
  for (const unit of units) {
    operators.get(unit)?.body();
    if (unit.type !== 'instance') continue;
    const withParameters = bind(scopes.get(unit) as LevelEnvironment, namesOf(unit.parameters));
    // An operator may appear here without its arguments.
    for (const { value } of unit.substitutions)
      if (value.type !== 'apply' || value.arguments.length > 0) levelOf(value, withParameters);
  }
  return levelOf(body, inner);
}

/** The definitions of a LET that are declared RECURSIVE above one of its units. */
function declaredAbove(
  unit: { readonly span: Span },
  { definitions, span: letSpan }: Let,
  { scope }: LevelEnvironment,
): readonly Definition[] {
  const above = scope.module.recursive.filter(({ span }) => isBefore(span, unit.span));
  const own = above.filter(
    ({ span }) => overlap(span, letSpan) && !definitions.some((other) => overlap(span, other.span)),
  );
  // A LET that was built around a subexpression does not span its declarations.
  return definitions.filter((other) =>
    (other === unit ? above : own).some(({ name }) => name === sourceName(other.name)),
  );
}

function overlap(a: Span, b: Span): boolean {
  return !isBefore(a, b) && !isBefore(b, a);
}

function namesOf(parameters: readonly { readonly name: string }[]): readonly string[] {
  return parameters.map(({ name }) => name);
}

function signatureOf(definition: Definition, env: () => LevelEnvironment): DefinedOperator {
  const { name, parameters, body, recursive, span } = definition;
  const arities = parameters.map(({ arity }) => arity);
  return definedOperator(name, arities, (operands) => {
    // A recursive function counts as a constant inside its own body, so the rest of the body determines its level.
    const names = [...namesOf(parameters), ...(recursive ? [name] : [])];
    const inner = bind(env(), names, (index) => operands[index] as Operand);
    return catchStackOverflow(placeOf(span), () => levelOf(body, inner));
  });
}

function levelOfApplication(expression: Application, env: LevelEnvironment): LevelInfo {
  const { span, name, path } = expression;
  const bound = path.length === 0 ? env.names.get(name) : undefined;
  if (bound === undefined) checkDefinedBeforeUse(expression, env.scope);
  const resolution = bound === undefined ? lookUp(expression, env.scope) : undefined;
  const denotation = bound ?? levelOfName(resolution?.entity, expression, env);
  const { arguments: actuals } = resolution?.call ?? expression;
  const arities = isOperator(denotation) ? denotation.arities : [];
  if (actuals.length !== arities.length) {
    const entity = resolution?.entity;
    const formals = entity?.type === 'definition' ? namesOf(entity.definition.parameters) : [];
    throw arityError(span, arities.length, actuals.length, arityRemedy(expression, arities.length, formals));
  }
  // The name denotes a value, not an operator, so its level is already known.
  if (!isOperator(denotation)) return denotation;
  const operands = actuals.map((operand, index) => {
    const arity = arities[index] as number;
    return arity === 0 ? levelOf(operand, env) : operatorArgument(operand, arity, env);
  });
  if (name === '=>' || name === '<=>') checkJunction(name, operands as readonly LevelInfo[], span);
  if (/^(?:\[\]|<>|~>|-\+->)$/.test(name)) checkTemporal(expression, operands as readonly LevelInfo[]);
  return denotation.apply(operands, span);
}

function operatorArgument(argument: Expression, arity: number, env: LevelEnvironment): DefinedOperator {
  if (argument.type === 'lambda') checkNoShadowing(namesOf(argument.parameters), argument.span, env);
  const lambda = asLambda(argument, arity);
  if (lambda?.parameters.length !== arity) {
    const hint = lambda === undefined ? ': pass the name of an operator, or write `LAMBDA x : …`' : '';
    throw arityError(argument.span, arity, lambda?.parameters.length ?? 0, hint);
  }
  const name = argument.type === 'apply' ? argument.name : 'LAMBDA';
  const operator = signatureOf(newDefinition(name, lambda.body, lambda.parameters), () => env);
  operator.body();
  return operator;
}

function undefinedName(expression: Application, { scope, names }: LevelEnvironment): InputError {
  const { path, name, span } = expression;
  if (isUntranslated(scope.module)) return unknownName(name, span, `: the module's ${untranslatedHint}`);
  const remedy =
    path.length === 0
      ? undefinedNameRemedy(expression, [...names.keys(), ...scope.names.keys()], scope.module)
      : undefined;
  return unknownName(name, span, remedy && `: ${remedy}`);
}

/** The level or the level signature of a module-level or built-in name. */
function levelOfName(entity: Entity | undefined, expression: Application, env: LevelEnvironment): Operand {
  const { path, name, span, arguments: actuals } = expression;
  switch (entity?.type) {
    case 'variable':
      return { ...constantLevel, level: 1, cause: span };
    case 'definition':
    case 'substituted':
      return env.operator(entity);
    case 'constant':
      return builtinOperator(name, entity.arity);
    case 'standard': {
      const arities = operations.get(entity.name)?.arities ?? entity.arity;
      return builtinOperator(entity.name, arities, 2, 0, 'non-temporal');
    }
    case 'instance':
      throw unknownName(entity.name, span, ' as an operator: it names an INSTANCE');
    case 'unsupported':
      // An unsupported operator is rejected when it is evaluated. Here only its arguments are checked.
      return builtinOperator(name, actuals.length);
    case undefined: {
      const rule = path.length === 0 ? languageOperators.get(name) : undefined;
      if (rule === undefined) throw undefinedName(expression, env);
      return builtinOperator(name, rule.operands, rule.maxLevel, rule.minLevel);
    }
  }
}
