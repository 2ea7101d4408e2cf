import type { Formula, FormulaBound } from '../formula/formula.js';
import {
  builtin,
  call,
  constant,
  entry,
  localUse,
  newDefinition,
  newLocal,
  singly,
} from '../formula/formula.js';
import { checkComposition } from '../formula/instance-variables.js';
import { copyWith, type Lowering, sameComponents } from '../formula/place.js';
import { unsupportedAt } from '../parse/syntax.js';
import {
  assignments,
  bind,
  effectsFinder,
  functionIn,
  join,
  namedArguments,
  type Planner,
  planGuard,
  planUse,
  reading,
  requireAssigned,
  sizeOf,
  splitByFlags,
  type Then,
  type Tools,
  unassigned,
  unassignedReads,
  variableIn,
  type Way,
  withAssigned,
} from './planning.js';
import type { Plan } from './step-plan.js';

/**
 * How TLC finds the states that satisfy a formula.
 *
 * @param whole what steps are called that no action within gives a name to; undefined for Init
 * @param inEnabled whether the formula is the operand of `ENABLED`
 */
export function planOf(formula: Formula, tools: Tools, whole: string | undefined, inEnabled = false): Plan {
  const { span } = formula;
  const primed = whole !== undefined;
  const effects = effectsFinder(tools.lowering, primed);
  const isLarge = sizeOf(formula, effects) > 20_000;
  const known = { others: new Set<Formula>(), joins: new WeakMap(), ends: new WeakSet<Then>() };
  const optional = new Set(whole === '\\cdot' ? tools.variables.keys() : []);
  const planner: Planner = { ...tools, primed, inEnabled, optional, effects, isLarge, ...known };
  const way: Way = {
    assigned: new Set(),
    flags: new Map(),
    label: primed ? { action: whole, formals: [], parameters: [] } : undefined,
    // The whole relation is not one of its actions, whether it has a name or not.
    naming: formula.op === 'call' ? -1 : 0,
  };
  const successor: Then = ({ label }) => ({ step: 'successor', label, span });
  const complete: Then = (end) =>
    requireAssigned(end, unassigned(planner, end), span, successor, (variables) => ({
      step: 'incomplete',
      variables,
      label: end.label,
      span,
    }));
  // The first action of `A \cdot B` may leave out variables, and its caller needs to know all of them.
  const last: Then = inEnabled
    ? successor
    : whole === '\\cdot'
      ? (end) => splitByFlags(end, span, complete)
      : complete;
  planner.ends.add(last);
  return planStep(planner, formula, way, last);
}

function planStep(planner: Planner, formula: Formula, way: Way, then: Then): Plan {
  const { lowering } = planner;
  const { span } = formula;
  lowering.count(formula);
  if (formula.op === 'and') return planConjunction(planner, formula, way, then);
  if (isGuard(planner, formula, way)) return planGuard(planner, formula, way, then);
  // What is only a part of an action does not give its name to the step.
  const unnamed = { ...way, naming: undefined };
  switch (formula.op) {
    case 'or':
    case 'exists':
      return planAlternatives(planner, formula, way, then);
    case 'forall': {
      const sets = formula.bounds.map(({ set }) => set);
      return reading(planner, sets, unnamed, span, (here, checked) => {
        const bounds = formula.bounds.map((bound, index) => ({ ...bound, set: checked[index] as Formula }));
        return planForall(planner, formula, bounds, here, then);
      });
    }
    case 'if': {
      const arms = [{ condition: formula.condition, value: formula.consequent }];
      return planCase(planner, { op: 'case', arms, other: formula.alternative, span }, way, then);
    }
    case 'case':
      return planCase(planner, formula, way, then);
    case 'let': {
      // What is written once for other ways too cannot use the actions that are defined here.
      const hasActions = formula.definitions.some(({ body }) => planner.effects(body).size > 0);
      const inner = hasActions ? { ...planner, joins: new WeakMap() } : planner;
      return bind(formula.definitions, planStep(inner, formula.body, way, then), span);
    }
    case 'call':
      return planUse(planner, formula, way, then, (use) => planCall(planner, use, way, then));
    case 'unchanged':
      return planStep(planner, sameComponents(formula, lowering), way, then);
    case 'compose':
      checkComposition(formula, lowering);
      return splitByFlags(unnamed, span, (here) => planCompose(planner, formula, here, then));
    case 'builtin':
      return planBuiltin(planner, formula, unnamed, then);
    case 'apply':
      return planApply(planner, formula, unnamed, then);
    default:
      return planGuard(planner, formula, way, then);
  }
}

