import { contains } from '../ir/analysis.js';
import {
  builtin,
  constant,
  type Definition,
  type Formula,
  type FormulaBound,
  localUse,
  newLocal,
} from '../ir/formula.js';
import { checkComposition } from '../ir/instance-variables.js';
import type { Plan } from '../ir/plan.js';
import { expandUnchanged, namedArguments, substitute } from '../ir/substitute.js';
import type { Span } from '../parse/syntax.js';
import {
  assignmentOperators,
  createEffectAnalysis,
  denotedFunction,
  denotedVariable,
} from '../plan/effects.js';
import { inlinedSize, planJoin, planSharedCall } from '../plan/join.js';
import {
  type Continuation,
  type Planner,
  type PlannerInput,
  type PlanPath,
  requireAssigned,
  splitByFlags,
  unassigned,
  unassignedReads,
  withAssigned,
  withReads,
} from './path.js';
import { forallAsRecursion, outermost, peelFirstElement } from './quantifiers.js';
import { planRecursiveCall } from './recursion.js';

/**
 * Plans the generation of the states that satisfy a formula, in the way that TLC evaluates it.
 *
 * @param defaultLabel the label of steps that belong to no named action; undefined for Init, and `\cdot` for the first
 * action of a composition
 * @param inEnabled whether the formula is the operand of `ENABLED`
 * @param assignsAll whether it is an error to leave a variable unassigned
 */
export function buildPlan(
  formula: Formula,
  input: PlannerInput,
  defaultLabel: string | undefined,
  inEnabled = false,
  assignsAll: boolean = !inEnabled,
): Plan {
  const { span } = formula;
  const primed = defaultLabel !== undefined;
  const effects = createEffectAnalysis(input.lowering, primed);
  const isLarge = inlinedSize(formula, effects) > 20_000;
  const tables: Pick<Planner, 'remainders' | 'joins' | 'terminals' | 'procedures' | 'around'> = {
    remainders: new Set<Formula>(),
    joins: new WeakMap(),
    terminals: new WeakSet<Continuation>(),
    procedures: [],
    around: [],
  };
  const optional = new Set(defaultLabel === '\\cdot' ? input.variables.keys() : []);
  const planner: Planner = { ...input, primed, inEnabled, optional, effects, isLarge, ...tables };
  const path: PlanPath = {
    assigned: new Set(),
    flags: new Map(),
    label: primed ? { action: defaultLabel, formals: [], parameters: [] } : undefined,
    // The next-state relation itself does not count as one of its actions, whether or not it has a name.
    labelDepth: formula.op === 'call' ? -1 : 0,
  };
  const successor: Continuation = ({ label }) => ({ step: 'successor', label, span });
  const complete: Continuation = (end) =>
    requireAssigned(end, unassigned(planner, end), span, successor, (variables) => ({
      step: 'incomplete',
      variables,
      label: end.label,
      span: end.label?.span ?? span,
    }));
  // The first action of `A \cdot B` may leave variables unassigned, and the caller needs to know exactly which.
  const last: Continuation = !assignsAll
    ? successor
    : defaultLabel === '\\cdot'
      ? (end) => splitByFlags(end, span, complete)
      : complete;
  planner.terminals.add(last);
  return planStep(planner, formula, path, last);
}

