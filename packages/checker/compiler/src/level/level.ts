import { InputError, type Place } from '@synod/tla';
import {
  type Application,
  type Expression,
  isOfBehaviours,
  placeOf,
  type Span,
  subexpressions,
  wrongAt,
} from '../parse/syntax.js';
import { type Level, language } from '../resolve/load-modules.js';
import type { Context } from '../resolve/scope.js';

/** The rule for arguments of an operator: it is found while the operator's body is looked at. */
export interface Parameter {
  most: Level;
  /** Whether it may be no action, though it may be temporal. */
  isNoAction: boolean;
}

/** The level of an expression, and what makes it so: a variable, a prime, a temporal operator. */
export interface Found {
  readonly level: Level;
  readonly cause: Span | undefined;
  /** The parameters that it is made of: it has the level of what stands for them, if that is higher. */
  readonly from: ReadonlySet<Parameter>;
}

export const constant: Found = { level: 0, cause: undefined, from: new Set() };

const names: readonly string[] = ['a constant', 'a state', 'an action', 'a temporal formula'];

/** `an action (level 2)` */
export function describe(level: Level): string {
  return `${names[level]} (level ${level})`;
}

/** The highest of some levels, with the cause of the first that has it. */
export function highest(found: readonly Found[]): Found {
  const most = found.reduce((one, other) => (other.level > one.level ? other : one), constant);
  const others = found.filter(({ from }) => from.size > 0);
  return others.length === 0 ? most : { ...most, from: new Set(others.flatMap(({ from }) => [...from])) };
}

/** An error about a level: what must not be, and what makes it so. */
export function levelError(what: string, place: Place, { level, cause }: Omit<Found, 'from'>): InputError {
  const because =
    cause === undefined
      ? ''
      : `: \`${shorten(cause.text, 40, '...')}\` in line ${cause.line} of ${cause.file}`;
  return new InputError('tla-level', `${what}, and this has ${describe(level)}${because}`, place);
}

export function shorten(text: string, most: number, more: string): string {
  const line = text.replaceAll(/\s+/g, ' ');
  return line.length > most ? line.slice(0, most) + more : line;
}

/** A level, if it is not too high. */
export function limit(
  found: Found,
  span: Span,
  level: Level,
  what: string,
  must: string = `${describe(level)} at most`,
): Found {
  if (found.level > level) throw levelError(`${what} must be ${must}`, placeOf(span), found);
  for (const parameter of found.from) parameter.most = Math.min(parameter.most, level) as Level;
  return found;
}

/** An argument, if it may stand for a parameter. */
function allow(found: Found, { most, isNoAction }: Parameter, span: Span, what: string): void {
  limit(found, span, isNoAction && found.level === 2 ? 1 : most, what);
  if (isNoAction) for (const parameter of found.from) parameter.isNoAction = true;
}

/** A temporal formula and an action cannot be joined: an action is one only as `[][A]_v` or `<><<A>>_v`. */
export function keepApart(items: readonly Found[], span: Span, what: string): void {
  const isTemporal = items.some(({ level }) => level === 3);
  const action = items.find(({ level }) => level === 2);
  if (isTemporal && action !== undefined) throw levelError(what, placeOf(span), action);
  for (const parameter of items.flatMap(({ from }) => [...from])) {
    if (isTemporal) parameter.isNoAction = true;
    if (action !== undefined) parameter.most = Math.min(parameter.most, 2) as Level;
  }
}

/** An operator, as far as levels go. */
export interface Operator {
  /** For each parameter, how many parameters it has itself. */
  readonly arities: readonly number[];
  /** The level of an application; an InputError `tla-level` if an argument has too high a one. */
  readonly apply: (operands: readonly Operand[], span: Span) => Found;
}

/** The operator of a definition. */
export interface Defined extends Operator {
  /** The level of its body, the parameters being constants; an InputError `tla-level` if it breaks a rule. */
  readonly body: () => Found;
  /** The rule for each argument, once its body has been looked at. */
  readonly parameters: readonly Parameter[];
}

/** The meaning of a name, or an argument. */
export type Operand = Found | Operator;

export function isOperator(operand: Operand): operand is Operator {
  return 'apply' in operand;
}

/**
 * An operator without a definition.
 *
 * @param takes how many values, or for each parameter, how many parameters it has itself
 * @param most the highest level of its operands
 * @param least the level that it has at least
 * @param must how an error says what an operand must be
 */
export function builtin(
  name: string,
  takes: number | readonly number[],
  most: Level = 3,
  least: Level = 0,
  must?: string,
): Operator {
  const arities = typeof takes === 'number' ? new Array<number>(takes).fill(0) : takes;
  const isWord = arities.length === 1 && must === undefined;
  return {
    arities,
    apply: (operands, span) => {
      const found = operands.map((operand, index) => {
        if (isOperator(operand)) {
          const constants = operand.arities.map(() => constant);
          return operand.apply(constants, span);
        }
        const what = isWord ? `what \`${name}\` is applied to` : `argument ${index + 1} of \`${name}\``;
        return limit(operand, span, most, what, must);
      });
      const itself = { ...constant, level: least, cause: span };
      return name === 'ENABLED' ? itself : highest([...found, itself]);
    },
  };
}