/**
 * Whether a formula is only tested. So is all that stands behind the last assignment: where the state is complete, TLC asks
 * whether the rest is TRUE, and not in how many ways.
 */
function isGuard(planner: Planner, formula: Formula, way: Way): boolean {
  const { variables, effects, inEnabled } = planner;
  const { assigned } = way;
  // ENABLED may leave variables unassigned. A condition that mentions one is taken apart, as its evaluation may not reach it.
  if (inEnabled && unassignedReads(planner, [formula], way).length > 0) return false;
  if (!inEnabled && assigned.size === variables.length) return true;
  return [...effects(formula)].every((one) => one !== 'ways' && assigned.has(one));
}

/** `\/` and `\E`. If the state may already be complete, the flags decide at run time whether the formula is only tested. */
function planAlternatives(
  planner: Planner,
  formula: Formula<'and' | 'or' | 'forall' | 'exists'>,
  way: Way,
  then: Then,
): Plan {
  const { span } = formula;
  const search = (after: Then): Plan => {
    if ('items' in formula) {
      return join(planner, way, after, span, (next) => ({
        step: 'either',
        branches: formula.items.map((item) => planStep(planner, item, way, next)),
        span,
      }));
    }
    const { bound, inner } = outermost(formula);
    return reading(planner, [bound.set], way, bound.span, (here, [set]) => ({
      step: 'each',
      bound: { ...bound, set },
      next: planStep(planner, inner, here, after),
      span,
    }));
  };
  const open = unassigned(planner, way);
  if (planner.inEnabled || open.some((index) => !way.flags.has(index))) return search(then);
  return join(planner, way, then, span, (next) => ({
    step: 'branch',
    condition: { op: 'and', items: [...way.flags.values()], span },
    consequent: planGuard(planner, formula, withAssigned(way, open), next),
    alternative: search(next),
    span,
  }));
}

/** Whether a formula may give a value to a variable that has none. */
function mayAssign({ effects }: Planner, formula: Formula, { assigned }: Way): boolean {
  return [...effects(formula)].some((one) => one !== 'ways' && !assigned.has(one));
}

/** Beside guards, an action may give its name; beside other formulas of the next state it is rather a part of one. */
function planConjunction(planner: Planner, { items }: Formula<'and' | 'or'>, way: Way, then: Then): Plan {
  const { naming } = way;
  const actions = items.filter((item) => planner.lowering.facts.reads(item).next.size > 0);
  const named = naming !== undefined && (naming <= 0 || actions.length === 1) ? actions[0] : undefined;
  const from = (index: number, here: Way): Plan => {
    const item = items[index];
    if (item === undefined) return then(here);
    const its = { ...here, naming: item === named ? naming : undefined };
    return planStep(planner, item, its, index + 1 === items.length ? then : (next) => from(index + 1, next));
  };
  return from(0, way);
}

/** TLC takes `\A x \in S : A` as the conjunction of its instances. @param bounds those of the formula, with their reads checked */
function planForall(
  planner: Planner,
  formula: Formula<'forall' | 'exists'>,
  bounds: readonly FormulaBound[],
  way: Way,
  then: Then,
): Plan {
  const { lowering, others } = planner;
  const { body, span } = formula;
  if (!mayAssign(planner, body, way)) {
    const id = lowering.nextId();
    const exits: Way[] = [];
    const repeat: Then = (end) => {
      exits.push(end);
      return { step: 'goto', id, arguments: [], span };
    };
    planner.ends.add(repeat);
    const each = planStep(planner, body, way, repeat);
    // The body may still assign a variable that it passes to an operator.
    if (exits.every(({ assigned, flags }) => assigned.size === way.assigned.size && flags === way.flags))
      return { step: 'every', id, bounds, body: each, next: then(way), span };
  }
  if (others.has(formula)) {
    throw unsupportedAt('a \\A that gives other variables values for one element than for another', span);
  }
  return planStep(planner, firstAndOthers(formula, lowering, others), way, then);
}

