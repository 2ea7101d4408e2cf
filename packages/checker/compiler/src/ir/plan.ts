import type { Span } from '../parse/syntax.js';
import type { Definition, Formula, FormulaBound, Local } from './formula.js';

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
   * `\E` and `x' \in S`: continues once for each element. Several bound names become nested loops, and the last name
   * is the outermost loop.
   */
  | {
      readonly step: 'each';
      readonly bound: FormulaBound;
      readonly next: Plan;
      /** Set for an `\E` without primed variables, whose witness cannot affect the next state. */
      readonly isGuard?: boolean;
    }
  /** `\/`: runs every branch. */
  | { readonly step: 'either'; readonly branches: readonly Plan[] }
  /** IF. A CASE becomes a chain of `branch` steps. */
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
   * variable. With several bound variables, it runs for each combination. Any other `\A` is a `when`.
   */
  | {
      readonly step: 'every';
      readonly id: number;
      readonly bounds: readonly FormulaBound[];
      readonly body: Plan;
      readonly next: Plan;
    }
  /**
   * Several paths in `body` share the continuation `rest`. Each path ends in a `goto` that has this id and one
   * argument for each parameter.
   */
  | ({ readonly step: 'join'; readonly body: Plan } & SharedPlan)
  | { readonly step: 'goto'; readonly id: number; readonly arguments: readonly Formula[] }
  /** A recursive operator that assigns variables. The `call` steps with this id, in `body` and in `next`, run `body`. */
  | {
      readonly step: 'procedure';
      readonly id: number;
      readonly parameters: readonly Local[];
      readonly body: Plan;
      readonly next: Plan;
    }
  /** Runs a procedure, and continues at each `return` that it reaches, with `results` bound to that step's arguments. */
  | {
      readonly step: 'call';
      readonly id: number;
      readonly arguments: readonly Formula[];
      readonly results: readonly Local[];
      readonly next: Plan;
    }
  | { readonly step: 'return'; readonly id: number; readonly arguments: readonly Formula[] }
  /**
   * A phase boundary in `A \cdot B`. `first` precedes A, which assigns an intermediate state. `second` precedes B,
   * which leads from the intermediate state to the next state. `last` follows B, and restores the original current
   * state. `kept` lists the variables that A does not mention and whose next values are already known; they keep their
   * current values in the intermediate state.
   */
  | {
      readonly step: 'between';
      readonly part: 'first' | 'second' | 'last';
      readonly kept?: readonly number[];
      readonly next: Plan;
    }
  /** A complete state. For Init there is no label. */
  | { readonly step: 'successor'; readonly label: PlanLabel | undefined }
  /** Raises an error if it is reached: `message` if it is set, and otherwise one that reports `variables` as unassigned. */
  | {
      readonly step: 'incomplete';
      readonly variables: readonly number[];
      readonly label: PlanLabel | undefined;
      /** The message of any other error, such as a CASE without a true arm. */
      readonly message?: string;
      /** What to write instead, to end `message` with. */
      readonly remedy?: string;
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
  /** Whether the enclosing action calls this one outside any `\/` or `\E`, so that the call adds no choice. */
  readonly isHelper?: boolean;
  /** The ids of the names that the `\E`s around the call bind. */
  readonly around?: readonly number[];
  /** How many of the last parameters the option `events` has added. */
  readonly added?: number;
  /** The body of the action's definition. */
  readonly span?: Span;
  /** The call that gives the step this label. */
  readonly call?: Span;
}

/** The label of a step, followed by those of its enclosing actions. */
export function enclosingLabels(label: PlanLabel | undefined): readonly PlanLabel[] {
  return label === undefined ? [] : [label, ...enclosingLabels(label.within)];
}

/**
 * The names of the nested actions that a step belongs to, outermost first. The next-state relation encloses every
 * step, so it is named only for a step that belongs to no other action.
 */
export function actionPath(label: PlanLabel): readonly string[] {
  const names = enclosingLabels(label).map(({ action }) => action);
  const inner = names.filter((name) => name !== names.at(-1));
  return inner.length === 0 ? [label.action] : inner.toReversed();
}

/** An action that labels steps, with the names of its parameters. */
export interface ActionName {
  readonly name: string;
  readonly formals: readonly string[];
}
