import type { Formula } from '@synod/compiler';
import type { Theory } from '@synod/compiler/internal';
import type { EvaluationError, TlaValue } from '@synod/tla';
import type { VisitedState } from './explore.js';
import type { Safety } from './proof/claim.js';
import { actionName, type Conjunct, distinctConjuncts } from './proof/conjuncts.js';
import type { CounterexampleState } from './result.js';

/** A formula that is false, or cannot be evaluated, at the end of some concrete states. */
export interface Violation {
  readonly subject: Pick<Conjunct, 'name' | 'span'>;
  readonly error: EvaluationError | undefined;
  readonly states: readonly CounterexampleState[];
}

export function stateOf(
  { variables }: Theory,
  values: readonly TlaValue[],
  action?: string,
  shownIndices?: ReadonlySet<number>,
): CounterexampleState {
  const valuesByName = Object.fromEntries(
    values.flatMap((value, index) =>
      shownIndices?.has(index) === false ? [] : [[variables[index] as string, value]],
    ),
  );
  return action === undefined ? { values: valuesByName } : { action, values: valuesByName };
}

/** The states from an initial state to `last`. */
export function pathTo(last: VisitedState | undefined): readonly VisitedState[] {
  const path: VisitedState[] = [];
  for (let visit = last; visit !== undefined; visit = visit.parent) path.push(visit);
  return path.toReversed();
}

export const behaviourTo = (theory: Theory, last: VisitedState | undefined): readonly CounterexampleState[] =>
  pathTo(last).map(({ values, action }) => stateOf(theory, values, action));

/** Evaluates a formula on a step, or in a state. @throws EvaluationError */
export type EvaluateOn = (formula: Formula, before: VisitedState, after?: VisitedState) => TlaValue;

export const evaluatorFor =
  (theory: Theory, constants: readonly TlaValue[]): EvaluateOn =>
  (formula, before, after = before) =>
    theory.evaluate(formula, [...before.values, ...constants], [...after.values, ...constants]);

/** Returns a function that finds the conjunct of a safety property that a state, or the step to it, violates. */
export function violationFinder(
  safety: Safety,
  evaluate: EvaluateOn,
  name = 'the invariant',
): (visit: VisitedState) => Conjunct | undefined {
  const invariants = distinctConjuncts(safety.always, name);
  const initial = [...distinctConjuncts(safety.initial, 'Init'), ...invariants];
  const steps = safety.steps.map((formula) => ({ name: actionName(formula), formula, span: formula.span }));
  return (visit) => {
    const { parent, isNew } = visit;
    const inState = isNew ? (parent ? invariants : initial) : [];
    return (
      inState.find(({ formula }) => evaluate(formula, visit) === false) ??
      (parent && steps.find(({ formula }) => evaluate(formula, parent, visit) === false))
    );
  };
}