function planStep(planner: Planner, formula: Formula, path: PlanPath, then: Continuation): Plan {
  const { lowering } = planner;
  const { span } = formula;
  lowering.count(formula);
  if (formula.op === 'and') return planConjunction(planner, formula, path, then);
  if (isGuard(planner, formula, path) && !choosesParameter(planner, formula))
    return planGuard(planner, formula, path, then);
  // A call nested in `\A`, `\cdot`, a built-in operator or a function application is only part of an action, so it does not label the step.
  const unnamed = { ...path, labelDepth: undefined };
  switch (formula.op) {
    case 'or':
    case 'exists':
      return planAlternatives(
        planner,
        formula,
        path.labelDepth === undefined ? path : { ...path, isInChoice: true },
        then,
      );
    case 'forall': {
      const sets = formula.bounds.map(({ set }) => set);
      return withReads(planner, sets, unnamed, span, (current, checked) => {
        const bounds = formula.bounds.map((bound, index) => ({ ...bound, set: checked[index] as Formula }));
        return planForall(planner, formula, bounds, current, then);
      });
    }
    case 'if': {
      const arms = [{ condition: formula.condition, value: formula.consequent }];
      return planCase(planner, { op: 'case', arms, other: formula.alternative, span }, path, then);
    }
    case 'case':
      return planCase(planner, formula, path, then);
    case 'let': {
      // A plan that is shared with outer branches cannot use the actions that this LET defines.
      const hasActions = formula.definitions.some(({ body }) => planner.effects(body).size > 0);
      const inner: Planner = hasActions ? { ...planner, joins: new WeakMap() } : planner;
      return planLet(formula.definitions, planStep(inner, formula.body, path, then), span);
    }
    case 'call': {
      const replacement = planner.replaceCall?.(formula, path.assigned);
      if (replacement !== undefined) return planStep(planner, replacement, path, then);
      return planSharedCall(planner, formula, path, then, (use) => planCall(planner, use, path, then));
    }
    case 'unchanged':
      return planStep(planner, expandUnchanged(formula, lowering), path, then);
    case 'compose':
      checkComposition(formula, lowering);
      return splitByFlags(unnamed, span, (current) => planCompose(planner, formula, current, then));
    case 'builtin':
      return planBuiltin(planner, formula, unnamed, then);
    case 'apply':
      return planApply(planner, formula, unnamed, then);
    default:
      return planGuard(planner, formula, path, then);
  }
}

/**
 * Whether a formula is a guard: a plain Boolean test. This includes everything after the last assignment: once the state is complete, TLC
 * evaluates the rest as a Boolean, and does not branch.
 */
function isGuard(planner: Planner, formula: Formula, path: PlanPath): boolean {
  const { variables, effects, inEnabled } = planner;
  const { assigned } = path;
  // ENABLED may leave variables unassigned. A condition that mentions such a variable is split into its
  // subformulas, because evaluation may never read the variable.
  if (inEnabled && unassignedReads(planner, [formula], path).length > 0) return false;
  if (!inEnabled && assigned.size === variables.length) return true;
  // A parameter may stand for a variable that is assigned through it.
  const isForReading =
    planner.replaceCall !== undefined && unassignedReads(planner, [formula], path).length === 0;
  return [...effects(formula)].every((effect) =>
    effect === 'branches' ? isForReading : assigned.has(effect),
  );
}

/**
 * Plans `\/` and `\E`. If every variable may already be assigned, the run-time "is assigned" flags (`path.flags`)
 * decide whether the formula is a guard.
 */
function planAlternatives(
  planner: Planner,
  formula: Formula<'and' | 'or' | 'forall' | 'exists'>,
  path: PlanPath,
  then: Continuation,
): Plan {
  const { span } = formula;
  const isParameter = choosesParameter(planner, formula);
  const search = (continuation: Continuation): Plan => {
    if ('items' in formula) {
      return planJoin(planner, path, continuation, span, (next) => ({
        step: 'either',
        branches: formula.items.map((item) => planStep(planner, item, path, next)),
        span,
      }));
    }
    const { bound, inner } = outermost(formula);
    const inside = { ...planner, around: [...planner.around, ...bound.locals.map(({ id }) => id)] };
    // With a label of its own, the path is not merged with others, so the choice stays in scope.
    const start = isParameter ? { ...path, label: path.label && { ...path.label } } : path;
    return withReads(planner, [bound.set], start, bound.span, (current, [set]) => ({
      step: 'each',
      bound: { ...bound, set },
      next: planStep(inside, inner, current, continuation),
      isGuard: planner.primed && planner.lowering.facts.reads(formula).next.size === 0,
      span,
    }));
  };
  const pending = unassigned(planner, path);
  if (planner.inEnabled || isParameter || pending.some((index) => !path.flags.has(index)))
    return search(then);
  return planJoin(planner, path, then, span, (next) => ({
    step: 'branch',
    condition: { op: 'and', items: [...path.flags.values()], span },
    consequent: planGuard(planner, formula, withAssigned(path, pending), next),
    alternative: search(next),
    span,
  }));
}

