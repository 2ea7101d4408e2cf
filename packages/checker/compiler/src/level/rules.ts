import { InputError, type Place } from '@synod/tla';
import { errorAt, truncate } from '../parse/errors.js';
import {
  type Application,
  type Expression,
  isTemporalConstruct,
  placeOf,
  type Span,
  subexpressions,
} from '../parse/syntax.js';
import type { Context } from '../resolve/scope.js';
import { type Level, languageOperators } from '../resolve/standard-modules.js';

/** The constraints on an operator's argument, inferred from the operator's body. */
export interface ParameterConstraint {
  maxLevel: Level;
  /** Whether the argument must not be an action, although it may be temporal. */
  excludesActions: boolean;
}

/** The level of an expression, and its cause: a variable, a prime or a temporal operator. */
export interface LevelInfo {
  readonly level: Level;
  readonly cause: Span | undefined;
  /** The parameters that the expression depends on. In a call, its level is at least the level of their arguments. */
  readonly dependsOn: ReadonlySet<ParameterConstraint>;
}

export const constantLevel: LevelInfo = { level: 0, cause: undefined, dependsOn: new Set() };

const levelNames: readonly string[] = [
  'a constant expression',
  'a state function',
  'an action',
  'a temporal formula',
];

/** Describes a level for an error message, such as `an action (level 2)`. */
export function describeLevel(level: Level): string {
  return `${levelNames[level]} (level ${level})`;
}

/** The highest of the levels, with the cause of the first item that has that level. */
export function highestLevel(levels: readonly LevelInfo[]): LevelInfo {
  const top = levels.reduce((a, b) => (b.level > a.level ? b : a), constantLevel);
  const dependent = levels.filter(({ dependsOn }) => dependsOn.size > 0);
  return dependent.length === 0
    ? top
    : { ...top, dependsOn: new Set(dependent.flatMap(({ dependsOn }) => [...dependsOn])) };
}

/** A level error that names the violated rule and the cause. */
export function levelError(
  description: string,
  place: Place,
  { level, cause }: LevelInfo,
  hint = '',
): InputError {
  const causeText =
    cause === undefined
      ? ''
      : ` because of \`${truncate(cause.text, 40, '...')}\` on line ${cause.line} of ${cause.file}`;
  return new InputError(
    'tla-level',
    `${description}, but this is ${describeLevel(level)}${causeText}${hint}`,
    place,
  );
}

/** Requires an expression to have at most this level, and constrains the parameters that it depends on. */
export function requireLevel(
  info: LevelInfo,
  span: Span,
  level: Level,
  description: string,
  requirement: string = `at most ${describeLevel(level)}`,
): LevelInfo {
  if (info.level > level) {
    const hint = info.level === 2 && /`(?:'|UNCHANGED)`/.test(description) ? ': remove the inner prime' : '';
    throw levelError(`${description} must be ${requirement}`, placeOf(span), info, hint);
  }
  for (const parameter of info.dependsOn) parameter.maxLevel = Math.min(parameter.maxLevel, level) as Level;
  return info;
}

/** Checks an argument against the constraints of its parameter. */
function checkArgument(
  info: LevelInfo,
  { maxLevel, excludesActions }: ParameterConstraint,
  span: Span,
  description: string,
): void {
  requireLevel(info, span, excludesActions && info.level === 2 ? 1 : maxLevel, description);
  if (excludesActions) for (const parameter of info.dependsOn) parameter.excludesActions = true;
}

/**
 * Rejects a mix of temporal formulas and actions. An action may occur in a temporal formula only as `[][A]_v` or
 * `<><<A>>_v`.
 */
export function rejectActionInTemporal(
  items: readonly LevelInfo[],
  span: Span,
  description: string,
  hint = '',
): void {
  const isTemporal = items.some(({ level }) => level === 3);
  const action = items.find(({ level }) => level === 2);
  if (isTemporal && action !== undefined) throw levelError(description, placeOf(span), action, hint);
  // A temporal formula stays temporal whatever its parameters are, as in `Spec(A) == Init /\ [][A]_v`.
  for (const parameter of items.flatMap(({ level, dependsOn }) => (level === 3 ? [] : [...dependsOn]))) {
    if (isTemporal) parameter.excludesActions = true;
    if (action !== undefined) parameter.maxLevel = Math.min(parameter.maxLevel, 2) as Level;
  }
}