/**
 * The operator of a definition. Its body is looked at once, and tells what may stand for each parameter; with operators as
 * arguments, it is looked at once more with these. One that uses itself is looked at until nothing changes.
 *
 * @param look finds the level of the body, given those of the parameters
 */
export function defined(
  name: string,
  arities: readonly number[],
  look: (operands: readonly Operand[]) => Found,
): Defined {
  const parameters = arities.map((): Parameter => ({ most: 3, isNoAction: false }));
  const formals = parameters.map((parameter, index): Operand => {
    const arity = arities[index] as number;
    return arity === 0 ? { ...constant, from: new Set([parameter]) } : builtin('', arity);
  });
  let [found, isBusy, isRecursive] = [constant, false, false];
  let isKnown = false;
  const body = (): Found => {
    isRecursive ||= isBusy;
    if (isBusy || isKnown) return found;
    isBusy = true;
    let [before, now] = ['', ''];
    do {
      before = now;
      found = look(formals);
      if (isRecursive) now = JSON.stringify([found.level, found.from.size, parameters]);
    } while (now !== before);
    [isBusy, isKnown] = [false, true];
    return found;
  };
  return {
    arities,
    parameters,
    body,
    apply: (operands, span) => {
      const { from, ...own } = body();
      if (!isBusy && operands.some(isOperator)) {
        isBusy = true;
        const result = withArguments(name, span, () => look(operands));
        isBusy = false;
        return result;
      }
      const given = operands.flatMap((operand, index) => {
        const parameter = parameters[index] as Parameter;
        if (isOperator(operand)) return [];
        allow(operand, parameter, span, `argument ${index + 1} of \`${name}\``);
        return from.has(parameter) ? [operand] : [];
      });
      const around = new Set([...from].filter((parameter) => !parameters.includes(parameter)));
      return highest([...given, { ...own, from: around }]);
    },
  };
}

function withArguments(name: string, span: Span, look: () => Found): Found {
  try {
    return look();
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'tla-level') throw error;
    throw wrongAt(span, `\`${name}\` cannot have these arguments: ${error.message}`, 'tla-level');
  }
}

/** Expressions that may have temporal formulas as parts, though not in the sets of bound variables. */
const ofFormulas = /^(?:conjunction|disjunction|if|case|record|opaque|all|exists|function)$/;

/** The highest level of a part of an expression, and what that part is. */
export function mostOf(part: Expression, expression: Expression): readonly [Level, string] {
  const { type } = expression;
  const step = type === 'opaque' ? expression.fairness : expression;
  if (step !== undefined && 'subscript' in step) {
    const what = type === 'opaque' ? 'a fairness condition' : 'a step';
    return part === step.subscript ? [1, `the subscript of ${what}`] : [2, `the action of ${what}`];
  }
  const binds = 'bounds' in expression || 'bound' in expression;
  if (binds && part !== expression.body) return [2, 'the set of a bound variable'];
  if (ofFormulas.test(type)) return [3, ''];
  if (type === 'choose') return [2, 'what CHOOSE asks for'];
  return [2, binds ? 'what a set is made of' : 'a part of a value'];
}

/** Whether the module of an INSTANCE speaks of constants only: it has no variables, and no primes or temporal formulas. */
export function isConstant(context: Context): boolean {
  const units = [...context.scopes.values()].flatMap(({ module }) => module.units);
  const inner = context.instances.filter(({ around }) => around.context === context);
  return (
    !units.some(({ type }) => type === 'variables') &&
    !units.some((unit) => unit.type === 'definition' && isOfStates(unit.body)) &&
    inner.every(isConstant)
  );
}

function isOfStates(expression: Expression): boolean {
  const { type } = expression;
  if (type === 'box' || type === 'angle' || (type === 'opaque' && isOfBehaviours(expression))) return true;
  const word = type === 'apply' && expression.path.length === 0 ? language.get(expression.name) : undefined;
  return (word?.least ?? 0) > 0 || subexpressions(expression).some(isOfStates);
}

/** `[]` takes `[A]_v` and no other action, `<>` takes `<<A>>_v`, the others none. */
export function checkTemporal(
  { name, arguments: given, span }: Application,
  operands: readonly Found[],
): void {
  const what =
    { '[]': '`[]` takes of actions `[A]_v` only', '<>': '`<>` takes of actions `<<A>>_v` only' }[name] ??
    `\`${name}\` takes no action`;
  const form = { '[]': 'box', '<>': 'angle' }[name];
  operands.forEach((operand, index) => {
    if (given[index]?.type !== form) keepApart([operand, { ...constant, level: 3 }], span, what);
  });
}

export function checkJoined(operator: string, items: readonly Found[], span: Span): void {
  const what = `what \`${operator}\` joins with a temporal formula must be ${describe(1)} or temporal itself`;
  keepApart(items, span, what);
}