/** Whether a formula is an `\E` that binds a parameter of a named event. */
function choosesParameter({ events = [] }: Planner, formula: Formula): boolean {
  return (
    formula.op === 'exists' &&
    formula.bounds.some(({ locals }) =>
      locals.some(({ name }) => events.some(({ parameters }) => parameters?.includes(name))),
    )
  );
}

function callsEvent({ events }: Planner, formula: Formula): boolean {
  const isEvent = (part: Formula): boolean =>
    part.op === 'call' && events?.some(({ action }) => action === part.definition.action) === true;
  return events !== undefined && contains(formula, isEvent);
}

/** Whether a formula may assign a variable that is still unassigned. */
function mayAssign({ effects }: Planner, formula: Formula, { assigned }: PlanPath): boolean {
  return [...effects(formula)].some((effect) => effect !== 'branches' && !assigned.has(effect));
}

/**
 * A conjunct labels the step if the other conjuncts are guards. If several conjuncts contain primed variables, each is
 * only part of the enclosing action; outside any named action, the first of them labels the step. A conjunct that calls a
 * named event comes before these rules.
 */
function planConjunction(
  planner: Planner,
  { items }: Formula<'and' | 'or'>,
  path: PlanPath,
  then: Continuation,
): Plan {
  const { labelDepth } = path;
  const actions = items.filter((item) => planner.lowering.facts.reads(item).next.size > 0);
  const named =
    actions.find((item) => callsEvent(planner, item)) ??
    (labelDepth !== undefined && (labelDepth <= 0 || actions.length === 1) ? actions[0] : undefined);
  const planFrom = (index: number, current: PlanPath): Plan => {
    const item = items[index];
    if (item === undefined) return then(current);
    const itemPath = { ...current, labelDepth: item === named ? labelDepth : undefined };
    return planStep(
      planner,
      item,
      itemPath,
      index + 1 === items.length ? then : (next) => planFrom(index + 1, next),
    );
  };
  return planFrom(0, path);
}

/**
 * TLC treats `\A x \in S : A` as the conjunction of its instances.
 *
 * @param bounds the formula's bounds, with run-time checks on reads of possibly unassigned variables
 */
function planForall(
  planner: Planner,
  formula: Formula<'forall' | 'exists'>,
  bounds: readonly FormulaBound[],
  path: PlanPath,
  then: Continuation,
): Plan {
  const { lowering, remainders } = planner;
  const { body, span } = formula;
  if (!mayAssign(planner, body, path)) {
    const id = lowering.nextId();
    const exits: PlanPath[] = [];
    const repeat: Continuation = (end) => {
      exits.push(end);
      return { step: 'goto', id, arguments: [], span };
    };
    planner.terminals.add(repeat);
    const each = planStep(planner, body, path, repeat);
    // The body may still assign a variable that it passes to an operator.
    if (exits.every(({ assigned, flags }) => assigned.size === path.assigned.size && flags === path.flags))
      return { step: 'every', id, bounds, body: each, next: then(path), span };
  }
  const rewritten = remainders.has(formula)
    ? forallAsRecursion(formula, lowering)
    : peelFirstElement(formula, lowering, remainders);
  return planStep(planner, rewritten, path, then);
}

/** CASE, as a chain of branches. @param message the error if no condition is TRUE */
function planCase(
  planner: Planner,
  formula: Formula<'case'>,
  path: PlanPath,
  then: Continuation,
  message = 'no CASE condition is TRUE, and there is no OTHER arm',
): Plan {
  const { other, span } = formula;
  const [arm, ...arms] = formula.arms;
  if (arm === undefined) {
    if (other !== undefined) return planStep(planner, other, path, then);
    return { step: 'incomplete', variables: [], label: path.label, message, span };
  }
  const { value } = arm;
  return withReads(planner, [arm.condition], path, span, (current, [condition]) =>
    planJoin(planner, current, then, span, (next) => ({
      step: 'branch',
      condition,
      consequent: planStep(planner, value, current, next),
      alternative: planCase(planner, { ...formula, arms }, current, next, message),
      span,
    })),
  );
}

