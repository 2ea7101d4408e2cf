import type { Formula, FormulaBound, Local } from '../../formula/formula.js';
import { builtin, constant } from '../../formula/formula.js';
import type { Lowered } from '../../formula/lower-specification.js';
import type { Lowering } from '../../formula/place.js';
import { bodyOf, copyWith } from '../../formula/place.js';
import {
  type ActionName,
  labelsAround,
  labelsIn,
  type Name,
  type Plan,
  subplans,
  withSubplans,
} from '../step-plan.js';
import { type LogOperator, logName } from './known-value.js';

/**
 * A specification whose engine finds the steps of one action alone, those with known parameters without going through the
 * sets that they are taken from: `\E n \in Nat : Add(n)` has one such step. `askFor` says which.
 *
 * Each action has its own name then, that which its steps would have (`Change`) and those of the actions that it is a part
 * of: `Fill(n) == n > 0 /\ Change(n)`.
 *
 * @param formals the names of the parameters of all actions
 */
export function askable(lowered: Lowered, formals: ReadonlyMap<string, readonly string[]>): Lowered {
  const { next, lowering } = lowered;
  if (next === undefined) return lowered;
  const { span } = next;
  const actions = actionsOf(next, lowered.actions, formals);
  const plans = [next, ...actions.map(({ name }) => stepsOf(next, name, new Set()) ?? none(next))];
  const branches = plans.map((plan, index): Plan => {
    const condition = operator('isAsked', constant(index - 1, span));
    return { step: 'when', condition, next: narrowed(plan, lowering), span };
  });
  return { ...lowered, actions, next: { step: 'either', branches, span } };
}

function none({ span }: Plan): Plan {
  return { step: 'either', branches: [], span };
}

/** The actions that label steps, and those around them; not the next-state relation, which is around all. */
function actionsOf(
  next: Plan,
  known: readonly ActionName[],
  formals: ReadonlyMap<string, readonly string[]>,
): readonly ActionName[] {
  const found = new Map(known.map((action) => [action.name, action]));
  for (const labels of labelsIn(next).map(labelsAround)) {
    for (const { action, parameters } of labels) {
      const names = formals.get(action);
      if (action === labels.at(-1)?.action || found.has(action) || names?.length !== parameters.length)
        continue;
      found.set(action, { name: action, formals: names });
    }
  }
  return [...found.values()];
}

/**
 * The part of a plan that leads to steps of an action, labelled by it; undefined if there is none.
 *
 * @param dead ids at which the plan does not go on to such a step
 */
function stepsOf(plan: Plan, action: string, dead: ReadonlySet<number>): Plan | undefined {
  if (plan.step === 'successor' || plan.step === 'incomplete') {
    const label = labelsAround(plan.label).find((one) => one.action === action);
    return label && { ...plan, label };
  }
  if (plan.step === 'goto') return dead.has(plan.id) ? undefined : plan;
  const rest = plan.step === 'join' ? plan.rest : plan.step === 'every' ? plan.next : undefined;
  const steps = rest && stepsOf(rest, action, dead);
  const within = rest && !steps && 'id' in plan ? new Set([...dead, plan.id]) : dead;
  const parts = new Map(
    subplans(plan).map((part) => [part, part === rest ? steps : stepsOf(part, action, within)]),
  );
  const isPossible = [...parts.values()].some((part) => part !== undefined);
  return isPossible ? withSubplans(plan, (part) => parts.get(part) ?? none(part)) : undefined;
}

/** The plan with loops that take what is told of their elements. */
function narrowed(plan: Plan, lowering: Lowering): Plan {
  // Between the two actions of `A \cdot B`, variables have values that nothing is told of.
  if (plan.step === 'between') return plan;
  const inner = withSubplans(plan, (part) => narrowed(part, lowering));
  return inner.step === 'each' ? loop(inner, lowering) : inner;
}

/**
 * A loop over what is told of its element. It stands within the loop that follows where more is told there: the amount in
 * `balance' = [balance EXCEPT ![a] = @ + n]` can be told from the state when `a` is known.
 */
