import type { StaticAnalysis } from '../formula/facts.js';
import {
  call,
  constant,
  type Definition,
  type Formula,
  getOrCompute,
  type Local,
  localUse,
  newDefinition,
  newLocal,
} from '../formula/formula.js';
import type { Lowered } from '../formula/lower-specification.js';
import { expandUnchanged, type Lowering } from '../formula/place.js';
import { type Span, unsupportedAt } from '../parse/syntax.js';
import { withCheckedReads } from './checked-reads.js';
import { type Plan, type PlanLabel, type SharedPlan, subformulas } from './step-plan.js';

export type PlannerInput = Pick<Lowered, 'lowering' | 'variables'>;

export interface Planner extends PlannerInput {
  /** Whether the plan assigns the next state. For Init, it assigns the current state. */
  readonly primed: boolean;
  /** Whether the plan is for `ENABLED`, which needs only some next state and may leave variables without a value. */
  readonly inEnabled: boolean;
  /** Within the first action of `A \cdot B`: the variables that it may leave out, because they get their values outside the composition. */
  readonly optional: ReadonlySet<number>;
  readonly effects: (formula: Formula) => Effects;
  /** The remainder of each `\A` whose first element has been peeled off. */
  readonly remainders: Set<Formula>;
  /** Whether inlining every call would make the plan very large. */
  readonly isLarge: boolean;
  /** For each join, by its continuation: the path that enters it, and the plans that its branches share. */
  readonly joins: WeakMap<
    Continuation,
    { readonly entry: PlanPath; readonly sharedPlans: Map<string, SharedPlan> }
  >;
  /** Continuations that only end a path. They are repeated in each branch instead of being shared. */
  readonly ends: WeakSet<Continuation>;
}

/** What is known on a path through a plan. */
export interface PlanPath {
  /** The variables that are certain to be assigned, in ascending order. */
  readonly assigned: ReadonlySet<number>;
  /**
   * The variables that only some of the merged paths assign, each with a Boolean that says at run time whether it has a
   * value.
   */
  readonly flags: ReadonlyMap<number, Formula>;
  readonly label: PlanLabel | undefined;
  /**
   * The number of definitions entered so far, if an action called here labels the step. Undefined inside a fragment of
   * an action.
   */
  readonly labelDepth: number | undefined;
}

/** Builds the rest of the plan for a path. */
export type Continuation = (path: PlanPath) => Plan;

/** The variables that have no value yet. */
export function unassigned({ variables }: Planner, { assigned }: PlanPath): readonly number[] {
  return variables.map((_, index) => index).filter((index) => !assigned.has(index));
}

/** The path after these variables have been assigned. */
export function withAssigned(path: PlanPath, variables: readonly number[]): PlanPath {
  const assigned = new Set([...path.assigned, ...variables].toSorted((a, b) => a - b));
  if (!variables.some((variable) => path.flags.has(variable))) return { ...path, assigned };
  return {
    ...path,
    assigned,
    flags: new Map([...path.flags].filter(([variable]) => !assigned.has(variable))),
  };
}

/** Whether each variable has a value, as Booleans to pass to a shared plan. */
function flagsOf(
  { assigned, flags }: PlanPath,
  variables: readonly number[],
  span: Span,
): readonly Formula[] {
  return variables.map((variable) => flags.get(variable) ?? constant(assigned.has(variable), span));
}

/** The path into a shared plan, which takes a flag for each of the variables as a parameter. */
function withFlags(
  { lowering }: Planner,
  path: PlanPath,
  variables: readonly number[],
  span: Span,
): { readonly path: PlanPath; readonly parameters: readonly Local[] } {
  const locals = variables.map((variable) => [variable, newLocal(lowering, 'isAssigned')] as const);
  const kept = [...path.flags].filter(([variable]) => !path.assigned.has(variable));
  const flags = new Map([
    ...kept,
    ...locals.map(([variable, local]) => [variable, localUse(local, span)] as const),
  ]);
  const isSame = locals.length === 0 && kept.length === path.flags.size;
  return { path: isSame ? path : { ...path, flags }, parameters: locals.map(([, local]) => local) };
}