/** Inlines a definition or calls its procedure, with its arguments as LET definitions. */
function planCall(planner: Planner, formula: Formula<'call'>, path: PlanPath, then: Continuation): Plan {
  const { lowering } = planner;
  const { facts: analysis } = lowering;
  const { definition, arguments: operands, span } = formula;
  const { action, parameters, body } = definition;
  const isRecursive = analysis.isRecursive(definition);
  if (isRecursive && !needsProcedure(planner, formula, path)) return planGuard(planner, formula, path, then);
  const { values, definitions } = namedArguments(parameters, operands, lowering);
  const { label, labelDepth } = path;
  const isAction =
    labelDepth !== undefined && action !== undefined && analysis.readsOf(definition).next.size > 0;
  const formals = parameters.map((parameter) => parameter.name);
  const named = isAction
    ? {
        label: {
          action,
          formals,
          parameters: [...values.values()],
          within: label,
          around: planner.around,
          span: body.span,
          call: span,
          isHelper: labelDepth > 0 && path.isInChoice !== true,
        },
        isInChoice: false,
        labelDepth: labelDepth + 1,
      }
    : {};
  const inner = { ...path, ...named };
  const next = isRecursive
    ? planRecursiveCall(planner, { ...formula, arguments: [...values.values()] }, inner, then, planStep)
    : planStep(planner, substitute(body, values, lowering), inner, then);
  return planLet(definitions, next, span);
}

/**
 * Whether a call of a recursive operator may assign a variable, perhaps through a parameter. Once it has, it remains a
 * procedure, so that its remaining disjunctions are counted as in TLC.
 */
function needsProcedure(planner: Planner, formula: Formula<'call'>, path: PlanPath): boolean {
  if (planner.effects(formula).size === 0) return false;
  const isActive = planner.procedures.some(({ definition }) => definition === formula.definition);
  return isActive || unassignedReads(planner, [formula], path).length > 0;
}

/** `f[a]`, where the body of f assigns variables: inlines the body for that argument. */
function planApply(planner: Planner, formula: Formula<'apply'>, path: PlanPath, then: Continuation): Plan {
  const { span, argument } = formula;
  const f = denotedFunction(formula.function, planner.lowering.facts);
  const bounds = f?.bounds ?? [];
  const locals = bounds.flatMap((bound) => bound.locals.map((local) => ({ local, set: bound.set })));
  const operands = argument.op === 'tuple' && locals.length > 1 ? argument.elements : [argument];
  if (f === undefined || operands.length !== locals.length || bounds.some(({ tuple }) => tuple))
    return planGuard(planner, formula, path, then);
  const names = locals.map(({ local }) => local);
  const { values, definitions } = namedArguments(names, operands, planner.lowering);
  const items = locals.map(({ local, set }) => builtin('\\in', [values.get(local) as Formula, set], span));
  const message = `the argument of \`${span.text}\` is outside the domain of the function`;
  const condition: Formula = { op: 'and', items, span };
  const arms = [{ condition, value: substitute(f.body, values, planner.lowering) }];
  const plan = planCase(planner, { op: 'case', arms, other: undefined, span }, path, then, message);
  return planLet(definitions, plan, span);
}