/** The level signature of an operator. */
export interface Operator {
  /** The arity of each parameter. */
  readonly arities: readonly number[];
  /** The level of an application. @throws InputError `tla-level` if the level of an argument is too high */
  readonly apply: (operands: readonly Operand[], span: Span) => LevelInfo;
}

/** The level signature of a definition. */
export interface DefinedOperator extends Operator {
  /**
   * The level of its body if all arguments are constants. @throws InputError `tla-level` if the body violates a rule
   */
  readonly body: () => LevelInfo;
  /** The constraints on each argument. Complete once `body` has been called. */
  readonly parameters: readonly ParameterConstraint[];
}

/** What a name or an argument denotes. */
export type Operand = LevelInfo | Operator;

export function isOperator(operand: Operand): operand is Operator {
  return 'apply' in operand;
}

/**
 * The level signature of a built-in operator.
 *
 * @param arity the number of operands, or the arity of each
 * @param maxLevel the highest level allowed for its operands
 * @param minLevel the lowest level of its result
 * @param requirement how an error message describes the allowed operands
 */
export function builtinOperator(
  name: string,
  arity: number | readonly number[],
  maxLevel: Level = 3,
  minLevel: Level = 0,
  requirement?: string,
): Operator {
  const arities = typeof arity === 'number' ? new Array<number>(arity).fill(0) : arity;
  const isUnary = arities.length === 1 && requirement === undefined;
  return {
    arities,
    apply: (operands, span) => {
      const levels = operands.map((operand, index) => {
        if (isOperator(operand)) {
          const constants = operand.arities.map(() => constantLevel);
          return operand.apply(constants, span);
        }
        const description = isUnary ? `the operand of \`${name}\`` : `argument ${index + 1} of \`${name}\``;
        return requireLevel(operand, span, maxLevel, description, requirement);
      });
      const operatorLevel = { ...constantLevel, level: minLevel, cause: span };
      return name === 'ENABLED' ? operatorLevel : highestLevel([...levels, operatorLevel]);
    },
  };
}

/** One analysis of an operator's body. */
interface Pass {
  isActive: boolean;
  /** The outermost enclosing pass whose provisional result this one has used. */
  assumes?: Pass;
}

/** The active passes, outermost first. */
const passes: Pass[] = [];

function during(pass: Pass, analyse: () => LevelInfo): LevelInfo {
  passes.push(pass);
  try {
    return analyse();
  } finally {
    passes.pop();
    pass.isActive = false;
  }
}

function assume(outer: Pass): void {
  const depth = passes.indexOf(outer);
  for (const pass of passes.slice(depth + 1))
    if (pass.assumes === undefined || passes.indexOf(pass.assumes) > depth) pass.assumes = outer;
}

/**
 * The level signature of a definition. The body is analysed once to infer the constraints on the parameters, and again
 * for each application with operator arguments. A recursive body is analysed until a fixed point is reached.
 *
 * @param analyse computes the level of the body from the levels of the arguments
 */
export function definedOperator(
  name: string,
  arities: readonly number[],
  analyse: (operands: readonly Operand[]) => LevelInfo,
): DefinedOperator {
  const parameters = arities.map((): ParameterConstraint => ({ maxLevel: 3, excludesActions: false }));
  const formals = parameters.map((parameter, index): Operand => {
    const arity = arities[index] as number;
    return arity === 0 ? { ...constantLevel, dependsOn: new Set([parameter]) } : builtinOperator('', arity);
  });
  let [bodyInfo, isAnalysing, isRecursive] = [constantLevel, false, false];
  let isAnalysed = false;
  let lastPass: Pass | undefined;
  // It outlives a provisional result, so an unchanged operator takes one pass. Two at each depth would be exponential.
  let signature = '';
  const body = (): LevelInfo => {
    isRecursive ||= isAnalysing;
    if (isAnalysed) return bodyInfo;
    // With mutual recursion, a result holds only for the pass of the operator whose unfinished level it used.
    const unfinished = isAnalysing ? lastPass : lastPass?.assumes;
    if (unfinished?.isActive === true) {
      assume(unfinished);
      return bodyInfo;
    }
    isAnalysing = true;
    let previous: string;
    do {
      previous = signature;
      lastPass = { isActive: true };
      bodyInfo = during(lastPass, () => analyse(formals));
      if (isRecursive) signature = JSON.stringify([bodyInfo.level, bodyInfo.dependsOn.size, parameters]);
    } while (signature !== previous);
    isAnalysing = false;
    isAnalysed = lastPass.assumes === undefined;
    return bodyInfo;
  };
  return {
    arities,
    parameters,
    body,
    apply: (operands, span) => {
      const { dependsOn, ...bodyLevel } = body();
      if (!isAnalysing && operands.some(isOperator)) {
        isAnalysing = true;
        const result = reportErrorsAtCall(name, span, () => analyse(operands));
        isAnalysing = false;
        return result;
      }
      const actuals = operands.flatMap((operand, index) => {
        const parameter = parameters[index] as ParameterConstraint;
        if (isOperator(operand)) return [];
        checkArgument(operand, parameter, span, `argument ${index + 1} of \`${name}\``);
        return dependsOn.has(parameter) ? [operand] : [];
      });
      const outer = new Set([...dependsOn].filter((parameter) => !parameters.includes(parameter)));
      return highestLevel([...actuals, { ...bodyLevel, dependsOn: outer }]);
    },
  };
}