/** Continues if all of the variables have values. `otherwise` is given those that are known to have none. */
export function requireAssigned(
  path: PlanPath,
  variables: readonly number[],
  span: Span,
  then: Continuation,
  otherwise: (missing: readonly number[]) => Plan,
): Plan {
  const open = variables.filter((variable) => !path.assigned.has(variable));
  const missing = open.filter((variable) => !path.flags.has(variable));
  if (missing.length > 0) return otherwise(missing);
  return open.reduceRight<Plan>(
    (consequent, variable) => {
      const condition = path.flags.get(variable) as Formula;
      return { step: 'branch', condition, consequent, alternative: otherwise([variable]), span };
    },
    then(withAssigned(path, open)),
  );
}

/** Plans the rest once for each combination of flags, so that it knows exactly which variables have values. */
export function splitByFlags(path: PlanPath, span: Span, then: Continuation): Plan {
  const [first, ...remainders] = path.flags;
  if (first === undefined) return then(path);
  const [variable, condition] = first;
  const consequent = splitByFlags(withAssigned(path, [variable]), span, then);
  const alternative = splitByFlags({ ...path, flags: new Map(remainders) }, span, then);
  return { step: 'branch', condition, consequent, alternative, span };
}

/** The variables of the state under construction that the terms may read, and that may be unassigned. */
export function unassignedReads(
  { lowering: { facts }, primed }: Planner,
  terms: readonly Formula[],
  { assigned }: PlanPath,
): readonly number[] {
  const read = new Set(terms.flatMap((term) => [...facts.reads(term)[primed ? 'next' : 'now']]));
  return [...read].filter((index) => !assigned.has(index));
}

/**
 * Continues with a plan that evaluates the terms. Reading an unassigned variable is an error, so `then` must evaluate
 * the terms that it receives, in which each conditional read is checked.
 *
 * @throws InputError `tla-unsupported` if such a read cannot be checked
 */
export function withReads<const Terms extends readonly Formula[]>(
  planner: Planner,
  terms: Terms,
  path: PlanPath,
  span: Span,
  then: (path: PlanPath, terms: { readonly [Index in keyof Terms]: Formula }) => Plan,
): Plan {
  const { lowering, variables, primed, inEnabled } = planner;
  const nameOf = (index: number): string => `${variables[index]}${primed ? "'" : ''}`;
  const isRead = (index: number): boolean =>
    terms.some((term) => lowering.facts.surely(term).has(`${primed ? 'p' : 'x'}${index}`));
  const fail = (missing: readonly number[]): Plan => {
    const names = missing.map(nameOf).join(', ');
    if (!inEnabled && !missing.some((index) => isRead(index) || path.flags.has(index))) {
      throw unsupportedAt(`\`${names}\`, which may be used before it has a value,`, span);
    }
    const message = `${names} ${missing.some(isRead) ? 'is' : 'may be'} used before it has been given a value`;
    return { step: 'incomplete', variables: missing, label: path.label, message, span };
  };
  const evaluate: Continuation = (here) => {
    const reads = unassignedReads(planner, terms, here);
    const open = new Map(reads.map((index) => [index, { name: nameOf(index), flag: here.flags.get(index) }]));
    const checked = terms.map((term) => withCheckedReads(term, open, primed, lowering));
    type Checked = Parameters<typeof then>[1];
    if (!checked.includes(undefined)) return then(here, checked as Checked);
    return requireAssigned(here, reads, span, (end) => then(end, terms as Checked), fail);
  };
  return requireAssigned(path, unassignedReads(planner, terms, path).filter(isRead), span, evaluate, fail);
}

/** A formula that is only tested. */
export function planGuard(planner: Planner, condition: Formula, path: PlanPath, then: Continuation): Plan {
  if (condition.op === 'constant' && condition.value === true) return then(path);
  const { span } = condition;
  return withReads(planner, [condition], path, span, (here, [checked]) => ({
    step: 'when',
    condition: checked,
    next: then(here),
    span,
  }));
}