/** `A \cdot B` */
function planCompose(
  planner: Planner,
  formula: Formula<'compose'>,
  path: PlanPath,
  then: Continuation,
): Plan {
  const { left, right, span } = formula;
  const optional = new Set([...planner.optional, ...path.assigned]);
  const second: Continuation = (intermediate) => {
    const pending = unassigned(planner, intermediate);
    const { now, next } = planner.lowering.facts.reads(right);
    // A variable that the second action does not mention may get its value from a later conjunct.
    const isNeeded = (index: number): boolean => now.has(index) || (!planner.inEnabled && next.has(index));
    const missing = pending.filter((index) => !optional.has(index) && isNeeded(index));
    if (missing.length > 0 && planner.inEnabled) {
      const message = `the first action of \`${span.text}\` does not assign a variable that the second action reads`;
      return { step: 'incomplete', variables: missing, label: path.label, message, span };
    }
    if (missing.length > 0) return { step: 'incomplete', variables: missing, label: path.label, span };
    const last: Continuation = (end) => ({ step: 'between', part: 'last', next: then(end), span });
    const kept = pending.filter((index) => now.has(index));
    return { step: 'between', part: 'second', kept, next: planStep(planner, right, path, last), span };
  };
  const start: PlanPath = { ...path, assigned: new Set(), label: undefined };
  const first = planStep({ ...planner, optional }, left, start, (intermediate) =>
    splitByFlags(intermediate, span, second),
  );
  return { step: 'between', part: 'first', next: first, span };
}

/** `x' = e`, `x' \in S`, `x' \subseteq S` and `P => A`. Any other operator is a guard. */
function planBuiltin(
  planner: Planner,
  formula: Formula<'builtin'>,
  path: PlanPath,
  then: Continuation,
): Plan {
  const { primed } = planner;
  const { name, span } = formula;
  const [left, right] = formula.arguments as [Formula, Formula];
  if (name === '=>') {
    const arms = [{ condition: left, value: right }];
    return planCase(planner, { op: 'case', arms, other: constant(true, span), span }, path, then);
  }
  if (name === '~' && left.op === 'unchanged' && planner.inEnabled) {
    // `<<A>>_v` is enabled if A changes one component of v, even if it leaves others unassigned.
    // The unassigned components are tested last.
    const changes = expandUnchanged(left, planner.lowering).items.map((equation) =>
      builtin('~', [equation], span),
    );
    const missing = (change: Formula): number => unassignedReads(planner, [change], path).length;
    const items = changes.toSorted((a, b) => missing(a) - missing(b));
    return planAlternatives(planner, { op: 'or', items, span }, path, then);
  }
  const variable = assignmentOperators.has(name) ? denotedVariable(left, primed) : undefined;
  if (typeof variable !== 'number' || path.assigned.has(variable))
    return planGuard(planner, formula, path, then);
  const flag = path.flags.get(variable);
  if (flag === undefined) return planAssignment(planner, variable, formula, path, then);
  const unset = { ...path, flags: new Map([...path.flags].filter(([index]) => index !== variable)) };
  return planJoin(planner, path, then, span, (next) => ({
    step: 'branch',
    condition: flag,
    consequent: planGuard(planner, formula, withAssigned(path, [variable]), next),
    alternative: planAssignment(planner, variable, formula, unset, next),
    span,
  }));
}

function planAssignment(
  planner: Planner,
  variable: number,
  formula: Formula<'builtin'>,
  path: PlanPath,
  then: Continuation,
): Plan {
  const { name, span } = formula;
  return withReads(planner, [formula.arguments[1] as Formula], path, span, (current, [right]) => {
    const next = then(withAssigned(current, [variable]));
    const assign = (value: Formula): Plan => ({ step: 'assign', variable, value, next, span });
    if (name === '=') return assign(right);
    const element = newLocal(planner.lowering, planner.variables[variable] ?? 'value');
    const set = name === '\\in' ? right : builtin('SUBSET', [right], right.span);
    const bound = { locals: [element], tuple: false, set, span: right.span };
    return { step: 'each', bound, next: assign(localUse(element, span)), span };
  });
}

/** Plans a formula as a plain Boolean test. */
function planGuard(planner: Planner, condition: Formula, path: PlanPath, then: Continuation): Plan {
  if (condition.op === 'constant' && condition.value === true) return then(path);
  const { span } = condition;
  return withReads(planner, [condition], path, span, (current, [checked]) => ({
    step: 'when',
    condition: checked,
    next: then(current),
    span,
  }));
}

function planLet(definitions: readonly Definition[], next: Plan, span: Span): Plan {
  return definitions.length === 0 ? next : { step: 'bind', definitions, next, span };
}