/** A chain of IF. @param message says what is wrong where no condition is TRUE */
function planCase(
  planner: Planner,
  formula: Formula<'case'>,
  way: Way,
  then: Then,
  message = 'no condition of this CASE is TRUE, and it has no OTHER',
): Plan {
  const { other, span } = formula;
  const [arm, ...arms] = formula.arms;
  if (arm === undefined) {
    if (other !== undefined) return planStep(planner, other, way, then);
    return { step: 'incomplete', variables: [], label: way.label, message, span };
  }
  const { value } = arm;
  return reading(planner, [arm.condition], way, span, (here, [condition]) =>
    join(planner, here, then, span, (next) => ({
      step: 'branch',
      condition,
      consequent: planStep(planner, value, here, next),
      alternative: planCase(planner, { ...formula, arms }, here, next, message),
      span,
    })),
  );
}

/** A definition's body, with the arguments as definitions of their own. */
function planCall(planner: Planner, formula: Formula<'call'>, way: Way, then: Then): Plan {
  const { lowering } = planner;
  const { facts } = lowering;
  const { definition, arguments: operands, span } = formula;
  const { name, action, parameters, body } = definition;
  if (facts.isRecursive(definition)) {
    // In an initial predicate, it may assign a variable through a parameter.
    const isOpen = (operand: Formula): boolean =>
      operand.op === 'variable' && !way.assigned.has(operand.index) && !way.flags.has(operand.index);
    const isGivenOpenVariable = !planner.primed && operands.some(isOpen);
    if (!isGivenOpenVariable && !mayAssign(planner, formula, way))
      return planGuard(planner, formula, way, then);
    throw unsupportedAt(`\`${name}\`, a recursive operator that gives values to variables,`, span);
  }
  const { values, definitions } = namedArguments(parameters, operands, lowering);
  const { label, naming } = way;
  const isAction = naming !== undefined && action !== undefined && facts.readsOf(definition).next.size > 0;
  const formals = parameters.map((parameter) => parameter.name);
  const named = isAction
    ? { label: { action, formals, parameters: [...values.values()], within: label }, naming: naming + 1 }
    : {};
  const next = planStep(planner, copyWith(body, values, lowering), { ...way, ...named }, then);
  return bind(definitions, next, span);
}

/** `f[a]` where f is defined by a body that gives values to variables: that body, for the argument. */
function planApply(planner: Planner, formula: Formula<'apply'>, way: Way, then: Then): Plan {
  const { span, argument } = formula;
  const f = functionIn(formula.function, planner.lowering.facts);
  const bounds = f?.bounds ?? [];
  const locals = bounds.flatMap((bound) => bound.locals.map((local) => ({ local, set: bound.set })));
  const operands = argument.op === 'tuple' && locals.length > 1 ? argument.elements : [argument];
  if (f === undefined || operands.length !== locals.length || bounds.some(({ tuple }) => tuple))
    return planGuard(planner, formula, way, then);
  const names = locals.map(({ local }) => local);
  const { values, definitions } = namedArguments(names, operands, planner.lowering);
  const items = locals.map(({ local, set }) => builtin('\\in', [values.get(local) as Formula, set], span));
  const message = `the argument of \`${span.text}\` is outside the domain of the function`;
  const condition: Formula = { op: 'and', items, span };
  const arms = [{ condition, value: copyWith(f.body, values, planner.lowering) }];
  const plan = planCase(planner, { op: 'case', arms, other: undefined, span }, way, then, message);
  return bind(definitions, plan, span);
}

/** `A \cdot B` */
function planCompose(planner: Planner, formula: Formula<'compose'>, way: Way, then: Then): Plan {
  const { left, right, span } = formula;
  const optional = new Set([...planner.optional, ...way.assigned]);
  const second: Then = (middle) => {
    const open = unassigned(planner, middle);
    const { now, next } = planner.lowering.facts.reads(right);
    // A variable that the second action does not mention may get its value from a later conjunct.
    const isNeeded = (index: number): boolean => now.has(index) || (!planner.inEnabled && next.has(index));
    const missing = open.filter((index) => !optional.has(index) && isNeeded(index));
    if (missing.length > 0 && planner.inEnabled) {
      const message = `the first action of \`${span.text}\` gives no value to a variable that the second one reads`;
      return { step: 'incomplete', variables: missing, label: way.label, message, span };
    }
    if (missing.length > 0) return { step: 'incomplete', variables: missing, label: way.label, span };
    const last: Then = (end) => ({ step: 'between', part: 'last', next: then(end), span });
    const kept = open.filter((index) => now.has(index));
    return { step: 'between', part: 'second', kept, next: planStep(planner, right, way, last), span };
  };
  const start: Way = { ...way, assigned: new Set(), label: undefined };
  const first = planStep({ ...planner, optional }, left, start, (middle) =>
    splitByFlags(middle, span, second),
  );
  return { step: 'between', part: 'first', next: first, span };
}