export function planLet(definitions: readonly Definition[], next: Plan, span: Span): Plan {
  return definitions.length === 0 ? next : { step: 'bind', definitions, next, span };
}

/** The branches of a join that assign the same variables leave it through one exit. */
interface Exit extends Omit<SharedPlan, 'rest'> {
  readonly path: PlanPath;
}

/**
 * Plans branches that share a continuation, which is planned only once. A branch that has been given another label gets its own copy,
 * because the label refers to names that are bound in that branch.
 */
export function planJoin(
  planner: Planner,
  entry: PlanPath,
  then: Continuation,
  span: Span,
  build: (then: Continuation) => Plan,
): Plan {
  const { lowering, joins, ends } = planner;
  const enclosing = joins.get(then);
  // Nested branches use the join around them.
  if (enclosing !== undefined && enclosing.entry.label === entry.label) return build(then);
  const exits = new Map<string, Exit>();
  const next: Continuation = (end) => {
    if (end.label !== entry.label || ends.has(then)) return then(end);
    // Flags that were bound inside the branch are out of scope after it.
    const passed = [...end.flags.keys()].filter((index) => end.flags.get(index) !== entry.flags.get(index));
    const { id } = getOrCompute(exits, [[...end.assigned], [...end.flags.keys()], passed].join(' '), () => ({
      id: lowering.nextId(),
      ...withFlags(planner, end, passed, span),
    }));
    return { step: 'goto', id, arguments: flagsOf(end, passed, span), span };
  };
  const sharedPlans = new Map<string, SharedPlan>();
  joins.set(next, { entry, sharedPlans });
  if (ends.has(then)) ends.add(next);
  const body = build(next);
  // A shared plan is declared before those that jump to it.
  const shared = [...planExits(planner, entry, [...exits.values()], then, span), ...sharedPlans.values()];
  return shared.reduceRight<Plan>((inner, target) => ({ step: 'join', ...target, body: inner, span }), body);
}

/**
 * Plans the continuation of a join. If its exits assign different variables, flags say which have values: a copy of the continuation for
 * each exit would make n consecutive IFs cost 2^n copies.
 */
function planExits(
  planner: Planner,
  entry: PlanPath,
  exits: readonly Exit[],
  then: Continuation,
  span: Span,
): readonly SharedPlan[] {
  const [first, second] = exits;
  if (first === undefined) return [];
  if (second === undefined) return [{ id: first.id, parameters: first.parameters, rest: then(first.path) }];
  const paths = exits.map(({ path }) => path);
  const assigned = new Set(
    [...first.path.assigned].filter((index) => paths.every((path) => path.assigned.has(index))),
  );
  const differs = (index: number): boolean =>
    paths.some((path) => path.assigned.has(index) || path.flags.get(index) !== entry.flags.get(index));
  const touched = new Set(paths.flatMap((path) => [...path.assigned, ...path.flags.keys()]));
  const passed = [...touched].filter((index) => !assigned.has(index) && differs(index));
  const merged = withFlags(planner, { ...first.path, assigned, flags: entry.flags }, passed, span);
  const id = planner.lowering.nextId();
  return [
    { id, parameters: merged.parameters, rest: then(merged.path) },
    ...exits.map(
      ({ path, ...exit }): SharedPlan => ({
        ...exit,
        rest: { step: 'goto', id, arguments: flagsOf(path, passed, span), span },
      }),
    ),
  ];
}

const sizes = new WeakMap<Definition, number>();

/** The number of nodes in the plan of a formula if every call is inlined. */
export function inlinedSize(formula: Formula, effects: Planner['effects']): number {
  const size = subformulas(formula).reduce((sum, part) => sum + inlinedSize(part, effects), 1);
  if (formula.op !== 'call' || effects(formula).size === 0) return size;
  return (
    size + getOrCompute(sizes, formula.definition, () => inlinedSize(formula.definition.body, effects), 0)
  );
}

/**
 * Plans a call in one of several branches that share a continuation. In a large plan, the branches share one copy of
 * the callee: twenty levels of definitions that each call the next twice would otherwise expand to a million paths.
 *
 * @param plan inlines a call
 */
