import type { Config, Place as TextPlace } from '@synod/tla';
import { memo } from '../formula/formula.js';
import {
  type Application,
  boundBy,
  type Definition,
  type Expression,
  isOfBehaviours,
  type Let,
  placeOf,
  subexpressions,
  withinStack,
  wrongAt,
} from '../parse/syntax.js';
import { inInstance, type Linked } from '../resolve/link.js';
import { type Level, language } from '../resolve/load-modules.js';
import { asLambda, bodyOf, lookUp } from '../resolve/look-up.js';
import {
  type Around,
  arityError,
  checkFree,
  checkKnown,
  type DefinitionEntity,
  type Entity,
  type InstanceContext,
  isBefore,
  newDefinition,
  type Scope,
  unknownName,
  writtenName,
} from '../resolve/scope.js';
import { operations } from '../values/builtins.js';
import {
  builtin,
  checkJoined,
  checkTemporal,
  constant,
  type Defined,
  defined,
  describe,
  type Found,
  highest,
  isConstant,
  isOperator,
  keepApart,
  levelError,
  limit,
  mostOf,
  type Operand,
} from './level.js';

/**
 * Holds a specification to the rules of levels, as SANY does before TLC starts: every definition, ASSUME and INSTANCE; and
 * with a cfg file, what TLC asks of the formulas that it names. Names that are unknown, defined below their first use, or
 * used with another number of arguments are found too.
 *
 * @returns what tells the level of a definition
 * @throws InputError `tla-level`, `tla-unknown-name`, `tla-arity`
 */
export function checkLevels({ scope: root }: Linked, config?: Config): (entity: DefinitionEntity) => Level {
  const { context } = root;
  const operators = new Map<DefinitionEntity, Defined>();
  const operator: Place['operator'] = (entity) =>
    memo(operators, entity, () => {
      const { definition, scope } = entity;
      // A part of a formula, `Op(a)!2`, has the names around it twice.
      const isWritten = scope.module.isBuiltIn !== true && !/.!./.test(definition.name);
      return operatorOf(definition, () => ({ ...topOf(scope), isWritten }));
    });
  const topOf = (scope: Scope): Place => ({ scope, names: new Map(), operator, isWritten: true });
  for (const instance of context.instances) {
    const { parameters, span } = instance.instance;
    checkFree(namesOf(parameters), span, topOf(instance.around));
    for (const entity of instance.given.values()) checkGiven(entity, operator(entity), instance);
  }
  for (const scope of [context, ...context.instances].flatMap(({ scopes }) => [...scopes.values()])) {
    for (const entity of scope.names.values()) {
      if (!('definition' in entity) || entity.scope.module.isBuiltIn === true) continue;
      const { name, parameters, span } = entity.definition;
      const formals = namesOf(parameters.slice(entity.ofInstances));
      checkFree(formals, span, topOf(entity.scope), name);
      operator(entity).body();
      const primed = primedWithin(entity, operator(entity));
      if (primed > 0 && entity.scope.module.recursive.some((one) => one.name === name)) {
        const what = `\`${name}\` is recursive: its argument ${primed} must not be primed within it`;
        throw wrongAt(span, what, 'tla-level');
      }
    }
    for (const { type, body, span } of scope.statements) {
      const found = operator(inInstance(newDefinition('', body), scope)).body();
      if (type === 'assume' && found.level > 0 && scope.context === context) {
        throw levelError(`an assumption must be ${describe(0)}`, placeOf(span), found);
      }
    }
  }
  if (config !== undefined) checkConfig(root, config, operator);
  return (entity) => operator(entity).body().level;
}

/** Holds what WITH says to what the module of the INSTANCE needs. */
function checkGiven(entity: DefinitionEntity, operator: Defined, context: InstanceContext): void {
  const { definition, standsFor, ofInstances } = entity;
  const { body } = definition;
  const named =
    body.type === 'apply' && body.path.length === 0 ? context.around.names.get(body.name) : undefined;
  // What a cfg file puts in the place of a constant comes after SANY.
  if (named?.type === 'definition' && named.definition.name !== (body as Application).name) return;
  const { module, span } = context.instance;
  const found = operator.body();
  const most = isConstant(context) ? 2 : standsFor === 'variable' ? 1 : 0;
  const what = `what stands for the ${standsFor} \`${definition.name}\` of ${module}`;
  const isValue = operator.arities.length === ofInstances;
  limit(isValue ? found : { ...found, from: constant.from }, span, most, what);
  const primed = primedWithin(entity, operator);
  if (primed === 0) return;
  const message = `what stands for \`${definition.name}\` of ${module} must not prime its argument ${primed}`;
  throw wrongAt(span, message, 'tla-level');
}

