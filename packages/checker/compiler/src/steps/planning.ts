import type { Facts } from '../formula/facts.js';
import {
  call,
  constant,
  type Definition,
  type Formula,
  type Local,
  localUse,
  memo,
  newDefinition,
  newLocal,
} from '../formula/formula.js';
import type { Lowered } from '../formula/lower-specification.js';
import { type Lowering, sameComponents } from '../formula/place.js';
import { type Span, unsupportedAt } from '../parse/syntax.js';
import { withCheckedReads } from './checked-reads.js';
import { type Plan, type PlanLabel, partsOf, type Rest } from './step-plan.js';

export type Tools = Pick<Lowered, 'lowering' | 'variables'>;

export interface Planner extends Tools {
  /** Whether the variables of the next state are assigned; in Init it is those of the state itself. */
  readonly primed: boolean;
  /** Whether the plan is for `ENABLED`, which needs only some next state and may leave variables without a value. */
  readonly inEnabled: boolean;
  /** Within the first action of `A \cdot B`: the variables that it may leave out, because they get their values outside the composition. */
  readonly optional: ReadonlySet<number>;
  readonly effects: (formula: Formula) => Effects;
  /** The rest of each `\A` of which the first element has given values to variables. */
  readonly others: Set<Formula>;
  /** Whether the plan would be very large with each use of a definition written out. */
  readonly isLarge: boolean;
  /** For each join, by its continuation: the path that enters it, and the plans that its branches share. */
  readonly joins: WeakMap<Then, { readonly entry: Way; readonly rests: Map<string, Rest> }>;
  /** Continuations that only end a path. They are repeated in each branch instead of being shared. */
  readonly ends: WeakSet<Then>;
}

/** The facts that hold when a place in a plan is reached. */
export interface Way {
  /** The variables that have a value, in their order. */
  readonly assigned: ReadonlySet<number>;
  /** The variables that only some of the paths to this place assign, each with a Boolean that says at run time whether it has a value. */
  readonly flags: ReadonlyMap<number, Formula>;
  readonly label: PlanLabel | undefined;
  /**
   * Whether an action that is used here gives its name to the step: the number of definitions entered so far, or nothing in a place that
   * is only a part of an action.
   */
  readonly naming: number | undefined;
}

/** Makes the plan after a place. */
export type Then = (way: Way) => Plan;

/** The variables that have no value yet. */
export function unassigned({ variables }: Planner, { assigned }: Way): readonly number[] {
  return variables.map((_, index) => index).filter((index) => !assigned.has(index));
}

/** The path after these variables have been assigned. */
export function withAssigned(way: Way, variables: readonly number[]): Way {
  const assigned = new Set([...way.assigned, ...variables].toSorted((a, b) => a - b));
  if (!variables.some((variable) => way.flags.has(variable))) return { ...way, assigned };
  return { ...way, assigned, flags: new Map([...way.flags].filter(([variable]) => !assigned.has(variable))) };
}

/** Whether each variable has a value, as Booleans to pass to a shared plan. */
function flagsOf({ assigned, flags }: Way, variables: readonly number[], span: Span): readonly Formula[] {
  return variables.map((variable) => flags.get(variable) ?? constant(assigned.has(variable), span));
}

/** The path into a shared plan, which takes a flag for each of the variables as a parameter. */
function withFlags(
  { lowering }: Planner,
  way: Way,
  variables: readonly number[],
  span: Span,
): { readonly way: Way; readonly parameters: readonly Local[] } {
  const locals = variables.map((variable) => [variable, newLocal(lowering, 'isAssigned')] as const);
  const kept = [...way.flags].filter(([variable]) => !way.assigned.has(variable));
  const flags = new Map([
    ...kept,
    ...locals.map(([variable, local]) => [variable, localUse(local, span)] as const),
  ]);
  const isSame = locals.length === 0 && kept.length === way.flags.size;
  return { way: isSame ? way : { ...way, flags }, parameters: locals.map(([, local]) => local) };
}

/** Continues if all of the variables have values. `otherwise` is given those that are known to have none. */
export function requireAssigned(
  way: Way,
  variables: readonly number[],
  span: Span,
  then: Then,
  otherwise: (missing: readonly number[]) => Plan,
): Plan {
  const open = variables.filter((variable) => !way.assigned.has(variable));
  const missing = open.filter((variable) => !way.flags.has(variable));
  if (missing.length > 0) return otherwise(missing);
  return open.reduceRight<Plan>(
    (consequent, variable) => {
      const condition = way.flags.get(variable) as Formula;
      return { step: 'branch', condition, consequent, alternative: otherwise([variable]), span };
    },
    then(withAssigned(way, open)),
  );
}