export function planSharedCall(
  { lowering: { facts, nextId }, isLarge, joins, effects, primed }: Planner,
  formula: Formula<'call'>,
  path: PlanPath,
  then: Continuation,
  plan: (formula: Formula<'call'>) => Plan,
): Plan {
  const { definition, arguments: operands, span } = formula;
  const enclosing = joins.get(then);
  if (!isLarge || enclosing === undefined) return plan(formula);
  if (enclosing.entry.label !== path.label || enclosing.entry.flags !== path.flags) return plan(formula);
  // The callee may assign a variable that is passed to it.
  const names = operands.map((operand) => operand.op === 'variable' && `x${operand.index}`);
  const isValue = (operand: Formula, index: number): boolean =>
    operand.op !== 'lambda' &&
    effects(operand).size === 0 &&
    !facts.isPrimed(definition.parameters[index] as Local) &&
    [...facts.reads(operand)[primed ? 'next' : 'now']].every((variable) => path.assigned.has(variable));
  if (!operands.every((operand, index) => names[index] || isValue(operand, index))) return plan(formula);
  const { id } = getOrCompute(
    enclosing.sharedPlans,
    [definition.id, path.labelDepth, [...path.assigned], names].join(' '),
    () => {
      const parameters = definition.parameters.map(({ name }) => newLocal({ nextId }, name));
      const actuals = operands.map((operand, index) =>
        names[index] ? operand : localUse(parameters[index] as Local, span),
      );
      return { id: nextId(), parameters, rest: plan({ ...formula, arguments: actuals }) };
    },
  );
  return { step: 'goto', id, arguments: operands, span };
}

/** The formulas to substitute for parameters. An argument that is not atomic gets a LET definition. */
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
 * What a formula may do during successor generation: the variables that it may assign, and `ways` if it may be TRUE in
 * several ways that each generate a state, because it contains `\/` or `\E` or is unknown.
 */
export type Effects = ReadonlySet<Effect>;
type Effect = number | 'ways';

/** The operators that can assign the variable on their left. */
export const assignmentOperators: ReadonlySet<string> = new Set(['=', '\\in', '\\subseteq']);

const nothing: Effects = new Set();
const ways: Effects = new Set(['ways']);

/**
 * Returns a function that computes the effects of formulas, cached for definitions. @param primed whether the next
 * state is assigned
 */
export function createEffectAnalysis(lowering: Lowering, primed: boolean): (formula: Formula) => Effects {
  const { facts } = lowering;
  const known = new Map<Definition, Effects>();
  const all = (parts: readonly (Formula | undefined)[], ownEffects = nothing): Effects =>
    new Set([...ownEffects, ...parts.flatMap((part) => (part === undefined ? [] : [...visit(part)]))]);
  const visit = (formula: Formula): Effects => {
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
        return visit(formula.body);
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
        // A recursive call adds nothing.
        return getOrCompute(known, formula.definition, () => visit(formula.definition.body), nothing);
      case 'unchanged':
        return visit(expandUnchanged(formula, lowering));
      case 'apply':
        return all([functionIn(formula.function, facts)?.body]);
      case 'builtin': {
        const [left, right] = formula.arguments as [Formula, Formula];
        if (formula.name === '=>') return visit(right);
        const variable = assignmentOperators.has(formula.name) ? variableIn(left, primed) : undefined;
        return variable === undefined ? nothing : new Set([variable]);
      }
      default:
        return nothing;
    }
  };
  return visit;
}

/**
 * The non-recursive function constructor that a formula denotes, directly or through definitions. Its body can assign
 * variables when applied.
 */
export function functionIn(formula: Formula, facts: StaticAnalysis): Formula<'function'> | undefined {
  if (formula.op === 'function')
    return formula.self !== undefined && facts.free(formula.body).has(formula.self) ? undefined : formula;
  if (formula.op !== 'call' || formula.arguments.length > 0 || facts.isRecursive(formula.definition)) return;
  return functionIn(formula.definition.body, facts);
}

/**
 * The variable that a formula denotes (`x'`, or `x` in Init), directly or through definitions. Returns `ways` for a
 * parameter.
 */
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