function reportErrorsAtCall(name: string, span: Span, analyse: () => LevelInfo): LevelInfo {
  try {
    return analyse();
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'tla-level') throw error;
    throw errorAt(span, `invalid arguments for \`${name}\`: ${error.message}`, 'tla-level');
  }
}

/** The kinds of expressions that may contain temporal formulas, except in the domains of their bound variables. */
const temporalContainers = /^(?:conjunction|disjunction|if|case|record|opaque|all|exists|function)$/;

/** The highest level allowed for a subexpression, and its description for an error message. */
export function maxLevelOfPart(part: Expression, expression: Expression): readonly [Level, string] {
  const { type } = expression;
  const step = type === 'opaque' ? expression.fairness : expression;
  if (step !== undefined && 'subscript' in step) {
    const description = type === 'opaque' ? 'a fairness condition' : '[A]_v or <<A>>_v';
    return part === step.subscript
      ? [1, `the subscript of ${description}`]
      : [2, `the action of ${description}`];
  }
  const binds = 'bounds' in expression || 'bound' in expression;
  if (binds && part !== expression.body) return [2, 'the domain of a bound variable'];
  if (temporalContainers.test(type)) return [3, ''];
  if (type === 'choose') return [2, 'the predicate of CHOOSE'];
  return [2, binds ? 'the body of a set constructor' : 'a component of a value'];
}

/** Whether an instantiated module is a constant module: it has no variables, primes or temporal formulas. */
export function isConstantModule(context: Context): boolean {
  const units = [...context.scopes.values()].flatMap(({ module }) => module.units);
  const inner = context.instances.filter(({ around: outer }) => outer.context === context);
  return (
    !units.some(({ type }) => type === 'variables') &&
    !units.some((unit) => unit.type === 'definition' && isNonConstant(unit.body)) &&
    inner.every(isConstantModule)
  );
}

function isNonConstant(expression: Expression): boolean {
  const { type } = expression;
  if (type === 'box' || type === 'angle' || (type === 'opaque' && isTemporalConstruct(expression)))
    return true;
  const rule =
    type === 'apply' && expression.path.length === 0 ? languageOperators.get(expression.name) : undefined;
  return (rule?.minLevel ?? 0) > 0 || subexpressions(expression).some(isNonConstant);
}

/** An action must have the form `[A]_v` under `[]`, and `<<A>>_v` under `<>`. Other temporal operators do not accept actions. */
export function checkTemporal(
  { name, arguments: actuals, span }: Application,
  operands: readonly LevelInfo[],
): void {
  const description =
    {
      '[]': 'an action under `[]` must have the form `[A]_v`',
      '<>': 'an action under `<>` must have the form `<<A>>_v`',
    }[name] ?? `an operand of \`${name}\` must not be an action`;
  const form = { '[]': 'box', '<>': 'angle' }[name];
  const step = { '[]': '`[][Next]_vars`', '<>': '`<><<Action>>_vars`' }[name];
  const hint = `: write a condition without primes${step === undefined ? '' : `, or ${step}, where vars is the tuple of all variables`}`;
  operands.forEach((operand, index) => {
    if (actuals[index]?.type !== form)
      rejectActionInTemporal([operand, { ...constantLevel, level: 3 }], span, description, hint);
  });
}

export function checkJunction(operator: string, items: readonly LevelInfo[], span: Span): void {
  const description = `a formula joined to a temporal formula by \`${operator}\` must be temporal or at most ${describeLevel(1)}`;
  const hint = ': write the initial values without primes, and the steps as `[][Next]_vars`';
  rejectActionInTemporal(items, span, description, operator === '/\\' ? hint : '');
}