/** Plans the rest once for each combination of flags, so that it knows exactly which variables have values. */
export function splitByFlags(way: Way, span: Span, then: Then): Plan {
  const [first, ...others] = way.flags;
  if (first === undefined) return then(way);
  const [variable, condition] = first;
  const consequent = splitByFlags(withAssigned(way, [variable]), span, then);
  const alternative = splitByFlags({ ...way, flags: new Map(others) }, span, then);
  return { step: 'branch', condition, consequent, alternative, span };
}

/** The variables that the terms may read of the state that is being computed, and that may have no value yet. */
export function unassignedReads(
  { lowering: { facts }, primed }: Planner,
  terms: readonly Formula[],
  { assigned }: Way,
): readonly number[] {
  const read = new Set(terms.flatMap((term) => [...facts.reads(term)[primed ? 'next' : 'now']]));
  return [...read].filter((index) => !assigned.has(index));
}

/**
 * Continues with a plan that evaluates the terms. Reading a variable that has no value is an error, so `then` must evaluate the terms that
 * it is given: they check each read that only may happen.
 *
 * @throws InputError `tla-unsupported` if such a read cannot be checked
 */
export function reading<const Terms extends readonly Formula[]>(
  planner: Planner,
  terms: Terms,
  way: Way,
  span: Span,
  then: (way: Way, terms: { readonly [Index in keyof Terms]: Formula }) => Plan,
): Plan {
  const { lowering, variables, primed, inEnabled } = planner;
  const nameOf = (index: number): string => `${variables[index]}${primed ? "'" : ''}`;
  const isRead = (index: number): boolean =>
    terms.some((term) => lowering.facts.surely(term).has(`${primed ? 'p' : 'x'}${index}`));
  const fail = (missing: readonly number[]): Plan => {
    const names = missing.map(nameOf).join(', ');
    if (!inEnabled && !missing.some((index) => isRead(index) || way.flags.has(index))) {
      throw unsupportedAt(`\`${names}\`, which may be used before it has a value,`, span);
    }
    const message = `${names} ${missing.some(isRead) ? 'is' : 'may be'} used before it has been given a value`;
    return { step: 'incomplete', variables: missing, label: way.label, message, span };
  };
  const evaluate: Then = (here) => {
    const reads = unassignedReads(planner, terms, here);
    const open = new Map(reads.map((index) => [index, { name: nameOf(index), flag: here.flags.get(index) }]));
    const checked = terms.map((term) => withCheckedReads(term, open, primed, lowering));
    type Checked = Parameters<typeof then>[1];
    if (!checked.includes(undefined)) return then(here, checked as Checked);
    return requireAssigned(here, reads, span, (end) => then(end, terms as Checked), fail);
  };
  return requireAssigned(way, unassignedReads(planner, terms, way).filter(isRead), span, evaluate, fail);
}

/** A formula that is only tested. */
export function planGuard(planner: Planner, condition: Formula, way: Way, then: Then): Plan {
  if (condition.op === 'constant' && condition.value === true) return then(way);
  const { span } = condition;
  return reading(planner, [condition], way, span, (here, [checked]) => ({
    step: 'when',
    condition: checked,
    next: then(here),
    span,
  }));
}

export function bind(definitions: readonly Definition[], next: Plan, span: Span): Plan {
  return definitions.length === 0 ? next : { step: 'bind', definitions, next, span };
}

/** The branches of a join that assign the same variables leave it through one exit. */
interface Exit extends Omit<Rest, 'rest'> {
  readonly way: Way;
}

/**
 * Plans branches that share a continuation, which is planned only once. A branch that has been given another label gets its own copy,
 * because the label refers to names that are bound in that branch.
 */
