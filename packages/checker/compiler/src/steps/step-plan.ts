import type { Definition, Formula, FormulaBound, Local } from '../formula/formula.js';
import { getOrCompute } from '../formula/formula.js';
import type { Span } from '../parse/syntax.js';

/**
 * A procedure that generates the states satisfying an initial predicate or a next-state relation: nested loops, tests
 * and assignments in source order, as TLC evaluates them. Each path that reaches `successor` is one generated state,
 * and two paths may yield the same state.
 *
 * A plan for Next assigns the next state, and may read `x'` after assigning it. A plan for Init assigns and reads `x`.
 */
export type Plan<Step extends Kinds['step'] = Kinds['step']> = { readonly span: Span } & Extract<
  Kinds,
  { readonly step: Step }
>;

type Kinds =
  /** Continues if the condition is TRUE. `x' = e` is a condition if x' is already assigned. */
  | { readonly step: 'when'; readonly condition: Formula; readonly next: Plan }
  /** `x' = e`, if x' is not yet assigned on this path. */
  | { readonly step: 'assign'; readonly variable: number; readonly value: Formula; readonly next: Plan }
  /**
   * `\E` and `x' \in S`: continues once for each element. Several bound names become nested loops, with the last
   * outermost.
   */
  | { readonly step: 'each'; readonly bound: FormulaBound; readonly next: Plan }
  /** `\/`: runs every branch. */
  | { readonly step: 'either'; readonly branches: readonly Plan[] }
  /** IF, and CASE as a chain of these. */
  | {
      readonly step: 'branch';
      readonly condition: Formula;
      readonly consequent: Plan;
      readonly alternative: Plan;
    }
  /** LET, and the arguments of an action: definitions that are in scope in `next`. */
  | { readonly step: 'bind'; readonly definitions: readonly Definition[]; readonly next: Plan }
  /**
   * A `\A` whose body contains `\/` or `\E`, which TLC treats as a conjunction. `body` runs for the first element, each
   * `goto` with this id continues with the following element, and `next` runs after the last. The body assigns no
   * variable. Several locals range over all combinations. Any other `\A` is a `when`.
   */
  | {
      readonly step: 'every';
      readonly id: number;
      readonly bounds: readonly FormulaBound[];
      readonly body: Plan;
      readonly next: Plan;
    }
  /**
   * Several paths in `body` share the continuation `rest`. Each ends in a `goto` with its id and an argument for each
   * parameter.
   */
  | ({ readonly step: 'join'; readonly body: Plan } & SharedPlan)
  | { readonly step: 'goto'; readonly id: number; readonly arguments: readonly Formula[] }
  /**
   * `A \cdot B`. After `first`, A assigns an intermediate state. After `second`, B leads from there to the next state.
   * After `last`, the current state is the original one again. The variables in `kept`, which A does not mention and
   * whose next values are already known, keep their current values in the intermediate state.
   */
  | {
      readonly step: 'between';
      readonly part: 'first' | 'second' | 'last';
      readonly kept?: readonly number[];
      readonly next: Plan;
    }
  /** A complete state. For Init there is no label. */
  | { readonly step: 'successor'; readonly label: PlanLabel | undefined }
  /** An error if it is reached: these variables are unassigned, or there is another `message`. */
  | {
      readonly step: 'incomplete';
      readonly variables: readonly number[];
      readonly label: PlanLabel | undefined;
      /** The message of any other error, such as a CASE without a true arm. */
      readonly message?: string;
    };

/** A continuation that several paths share. It is compiled to a function. */
export interface SharedPlan {
  readonly id: number;
  readonly parameters: readonly Local[];
  readonly rest: Plan;
}

/** The action that a step belongs to: the name of its definition, and the arguments of the call. */
export interface PlanLabel {
  readonly action: string;
  readonly formals: readonly string[];
  readonly parameters: readonly Formula[];
  /** The enclosing action: `Fill(n)` for the `Change(n)` in `Fill(n) == n > 0 /\ Change(n)`. */
  readonly within?: PlanLabel | undefined;
}

/** The label of a step, followed by those of its enclosing actions. */
export function enclosingLabels(label: PlanLabel | undefined): readonly PlanLabel[] {
  return label === undefined ? [] : [label, ...enclosingLabels(label.within)];
}

/** An action that labels steps, with the names of its parameters. */
export interface ActionName {
  readonly name: string;
  readonly formals: readonly string[];
}

export type Name = Local | Definition;

/** A child of a formula or a plan: another formula or plan, or a name that it uses or binds. */
type Child = Formula | Plan | Name;

/** Copies a formula or a plan, mapping each of its direct children. */
export function mapChildren<Node extends Formula | Plan>(node: Node, change: (child: Child) => Child): Node {
  const changeField = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if ('op' in value || 'step' in value || 'id' in value) return change(value as Child);
    return Array.isArray(value) ? value.map(changeField) : changeFields(value);
  };
  const changeFields = (fields: object): object =>
    Object.fromEntries(
      Object.entries(fields).map(([name, field]) => [name, name === 'span' ? field : changeField(field)]),
    );
  return 'op' in node && node.op === 'constant' ? node : (changeFields(node) as Node);
}

interface Children {
  readonly formulas: Formula[];
  readonly plans: Plan[];
  readonly bound: Name[];
}

const childCache = new WeakMap<Formula | Plan, Children>();

/** The direct children of a formula or a plan, in field order. */
function within(node: Formula | Plan): Children {
  return getOrCompute(childCache, node, () => {
    const found: Children = { formulas: [], plans: [], bound: [] };
    const isUse = 'op' in node && ['local', 'operator', 'call'].includes(node.op);
    mapChildren(node, (child) => {
      if ('step' in child) found.plans.push(child);
      else if ('op' in child) found.formulas.push(child);
      else if (!isUse) {
        if ('body' in child) found.formulas.push(child.body);
        found.bound.push(...('body' in child ? child.parameters : []), child);
      }
      return child;
    });
    return found;
  });
}

/**
 * The direct subformulas of a formula or a plan, including the bodies of the definitions that it introduces, but not of
 * those that it calls.
 */
export function subformulas(node: Formula | Plan): readonly Formula[] {
  return within(node).formulas;
}

/** The names that a formula itself binds. The parameters of a LET definition precede the definition. */
export function boundBy(formula: Formula): readonly Name[] {
  return within(formula).bound;
}

export function subplans(plan: Plan): readonly Plan[] {
  return within(plan).plans;
}

export function withSubplans(plan: Plan, change: (child: Plan) => Plan): Plan {
  return mapChildren(plan, (child) => ('step' in child ? change(child) : child));
}

/** The labels of a plan's steps, in source order. */
export function labelsIn(plan: Plan): readonly PlanLabel[] {
  const ownLabels = 'label' in plan && plan.label !== undefined ? [plan.label] : [];
  return [...ownLabels, ...subplans(plan).flatMap(labelsIn)];
}