/**
 * The first argument that an operator primes, counted from 1; 0 for none. SANY refuses that of a RECURSIVE operator, and of one that
 * stands for an operator of which nobody knows it.
 */
function primedWithin({ ofInstances }: DefinitionEntity, { parameters }: Defined): number {
  return parameters.slice(ofInstances).findIndex(({ most }) => most < 2) + 1;
}

/** Checks the levels of the formulas in a cfg file, as TLC does. */
function checkConfig({ names, context }: Scope, config: Config, operator: Place['operator']): void {
  const check = (kind: string, named: readonly (string | undefined)[], most: Level, at?: TextPlace): void => {
    for (const name of named) {
      const entity = name === undefined ? undefined : names.get(name);
      if (name === undefined || entity?.type !== 'definition') continue;
      const found = operator(entity).body();
      const place = at ?? config.places.get(name) ?? placeOf(entity.definition.span);
      if (found.level <= most) continue;
      // TLC accepts it until it is evaluated, which it never is without an initial state.
      const refusal = kind === 'NEXT' ? 'a temporal formula as NEXT is not supported: ' : '';
      throw levelError(`${refusal}${kind} ${name} must be ${describe(most)} at most`, place, found);
    }
  };
  check('INIT', [config.init], 1);
  check('NEXT', [config.next], 2);
  check('INVARIANT', config.invariants, 1);
  check('CONSTRAINT', config.constraints, 1);
  check('ACTION_CONSTRAINT', config.actionConstraints, 2);
  check('VIEW', [config.view], 1);
  check('SYMMETRY', [config.symmetry], 0);
  for (const { constant: name, operator: by, place } of config.substitutions) {
    if (!context.given.has(`constant ${name} 0`)) continue;
    check(`${by}, which replaces the constant ${name}: it`, [by], 0, place);
  }
}

export interface Place extends Around {
  /** The meanings of the names that are bound around it. */
  readonly names: ReadonlyMap<string, Operand>;
  /** The operator that a definition, or what WITH puts in the place of a name, is. */
  readonly operator: (entity: DefinitionEntity) => Defined;
}

/** The place where names are bound, of which each is a constant if nothing is said. */
function bind(place: Place, names: readonly string[], of?: (index: number) => Operand): Place {
  const meanings = names.map((name, index) => [name, of?.(index) ?? constant] as const);
  return { ...place, names: new Map([...place.names, ...meanings]) };
}

/** The level of an expression; an InputError `tla-level` where SANY has an error. */
function levelOf(expression: Expression, place: Place): Found {
  const { type, span } = expression;
  if (type === 'apply') return levelOfApplication(expression, place);
  if (type === 'let') return levelOfLet(expression, place);
  if (type === 'lambda') return operatorArgument(expression, expression.parameters.length, place).body();
  if (type === 'old' && !place.names.has('@')) throw wrongAt(span, '`@` stands outside of EXCEPT');
  const isTemporal = type === 'opaque' && isOfBehaviours(expression);
  const bound: Found = isTemporal ? { ...constant, level: 1, cause: span } : constant;
  const names = type === 'except' ? ['@'] : boundBy(expression);
  const bounds = 'bounds' in expression ? expression.bounds : [];
  const own = 'bound' in expression && expression.bound !== undefined ? [expression.bound] : bounds;
  if (type !== 'except') checkFree(names, span, place, own);
  const inner = bind(place, names, () => bound);
  const body = bodyOf(expression);
  const found = subexpressions(expression).map((part) => {
    const knows = type === 'except' ? expression.updates.some(({ value }) => value === part) : part === body;
    return limit(levelOf(part, knows ? inner : place), part.span, ...mostOf(part, expression));
  });
  if (type === 'conjunction' || type === 'disjunction') {
    checkJoined(type === 'conjunction' ? '/\\' : '\\/', found, span);
  } else if (type === 'all' || type === 'exists') {
    keepApart(found, span, `a set that a temporal formula quantifies over must be ${describe(1)} at most`);
  }
  const least = isTemporal ? 3 : type === 'box' || type === 'angle' ? 2 : 0;
  return highest([...found, { ...constant, level: least, cause: span }]);
}