export function join(
  planner: Planner,
  entry: Way,
  then: Then,
  span: Span,
  build: (then: Then) => Plan,
): Plan {
  const { lowering, joins, ends } = planner;
  const around = joins.get(then);
  // Nested branches use the join around them.
  if (around !== undefined && around.entry.label === entry.label) return build(then);
  const exits = new Map<string, Exit>();
  const next: Then = (end) => {
    if (end.label !== entry.label || ends.has(then)) return then(end);
    // Flags that were bound inside the branch are out of scope after it.
    const passed = [...end.flags.keys()].filter((index) => end.flags.get(index) !== entry.flags.get(index));
    const { id } = memo(exits, [[...end.assigned], [...end.flags.keys()], passed].join(' '), () => ({
      id: lowering.nextId(),
      ...withFlags(planner, end, passed, span),
    }));
    return { step: 'goto', id, arguments: flagsOf(end, passed, span), span };
  };
  const rests = new Map<string, Rest>();
  joins.set(next, { entry, rests });
  if (ends.has(then)) ends.add(next);
  const body = build(next);
  // A shared plan is declared before those that jump to it.
  const shared = [...planExits(planner, entry, [...exits.values()], then, span), ...rests.values()];
  return shared.reduceRight<Plan>((inner, one) => ({ step: 'join', ...one, body: inner, span }), body);
}

/**
 * Plans the continuation of a join. If its exits assign different variables, flags say which have values: a copy of the continuation for
 * each exit would make n consecutive IFs cost 2^n copies.
 */
function planExits(
  planner: Planner,
  entry: Way,
  exits: readonly Exit[],
  then: Then,
  span: Span,
): readonly Rest[] {
  const [first, second] = exits;
  if (first === undefined) return [];
  if (second === undefined) return [{ id: first.id, parameters: first.parameters, rest: then(first.way) }];
  const ways = exits.map(({ way }) => way);
  const assigned = new Set(
    [...first.way.assigned].filter((index) => ways.every((way) => way.assigned.has(index))),
  );
  const differs = (index: number): boolean =>
    ways.some((way) => way.assigned.has(index) || way.flags.get(index) !== entry.flags.get(index));
  const touched = new Set(ways.flatMap((way) => [...way.assigned, ...way.flags.keys()]));
  const passed = [...touched].filter((index) => !assigned.has(index) && differs(index));
  const merged = withFlags(planner, { ...first.way, assigned, flags: entry.flags }, passed, span);
  const id = planner.lowering.nextId();
  return [
    { id, parameters: merged.parameters, rest: then(merged.way) },
    ...exits.map(
      ({ way, ...exit }): Rest => ({
        ...exit,
        rest: { step: 'goto', id, arguments: flagsOf(way, passed, span), span },
      }),
    ),
  ];
}

const sizes = new WeakMap<Definition, number>();

/** How many parts the plan of a formula has, with each use of a definition written out. */
export function sizeOf(formula: Formula, effects: Planner['effects']): number {
  const size = partsOf(formula).reduce((sum, part) => sum + sizeOf(part, effects), 1);
  if (formula.op !== 'call' || effects(formula).size === 0) return size;
  return size + memo(sizes, formula.definition, () => sizeOf(formula.definition.body, effects), 0);
}

/**
 * A use of a definition, on one of several ways that go on alike: in a large plan, it is written once for all of these. Where definitions
 * use each other twice at each of twenty levels, there are a million ways through them, of which a step takes one.
 *
 * @param plan makes the plan of a use
 */
export function planUse(
  { lowering: { facts, nextId }, isLarge, joins, effects, primed }: Planner,
  formula: Formula<'call'>,
  way: Way,
  then: Then,
  plan: (formula: Formula<'call'>) => Plan,
): Plan {
  const { definition, arguments: operands, span } = formula;
  const around = joins.get(then);
  if (!isLarge || around === undefined) return plan(formula);
  if (around.entry.label !== way.label || around.entry.flags !== way.flags) return plan(formula);
  // A variable may be given a value there.
  const names = operands.map((operand) => operand.op === 'variable' && `x${operand.index}`);
  const isValue = (operand: Formula, index: number): boolean =>
    operand.op !== 'lambda' &&
    effects(operand).size === 0 &&
    !facts.isPrimed(definition.parameters[index] as Local) &&
    [...facts.reads(operand)[primed ? 'next' : 'now']].every((variable) => way.assigned.has(variable));
  if (!operands.every((operand, index) => names[index] || isValue(operand, index))) return plan(formula);
  const { id } = memo(around.rests, [definition.id, way.naming, [...way.assigned], names].join(' '), () => {
    const parameters = definition.parameters.map(({ name }) => newLocal({ nextId }, name));
    const given = operands.map((operand, index) =>
      names[index] ? operand : localUse(parameters[index] as Local, span),
    );
    return { id: nextId(), parameters, rest: plan({ ...formula, arguments: given }) };
  });
  return { step: 'goto', id, arguments: operands, span };
}