function loop(plan: Plan<'each'>, lowering: Lowering): Plan {
  const { bound, next } = plan;
  const { locals, tuple, set, span } = bound;
  const told = toldOf(bound, next, lowering);
  if (next.step === 'each') {
    const free = lowering.facts.free(next.bound.set);
    const isMore = toldOf(bound, next.next, lowering).length > told.length;
    if (isMore && !locals.some((local) => free.has(local)))
      return { ...next, next: loop({ ...plan, next: next.next }, lowering) };
  }
  const names = locals.map(({ name }) => name).join(', ');
  const name = constant(tuple ? `<<${names}>>` : names, span);
  return { ...plan, bound: { ...bound, set: operator('among', name, set, ...told) } };
}

/**
 * The formulas that tell the element of a loop before it is bound, on each way to a step: a parameter that the log may give, or a variable
 * whose value after the step it may give, `x` in `at' = <<x, y>>` and in `sum' = sum + x`. Of a tuple they tell all its parts.
 */
function toldOf({ locals, tuple }: FormulaBound, next: Plan, lowering: Lowering): readonly Formula[] {
  const around = { lowering, later: new Set(locals), same: new Map(), rests: new Map() };
  const parts = locals.map((local) => look(next, { ...around, local }) ?? []);
  if (!tuple) return parts[0] ?? [];
  const [first, ...others] = parts.flatMap(([one]) => one ?? []);
  return first === undefined || others.length + 1 < parts.length ? [] : [operator('tuple', first, ...others)];
}

/** The formulas that tell a local; nothing where no step is reached. */
type Found = readonly Formula[] | undefined;

interface Below {
  readonly lowering: Lowering;
  readonly local: Local;
  /** The names that are bound since the local was, or with it. */
  readonly later: ReadonlySet<Name>;
  /** Of these, what stands for a formula: definitions, and `c` in `\E c \in {x}`. */
  readonly same: ReadonlyMap<Name, Formula>;
  /** The plans that go on at an id. */
  readonly rests: ReadonlyMap<number, Found>;
}

function look(plan: Plan, below: Below): Found {
  switch (plan.step) {
    case 'successor': {
      const parameters = plan.label?.parameters ?? [];
      return parameters.flatMap((value, index) =>
        solve(written(value, below), operator('parameter', constant(index, value.span)), below),
      );
    }
    case 'assign': {
      const others = look(plan.next, below);
      const known = operator('after', constant(plan.variable, plan.span));
      return others && [...others, ...solve(written(plan.value, below), known, below)];
    }
    case 'either':
      return onEachWay(plan.branches.map((branch) => look(branch, below)));
    case 'branch':
      return onEachWay([look(plan.consequent, below), look(plan.alternative, below)]);
    case 'join': {
      const rest = look(plan.rest, behind(below, plan.parameters, undefined));
      const rests = new Map([...below.rests, [plan.id, rest] as const]);
      return look(plan.body, { ...below, rests });
    }
    case 'goto':
      return below.rests.get(plan.id);
    case 'each': {
      const { locals, set, tuple } = plan.bound;
      const [only, another] = tuple ? [] : elementsOf(set);
      return look(plan.next, behind(below, locals, another === undefined ? only : undefined));
    }
    case 'bind': {
      const inner = plan.definitions.reduce((place, definition) => {
        const isFormula = definition.parameters.length === 0 && !below.lowering.facts.isRecursive(definition);
        return behind(place, [definition], isFormula ? definition.body : undefined);
      }, below);
      return look(plan.next, inner);
    }
    case 'between':
      return [];
    case 'incomplete':
      return undefined;
    default:
      return look(plan.next, below);
  }
}

/** The place behind names that are bound. @param value what they stand for, if that is a formula */
function behind(below: Below, names: readonly Name[], value: Formula | undefined): Below {
  const formula = value && written(value, below);
  const same = formula === undefined ? [] : names.map((name) => [name, formula] as const);
  return { ...below, later: new Set([...below.later, ...names]), same: new Map([...below.same, ...same]) };
}

/** With formulas in the place of the names that stand for them. */
function written(formula: Formula, { lowering, same }: Below): Formula {
  const isNamed = [...lowering.facts.free(formula)].some((name) => same.has(name));
  return isNamed ? copyWith(formula, same, lowering) : formula;
}