function levelOfLet({ definitions, instances = [], body }: Let, place: Place): Found {
  const units = [...definitions, ...instances].toSorted((a, b) => (isBefore(a.span, b.span) ? -1 : 1));
  let inner = place;
  for (const unit of units) {
    const { parameters, span } = unit;
    const name = writtenName(unit.name as string);
    checkFree([name], span, inner);
    checkFree(namesOf(parameters), span, inner, unit.type === 'definition' ? name : []);
    if (unit.type === 'instance') {
      const within = bind(inner, namesOf(parameters));
      // An operator may stand there without its arguments.
      const given = unit.substitutions.map(({ value }) => value);
      for (const one of given) if (one.type !== 'apply' || one.arguments.length > 0) levelOf(one, within);
      inner = bind(inner, [name]);
    } else {
      const isDeclared = place.scope.module.recursive.some(
        (one) => one.name === name && isBefore(one.span, span),
      );
      const outer = inner;
      const operator = operatorOf(unit, () => (isDeclared ? inner : outer));
      inner = bind(inner, [name], () => operator);
      operator.body();
    }
  }
  return levelOf(body, inner);
}

function namesOf(parameters: readonly { readonly name: string }[]): readonly string[] {
  return parameters.map(({ name }) => name);
}

function operatorOf(definition: Definition, place: () => Place): Defined {
  const { name, parameters, body, recursive, span } = definition;
  const arities = parameters.map(({ arity }) => arity);
  return defined(name, arities, (operands) => {
    // A function that applies itself is a constant there: the rest of it tells its level.
    const names = [...namesOf(parameters), ...(recursive ? [name] : [])];
    const inner = bind(place(), names, (index) => operands[index] as Operand);
    return withinStack(placeOf(span), () => levelOf(body, inner));
  });
}

function levelOfApplication(expression: Application, place: Place): Found {
  const { span, name, path } = expression;
  const bound = path.length === 0 ? place.names.get(name) : undefined;
  if (bound === undefined) checkKnown(expression, place.scope);
  const found = bound === undefined ? lookUp(expression, place.scope) : undefined;
  const meaning = bound ?? meaningOf(found?.entity, expression, place);
  const { arguments: given } = found?.call ?? expression;
  const arities = isOperator(meaning) ? meaning.arities : [];
  if (given.length !== arities.length) throw arityError(span, arities.length, given.length);
  // A name is the reason that somebody who reads this expression sees.
  if (!isOperator(meaning)) return meaning;
  const operands = given.map((operand, index) => {
    const arity = arities[index] as number;
    return arity === 0 ? levelOf(operand, place) : operatorArgument(operand, arity, place);
  });
  if (name === '=>' || name === '<=>') checkJoined(name, operands as readonly Found[], span);
  if (/^(?:\[\]|<>|~>|-\+->)$/.test(name)) checkTemporal(expression, operands as readonly Found[]);
  return meaning.apply(operands, span);
}

function operatorArgument(argument: Expression, arity: number, place: Place): Defined {
  if (argument.type === 'lambda') checkFree(namesOf(argument.parameters), argument.span, place);
  const lambda = asLambda(argument, arity);
  if (lambda?.parameters.length !== arity) {
    throw arityError(argument.span, arity, lambda?.parameters.length ?? 0);
  }
  const name = argument.type === 'apply' ? argument.name : 'LAMBDA';
  const operator = operatorOf(newDefinition(name, lambda.body, lambda.parameters), () => place);
  operator.body();
  return operator;
}

/** The meaning of a name in a module, or in the language: a level, or an operator. */
function meaningOf(entity: Entity | undefined, expression: Application, place: Place): Operand {
  const { path, name, span, arguments: given } = expression;
  switch (entity?.type) {
    case 'variable':
      return { ...constant, level: 1, cause: span };
    case 'definition':
    case 'substituted':
      return place.operator(entity);
    case 'constant':
      return builtin(name, entity.arity);
    case 'standard': {
      const takes = operations.get(entity.name)?.takes ?? entity.arity;
      return builtin(entity.name, takes, 2, 0, 'no temporal formula');
    }
    case 'instance':
      throw unknownName(entity.name, span, ' by itself: it is an INSTANCE');
    case 'unsupported':
      // It is refused where it is used, and its arguments only looked at.
      return builtin(name, given.length);
    case undefined: {
      const rule = path.length === 0 ? language.get(name) : undefined;
      if (rule === undefined) throw unknownName(name, span);
      return builtin(name, rule.operands, rule.most, rule.least);
    }
  }
}