/** The formulas for parameters. An argument that is more than a word gets a definition of its own. */
export function namedArguments(
  parameters: readonly Local[],
  operands: readonly Formula[],
  lowering: Lowering,
): { readonly values: ReadonlyMap<Local, Formula>; readonly definitions: readonly Definition[] } {
  const definitions: Definition[] = [];
  const values = parameters.map((parameter, index) => {
    const operand = operands[index] as Formula;
    if (['constant', 'local', 'variable', 'lambda'].includes(operand.op))
      return [parameter, operand] as const;
    const definition = newDefinition(lowering, parameter.name, operand);
    definitions.push(definition);
    return [parameter, call(definition, operand.span)] as const;
  });
  return { values: new Map(values), definitions };
}

/**
 * The effects of a formula when successors are looked for: the variables that it may give values to, and `ways` if it may be TRUE in
 * several ways, each of which counts: it has `\/` or `\E` in it, or that is not known.
 */
export type Effects = ReadonlySet<Effect>;
type Effect = number | 'ways';

/** The operators that give a value to the variable on their left. */
export const assignments: ReadonlySet<string> = new Set(['=', '\\in', '\\subseteq']);

const nothing: Effects = new Set();
const ways: Effects = new Set(['ways']);

/** Finds the effects of formulas, of definitions only once. @param primed whether the variables of the next state are to get values */
export function effectsFinder(lowering: Lowering, primed: boolean): (formula: Formula) => Effects {
  const { facts } = lowering;
  const known = new Map<Definition, Effects>();
  const all = (parts: readonly (Formula | undefined)[], own = nothing): Effects =>
    new Set([...own, ...parts.flatMap((part) => (part === undefined ? [] : [...look(part)]))]);
  const look = (formula: Formula): Effects => {
    switch (formula.op) {
      case 'or':
        return all(formula.items, ways);
      case 'exists':
        return all([formula.body], ways);
      case 'compose':
        return all([formula.right], ways);
      case 'and':
        return all(formula.items);
      case 'forall':
      case 'let':
        return look(formula.body);
      case 'if':
        return all([formula.consequent, formula.alternative]);
      case 'case':
        return all([...formula.arms.map(({ value }) => value), formula.other]);
      case 'local':
        return formula.local.isParameter ? ways : nothing;
      case 'operator':
        return ways;
      case 'call':
        if (facts.isOnce(formula.definition)) return nothing;
        // While a definition is being looked at, it adds nothing to itself.
        return memo(known, formula.definition, () => look(formula.definition.body), nothing);
      case 'unchanged':
        return look(sameComponents(formula, lowering));
      case 'apply':
        return all([functionIn(formula.function, facts)?.body]);
      case 'builtin': {
        const [left, right] = formula.arguments as [Formula, Formula];
        if (formula.name === '=>') return look(right);
        const variable = assignments.has(formula.name) ? variableIn(left, primed) : undefined;
        return variable === undefined ? nothing : new Set([variable]);
      }
      default:
        return nothing;
    }
  };
  return look;
}

/** The function that a formula is, also by the name of a definition, if it is not recursive: where it is applied, its body looks for states. */
export function functionIn(formula: Formula, facts: Facts): Formula<'function'> | undefined {
  if (formula.op === 'function')
    return formula.self !== undefined && facts.free(formula.body).has(formula.self) ? undefined : formula;
  if (formula.op !== 'call' || formula.arguments.length > 0 || facts.isRecursive(formula.definition)) return;
  return functionIn(formula.definition.body, facts);
}

/** The variable that a formula is, `x'` or in Init `x`, also by the name of a definition; `ways` where a parameter stands for it. */
export function variableIn(
  formula: Formula,
  primed: boolean,
  argumentFor: (parameter: Local, primed: boolean) => Effect | undefined = () => 'ways',
): Effect | undefined {
  switch (formula.op) {
    case 'variable':
    case 'instanceVariable':
      return primed ? undefined : formula.index;
    case 'prime':
      return primed ? variableIn(formula.of, false, argumentFor) : undefined;
    case 'let':
      return variableIn(formula.body, primed, argumentFor);
    case 'local':
      return formula.local.isParameter ? argumentFor(formula.local, primed) : undefined;
    case 'call': {
      // In a parameterized instance, even a variable takes arguments.
      const { definition, arguments: operands } = formula;
      return variableIn(definition.body, primed, (parameter, isPrimed) => {
        const operand = operands[definition.parameters.indexOf(parameter)];
        return operand === undefined
          ? argumentFor(parameter, isPrimed)
          : variableIn(operand, isPrimed, argumentFor);
      });
    }
    default:
      return undefined;
  }
}
