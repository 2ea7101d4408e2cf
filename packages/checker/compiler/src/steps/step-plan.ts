import type { Definition, Formula, FormulaBound, Local } from '../formula/formula.js';
import { memo } from '../formula/formula.js';
import type { Span } from '../parse/syntax.js';

/**
 * How the states are found that satisfy an initial predicate or a next-state relation: nested loops, tests and assignments,
 * in the order of the text, as TLC has them. Every path that reaches `successor` is one state of those that TLC calls
 * generated; two paths may lead to one state.
 *
 * In a plan for Next the assigned variables are those of the next state, and `x'` may be read behind its assignment. In one for
 * Init they are those of the state itself, read as `x` behind theirs.
 */
export type Plan<Step extends Kinds['step'] = Kinds['step']> = { readonly span: Span } & Extract<
  Kinds,
  { readonly step: Step }
>;

type Kinds =
  /** Goes on if the condition is TRUE. `x' = e` of a variable that has been assigned is such a condition. */
  | { readonly step: 'when'; readonly condition: Formula; readonly next: Plan }
  /** `x' = e` of a variable that has not been assigned on the way here. */
  | { readonly step: 'assign'; readonly variable: number; readonly value: Formula; readonly next: Plan }
  /** `\E`, and `x' \in S`: goes on once with each element. Of several variables there is one of these each, the last one outermost. */
  | { readonly step: 'each'; readonly bound: FormulaBound; readonly next: Plan }
  /** `\/`: goes every way. */
  | { readonly step: 'either'; readonly branches: readonly Plan[] }
  /** IF, and CASE as a chain of these. */
  | {
      readonly step: 'branch';
      readonly condition: Formula;
      readonly consequent: Plan;
      readonly alternative: Plan;
    }
  /** LET, and the arguments of an action: definitions in scope behind it. */
  | { readonly step: 'bind'; readonly definitions: readonly Definition[]; readonly next: Plan }
  /**
   * `\A` over a body that has `\/` or `\E` in it, which TLC takes as a conjunction: `body` for the first element, and where it
   * goes on, for the next one; behind the last one, `next`. Each `goto` with this id in `body` is where it goes on. The
   * body assigns no variable. Like `each`, several locals mean all combinations. A `\A` without such a body is a `when`.
   */
  | {
      readonly step: 'every';
      readonly id: number;
      readonly bounds: readonly FormulaBound[];
      readonly body: Plan;
      readonly next: Plan;
    }
  /** Several ways within `body` go on with `rest`, which is written once: each ends in a `goto` with its id, and a value for each parameter. */
  | ({ readonly step: 'join'; readonly body: Plan } & Rest)
  | { readonly step: 'goto'; readonly id: number; readonly arguments: readonly Formula[] }
  /**
   * `A \cdot B`: `first`, the steps of A, lead to a state of their own; from there, behind `second`, B leads to the next one; behind
   * `last` the state is again that from which A began. The variables of which A says nothing are `kept` for the second part, as their next
   * values are known already: they change behind it.
   */
  | {
      readonly step: 'between';
      readonly part: 'first' | 'second' | 'last';
      readonly kept?: readonly number[];
      readonly next: Plan;
    }
  /** A state, complete. For Init there is no action. */
  | { readonly step: 'successor'; readonly label: PlanLabel | undefined }
  /** An error if it is reached: these variables have no value, or (CASE without a true arm) nothing is said. */
  | {
      readonly step: 'incomplete';
      readonly variables: readonly number[];
      readonly label: PlanLabel | undefined;
      /** The message of an error of another kind. */
      readonly message?: string;
    };

/** A plan that is written once, as a function. */
export interface Rest {
  readonly id: number;
  readonly parameters: readonly Local[];
  readonly rest: Plan;
}

/** The action that a step is of: the name of its definition, with the arguments that it was used with. */
export interface PlanLabel {
  readonly action: string;
  readonly formals: readonly string[];
  readonly parameters: readonly Formula[];
  /** The action that this one is a part of: `Fill(n)` for the `Change(n)` in `Fill(n) == n > 0 /\ Change(n)`. */
  readonly within?: PlanLabel | undefined;
}

/** The label of a step, and those of the actions that its own is a part of. */
export function labelsAround(label: PlanLabel | undefined): readonly PlanLabel[] {
  return label === undefined ? [] : [label, ...labelsAround(label.within)];
}

/** An action that labels steps, with the names of its parameters. */
export interface ActionName {
  readonly name: string;
  readonly formals: readonly string[];
}

export type Name = Local | Definition;

/** Things within a formula or a plan: others, and names that it uses or binds. */
type Inner = Formula | Plan | Name;

/** Writes a formula or a plan anew, with other things in the place of what stands directly within it. */
export function rewrite<Whole extends Formula | Plan>(whole: Whole, change: (inner: Inner) => Inner): Whole {
  const changeField = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if ('op' in value || 'step' in value || 'id' in value) return change(value as Inner);
    return Array.isArray(value) ? value.map(changeField) : changeFields(value);
  };
  const changeFields = (fields: object): object =>
    Object.fromEntries(
      Object.entries(fields).map(([name, field]) => [name, name === 'span' ? field : changeField(field)]),
    );
  return 'op' in whole && whole.op === 'constant' ? whole : (changeFields(whole) as Whole);
}

interface Within {
  readonly formulas: Formula[];
  readonly plans: Plan[];
  readonly bound: Name[];
}

const known = new WeakMap<Formula | Plan, Within>();

/** The formulas directly within a formula or a plan, in the order of its fields. */
function within(whole: Formula | Plan): Within {
  return memo(known, whole, () => {
    const found: Within = { formulas: [], plans: [], bound: [] };
    const isUse = 'op' in whole && ['local', 'operator', 'call'].includes(whole.op);
    rewrite(whole, (inner) => {
      if ('step' in inner) found.plans.push(inner);
      else if ('op' in inner) found.formulas.push(inner);
      else if (!isUse) {
        if ('body' in inner) found.formulas.push(inner.body);
        found.bound.push(...('body' in inner ? inner.parameters : []), inner);
      }
      return inner;
    });
    return found;
  });
}

/** The formulas directly within one or within a plan, the bodies of definitions that it makes included, those of others not. */
export function partsOf(whole: Formula | Plan): readonly Formula[] {
  return within(whole).formulas;
}

/** The names that a formula itself binds in some part of it. Before a definition of a LET come its parameters. */
export function boundBy(formula: Formula): readonly Name[] {
  return within(formula).bound;
}

export function subplans(plan: Plan): readonly Plan[] {
  return within(plan).plans;
}

export function withSubplans(plan: Plan, change: (inner: Plan) => Plan): Plan {
  return rewrite(plan, (inner) => ('step' in inner ? change(inner) : inner));
}

/** The labels of a plan's steps, in the order of the text. */
export function labelsIn(plan: Plan): readonly PlanLabel[] {
  const own = 'label' in plan && plan.label !== undefined ? [plan.label] : [];
  return [...own, ...subplans(plan).flatMap(labelsIn)];
}
