import { earlyReadRemedy } from '../diagnose/unassigned.js';
import type { EventSignature } from '../events/signature.js';
import type { Definition, Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import type { Plan, PlanLabel, SharedPlan } from '../ir/plan.js';
import { unsupportedAt } from '../parse/errors.js';
import type { Span } from '../parse/syntax.js';
import type { Effects } from '../plan/effects.js';
import { withCheckedReads } from './checked-reads.js';

export interface PlannerInput extends Pick<Lowered, 'lowering' | 'variables'> {
  /** The events that the user has named. The plan keeps their calls and their choices visible in its labels. */
  readonly events?: readonly EventSignature[] | undefined;
  /**
   * Set for a plan that people read. It may replace a call, which is otherwise inlined. Such a plan also has no joins,
   * and tests a condition once, however many of its disjuncts hold.
   */
  readonly replaceCall?: (call: Formula<'call'>, assigned: ReadonlySet<number>) => Formula | undefined;
}

/** The context for compiling Init or an action into a plan: the ordered tests and assignments that generate its states. */
export interface Planner extends PlannerInput {
  /** Whether the plan assigns the next state. For Init, it assigns the current state. */
  readonly primed: boolean;
  /** Whether the plan is for `ENABLED`, which needs only some next state and may leave variables without a value. */
  readonly inEnabled: boolean;
  /** Within the first action of `A \cdot B`: the variables that A need not assign, because they are assigned outside the composition. */
  readonly optional: ReadonlySet<number>;
  readonly effects: (formula: Formula) => Effects;
  /** The remainder of each `\A` whose first element has been peeled off. */
  readonly remainders: Set<Formula>;
  /** Whether inlining every call would make the plan very large. */
  readonly isLarge: boolean;
  /** The control-flow join points, keyed by continuation: the path before the branches, and the plans that they share. */
  readonly joins: WeakMap<
    Continuation,
    { readonly entry: PlanPath; readonly sharedPlans: Map<string, SharedPlan> }
  >;
  /** Continuations that only end a path. They are repeated in each branch instead of being shared. */
  readonly terminals: WeakSet<Continuation>;
  /** The ids of the names that the enclosing `\E`s bind. */
  readonly around: readonly number[];
  /** The procedures whose bodies are being planned, outermost first. */
  readonly procedures: readonly Procedure[];
}

/** The plan of a recursive operator, for one kind of call. */
export interface Procedure {
  readonly id: number;
  readonly definition: Definition;
  /** Identifies the definition, and the variables that are or may be assigned on entry. */
  readonly entry: string;
  /** Identifies the arguments that are substituted into the body. */
  readonly fixed: string;
  /** The variables that it may assign. It returns a flag for each. */
  readonly results: readonly number[];
}

/** The planner's state on one path through a plan. */
export interface PlanPath {
  /** The definitely assigned variables, in ascending order. */
  readonly assigned: ReadonlySet<number>;
  /**
   * The variables that only some of the merged paths assign, each with a run-time Boolean that is true if it has a value.
   */
  readonly flags: ReadonlyMap<number, Formula>;
  readonly label: PlanLabel | undefined;
  /**
   * The nesting depth of action definitions. Undefined where a call cannot label the step, for example in one of
   * several primed conjuncts of an action.
   */
  readonly labelDepth: number | undefined;
  /** Whether the path is inside a `\/` or an `\E` of the action that `label` names. */
  readonly isInChoice?: boolean;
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

/** Continues with `then` if all of the variables are assigned. If not, `otherwise` receives the unassigned ones. */
export function requireAssigned(
  path: PlanPath,
  variables: readonly number[],
  span: Span,
  then: Continuation,
  otherwise: (missing: readonly number[]) => Plan,
): Plan {
  const pending = variables.filter((variable) => !path.assigned.has(variable));
  const missing = pending.filter((variable) => !path.flags.has(variable));
  if (missing.length > 0) return otherwise(missing);
  return pending.reduceRight<Plan>(
    (consequent, variable) => {
      const condition = path.flags.get(variable) as Formula;
      return { step: 'branch', condition, consequent, alternative: otherwise([variable]), span };
    },
    then(withAssigned(path, pending)),
  );
}

/** Plans the rest once for each combination of values of `path.flags`, so that the assigned variables are statically known. */
export function splitByFlags(path: PlanPath, span: Span, then: Continuation): Plan {
  const [first, ...otherFlags] = path.flags;
  if (first === undefined) return then(path);
  const [variable, condition] = first;
  const consequent = splitByFlags(withAssigned(path, [variable]), span, then);
  const alternative = splitByFlags({ ...path, flags: new Map(otherFlags) }, span, then);
  return { step: 'branch', condition, consequent, alternative, span };
}

/** The variables of the state under construction that the terms may read, and that may be unassigned. */
export function unassignedReads(
  { lowering: { facts: analysis }, primed }: Planner,
  terms: readonly Formula[],
  { assigned }: PlanPath,
): readonly number[] {
  const read = new Set(terms.flatMap((term) => [...analysis.reads(term)[primed ? 'next' : 'now']]));
  return [...read].filter((index) => !assigned.has(index));
}

/**
 * Continues with a plan that evaluates the terms. Reading an unassigned variable is an error, so `then` receives copies of
 * the terms with a run-time check on every read of a possibly unassigned variable. It must evaluate those copies.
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
  // Dependency sets name variable 3 `x3` in the current state, and `p3` in the next state.
  const isAlwaysRead = (index: number): boolean =>
    terms.some((term) => lowering.facts.strictDependencies(term).has(`${primed ? 'p' : 'x'}${index}`));
  const fail = (missing: readonly number[]): Plan => {
    const names = missing.map(nameOf).join(', ');
    if (!inEnabled && !missing.some((index) => isAlwaysRead(index) || path.flags.has(index))) {
      throw unsupportedAt(`using \`${names}\` where it may be unassigned`, span);
    }
    const message = `${names} ${missing.some(isAlwaysRead) ? 'is' : 'may be'} used before it is assigned`;
    const remedy = earlyReadRemedy(nameOf(missing[0] as number), span);
    return { step: 'incomplete', variables: missing, label: path.label, message, remedy, span };
  };
  const evaluate: Continuation = (current) => {
    const reads = unassignedReads(planner, terms, current);
    const pending = new Map(
      reads.map((index) => [index, { name: nameOf(index), flag: current.flags.get(index) }]),
    );
    const checked = terms.map((term) => withCheckedReads(term, pending, primed, lowering));
    type Checked = Parameters<typeof then>[1];
    if (!checked.includes(undefined)) return then(current, checked as Checked);
    return requireAssigned(current, reads, span, (end) => then(end, terms as Checked), fail);
  };
  return requireAssigned(
    path,
    unassignedReads(planner, terms, path).filter(isAlwaysRead),
    span,
    evaluate,
    fail,
  );
}