/** The knowledge of the local if `value`, in which it may stand, is what `known` says. */
function solve(value: Formula, known: Formula, below: Below): readonly Formula[] {
  const { span } = value;
  const at = (argument: string | number): Formula => partBy('at', known, constant(argument, span));
  switch (value.op) {
    case 'local':
      return value.local === below.local ? [known] : [];
    case 'call': {
      const { definition, arguments: operands } = value;
      if (below.lowering.facts.isRecursive(definition)) return [];
      return solve(bodyOf(definition, operands, below.lowering), known, below);
    }
    case 'tuple':
      return value.elements.flatMap((element, index) => solve(element, at(index + 1), below));
    case 'record':
      return value.fields.flatMap((field) => solve(field.value, at(field.name), below));
    case 'set':
      return value.elements.flatMap((element) => solve(element, operator('element', known), below));
    case 'except':
      return solveExcept(value, known, below);
    case 'builtin':
      return solveBuiltin(value, known, below);
    default:
      return [];
  }
}

function solveBuiltin(value: Formula<'builtin'>, known: Formula, below: Below): readonly Formula[] {
  const { name, arguments: operands, span } = value;
  const [left, right] = operands as [Formula, Formula];
  /** Solves a part of a sum, of which the other part is known before. */
  const without = (other: Formula, part: Formula): readonly Formula[] =>
    isOutside(other, below) ? solve(part, partBy('less', known, other), below) : [];
  switch (name) {
    case '\\cup':
      // Of a set that is added to another one, each element is in the result; that set itself may be another.
      return operands.flatMap((operand) => (operand.op === 'set' ? solve(operand, known, below) : []));
    case 'Append': {
      const last = builtin('+', [builtin('Len', [left], span), constant(1, span)], span);
      return isOutside(left, below) ? solve(right, partBy('at', known, last), below) : [];
    }
    case '+':
      return [...without(left, right), ...without(right, left)];
    case '-':
      return solve(builtin('+', [left, builtin('-.', [right], span)], span), known, below);
    case '-.':
      return solve(left, operator('negative', known), below);
    default:
      return [];
  }
}

/** `[f EXCEPT ![k] = e]`, where `k` is known before. */
function solveExcept(whole: Formula<'except'>, known: Formula, below: Below): readonly Formula[] {
  const { function: f, updates, span } = whole;
  const [update, another] = updates;
  const [argument, deeper] = update?.path ?? [];
  if (update === undefined || another !== undefined || argument === undefined || deeper !== undefined)
    return [];
  if (!isOutside(argument, below) || !isOutside(f, below)) return [];
  const old: Formula = { op: 'apply', function: f, argument, span };
  const value = copyWith(update.value, new Map([[update.old, old]]), below.lowering);
  // A function that has no such argument stays as it is.
  return solve(value, partBy('entry', known, argument), below);
}

/** Whether a formula can be evaluated before the local is bound: it needs nothing that is bound later. */
function isOutside(formula: Formula, { lowering, local, later }: Below): boolean {
  const isLater = [...lowering.facts.free(formula)].some((name) => name === local || later.has(name));
  return !isLater && lowering.facts.reads(formula).next.size === 0;
}

/** The elements of a set that is written out, perhaps by a loop that asks what is told of them. */
function elementsOf(set: Formula): readonly Formula[] {
  if (set.op === 'builtin' && set.name === logName('among')) return elementsOf(set.arguments[1] as Formula);
  return set.op === 'set' ? set.elements : [];
}

/** The formulas that tell the local whatever way is gone. */
function onEachWay(ways: readonly Found[]): Found {
  const [first, ...others] = ways.filter((way) => way !== undefined);
  const texts = others.map((other) => new Set(other.map(textOf)));
  return first?.filter((formula) => texts.every((known) => known.has(textOf(formula))));
}

/** A formula that asks what is told. */
function operator(name: LogOperator, ...operands: readonly [Formula, ...Formula[]]): Formula {
  return builtin(logName(name), operands, operands[0].span);
}

/** The knowledge of a part of what is known, by a formula that is evaluated only there. */
function partBy(name: 'at' | 'entry' | 'less', known: Formula, body: Formula): Formula {
  return operator(name, known, { op: 'lambda', parameters: [], body, span: body.span });
}

/** The same for formulas that ask for the same. */
function textOf(formula: Formula): string {
  return JSON.stringify(formula, (field, value) => (field === 'span' ? undefined : (value?.id ?? value)));
}