/** `x' = e`, `x' \in S`, `x' \subseteq S` and `P => A`; all else is a condition. */
function planBuiltin(planner: Planner, formula: Formula<'builtin'>, way: Way, then: Then): Plan {
  const { primed } = planner;
  const { name, span } = formula;
  const [left, right] = formula.arguments as [Formula, Formula];
  if (name === '=>') {
    const arms = [{ condition: left, value: right }];
    return planCase(planner, { op: 'case', arms, other: constant(true, span), span }, way, then);
  }
  if (name === '~' && left.op === 'unchanged' && planner.inEnabled) {
    // `<<A>>_v` is enabled if A changes one component of v, even if it leaves out others: those are tested last.
    const changes = sameComponents(left, planner.lowering).items.map((same) => builtin('~', [same], span));
    const missing = (change: Formula): number => unassignedReads(planner, [change], way).length;
    const items = changes.toSorted((a, b) => missing(a) - missing(b));
    return planAlternatives(planner, { op: 'or', items, span }, way, then);
  }
  const variable = assignments.has(name) ? variableIn(left, primed) : undefined;
  if (typeof variable !== 'number' || way.assigned.has(variable))
    return planGuard(planner, formula, way, then);
  const flag = way.flags.get(variable);
  if (flag === undefined) return planAssignment(planner, variable, formula, way, then);
  const unset = { ...way, flags: new Map([...way.flags].filter(([index]) => index !== variable)) };
  return join(planner, way, then, span, (next) => ({
    step: 'branch',
    condition: flag,
    consequent: planGuard(planner, formula, withAssigned(way, [variable]), next),
    alternative: planAssignment(planner, variable, formula, unset, next),
    span,
  }));
}

function planAssignment(
  planner: Planner,
  variable: number,
  formula: Formula<'builtin'>,
  way: Way,
  then: Then,
): Plan {
  const { name, span } = formula;
  return reading(planner, [formula.arguments[1] as Formula], way, span, (here, [right]) => {
    const next = then(withAssigned(here, [variable]));
    const assign = (value: Formula): Plan => ({ step: 'assign', variable, value, next, span });
    if (name === '=') return assign(right);
    const element = newLocal(planner.lowering, planner.variables[variable] ?? 'value');
    const set = name === '\\in' ? right : builtin('SUBSET', [right], right.span);
    const bound = { locals: [element], tuple: false, set, span: right.span };
    return { step: 'each', bound, next: assign(localUse(element, span)), span };
  });
}

/** The last name, or tuple of names, that a quantifier binds, and the formula within it: the first one varies fastest. */
function outermost(formula: Formula<'forall' | 'exists'>): {
  readonly bound: FormulaBound;
  readonly inner: Formula;
} {
  const single = singly(formula.bounds);
  const bound = single.at(-1) as FormulaBound;
  const bounds = single.slice(0, -1);
  return { bound, inner: bounds.length === 0 ? formula.body : { ...formula, bounds } };
}

/**
 * A `\A` that gives values to variables, as `S = {} \/ A(first) /\ \A x \in S \ {first} : A(x)`: for the first element they get them, and
 * for the others they have them.
 *
 * @param others gets the `\A` of the others
 */
function firstAndOthers(
  formula: Formula<'forall' | 'exists'>,
  lowering: Lowering,
  others: Set<Formula>,
): Formula {
  const { span } = formula;
  const { bound, inner } = outermost(formula);
  const { set, locals, tuple } = bound;
  const any = { locals: [newLocal(lowering, 'element')], tuple: false, set, span: bound.span };
  const body: Formula = { op: 'choose', bound: any, body: constant(true, span), span };
  const definition = newDefinition(lowering, 'first', body);
  const first = call(definition, span);
  const values = locals.map(
    (local, index) => [local, tuple ? entry(first, index + 1, span) : first] as const,
  );
  const listed = (elements: readonly Formula[]): Formula => ({ op: 'set', elements, span });
  const rest = { ...bound, set: builtin('\\', [set, listed([first])], span) };
  const left = copyWith({ ...formula, bounds: [rest], body: inner }, new Map(), lowering);
  others.add(left);
  const items = [copyWith(inner, new Map(values), lowering), left];
  const none = { condition: builtin('=', [set, listed([])], span), value: constant(true, span) };
  const other: Formula = { op: 'let', definitions: [definition], body: { op: 'and', items, span }, span };
  return { op: 'case', arms: [none], other, span };
}
