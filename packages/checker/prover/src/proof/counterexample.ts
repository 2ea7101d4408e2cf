import type { Formula } from '@synod/compiler';
import type { Theory } from '@synod/compiler/internal';
import { EvaluationError, key, nameOf, SynodError, TlaSet, type TlaValue } from '@synod/tla';
import type { Condition } from '../encode/encoding.js';
import type { State } from '../encode/evaluate.js';
import { sharedBoxSort } from '../encode/symbolic.js';
import {
  holdsForAllIntegers,
  interpret,
  type Model,
  shrinkModel,
  TooLargeError,
} from '../smt/finite-model.js';
import type { Solver } from '../smt/solver.js';
import { is, not, type Sort, type Term, walk } from '../smt/term.js';
import type { Background } from './constants.js';
import type { Obligation } from './obligation.js';
import { NotRepresentableError, reify } from './reify.js';
import { findSmallModel, type ModelSize } from './small-models.js';

/** A counterexample to a proof obligation, confirmed by the concrete (non-symbolic) evaluator. */
export interface Refutation {
  readonly obligation: Obligation;
  readonly constants: readonly TlaValue[];
  /** The current state. Empty if the obligation involves only constants. */
  readonly now: readonly TlaValue[];
  readonly next: readonly TlaValue[] | undefined;
  /** The evaluation error, if the formula has no value. */
  readonly error: EvaluationError | undefined;
}

type Values = Pick<Refutation, 'constants' | 'now' | 'next'>;
type IntegerRange = Parameters<Theory['evaluate']>[3];

/** Searches finite instances for a counterexample. A candidate is discarded unless the concrete evaluator confirms it. */
export async function findRefutation(
  background: Background,
  obligation: Obligation,
  sizes: readonly ModelSize[],
  solver: Solver,
): Promise<Refutation | undefined> {
  if (obligation.kind === 'shape') return undefined;
  const { scenario, extraHypotheses = [], goal } = obligation;
  const terms = [
    ...scenario.assumptions,
    ...scenario.hypotheses,
    ...extraHypotheses,
    ...scenario.path.guards,
    not(goal),
  ];
  const { theory } = background.evaluator;
  for (const size of sizes) {
    const smallModel = await findSmallModel(background, terms, size, solver);
    if (smallModel === undefined) continue;
    const { model } = smallModel;
    try {
      const [exact, bounded] = solver.deadline.run(() => {
        shrinkModel(model, smallModel.terms);
        const values = valuesIn(background, obligation, model);
        const failed =
          obligation.conditions?.filter(
            ({ term, span }) => !isOperatorDomain(theory, span) && interpret(term, model) === false,
          ) ?? [];
        const integers = model.domains('Int') as readonly number[];
        const overAll = confirm(theory, obligation, values, failed, undefined);
        // The evaluator cannot enumerate Nat. In that case it checks a finite range of integers, and the solver checks that
        // the integers outside the range do not affect the result.
        const overRange =
          overAll === 'cannot evaluate' &&
          // The solver cannot vouch for an ASSUME that it was not given.
          background.warnings.length === 0 &&
          !coversAllIntegerCollections(terms) &&
          confirm(theory, obligation, values, failed, [integers[0] ?? 0, Math.min(integers.at(-1) ?? 0, 20)]);
        return [overAll, overRange] as const;
      });
      if (typeof exact === 'object') return exact;
      if (typeof bounded === 'object' && (await holdsForAllIntegers(model, terms, solver))) return bounded;
    } catch (error) {
      if (!(error instanceof NotRepresentableError || error instanceof TooLargeError)) throw error;
    }
  }
  return undefined;
}

/**
 * Whether the terms say something about all functions or sets that involve integers, as the negation of
 * `\E f \in [Nat -> Nat] : P` does. A finite model has only some of them, so it may lack the witness.
 */
function coversAllIntegerCollections(terms: readonly Term[]): boolean {
  const [universal, withIntegers] = [new Set<Sort>(), new Set<Sort>()];
  walk(terms, (term) => {
    if (is('forall', term)) for (const { sort } of term.variables) universal.add(sort);
    if (!is('apply', term)) return;
    const [box, ...rest] = term.symbol.parameters;
    if (box?.startsWith(sharedBoxSort) === true && [...rest, term.symbol.sort].includes('Int'))
      withIntegers.add(box);
  });
  return [...withIntegers].some((sort) => universal.has(sort));
}

/**
 * Whether a condition is the domain check of a constant operator. Such an operator is evaluated as a finite function,
 * but it is also defined outside that function's domain, so a failed check is not a real error.
 */
function isOperatorDomain({ constants }: Theory, span: Condition['span']): boolean {
  return constants.some((constant) => constant.arity > 0 && constant.span === span);
}

function valuesIn(
  { constants, evaluator: { encoding, theory } }: Background,
  { scenario }: Obligation,
  model: Model,
): Values {
  return encoding.unchecked(() => {
    // If a constant is a model value that belongs to no constant set, name the model value after the constant.
    const constantValues = constants.map((value) => reify(value, model));
    const names = new Map<string, string>();
    constantValues.forEach((value, index) => {
      const isElement = constantValues.some(
        (other) => other instanceof TlaSet && [...other].some((element) => key(element) === key(value)),
      );
      if (typeof value === 'symbol' && !isElement)
        names.set(nameOf(value), theory.constants[index]?.name ?? nameOf(value));
    });
    const state = (values: State): TlaValue[] =>
      values.map((value) => reify(value ?? { kind: 'undefined' }, model, names));
    return {
      constants: state(constants),
      now: scenario.kind === 'constants' ? [] : state(scenario.path.now),
      next: scenario.kind === 'step' && scenario.path.next.length > 0 ? state(scenario.path.next) : undefined,
    };
  });
}

function confirm(
  theory: Theory,
  obligation: Obligation,
  values: Values,
  failed: readonly Condition[],
  range: IntegerRange,
): Refutation | 'spurious' | 'cannot evaluate' {
  const { constants, now, next = now } = values;
  const state = (variables: readonly TlaValue[]): TlaValue[] => [
    ...theory.variables.map((_, index) => variables[index] ?? false),
    ...constants,
  ];
  const evaluate = (formula: Formula): TlaValue => theory.evaluate(formula, state(now), state(next), range);
  let isEvaluatingSubject = false;
  try {
    for (const premise of obligation.scenario.premises) {
      isEvaluatingSubject = premise === obligation.subject.formula;
      if (evaluate(premise) !== true) return 'spurious';
    }
    isEvaluatingSubject = true;
    const value = evaluate(obligation.subject.formula);
    return obligation.kind === 'holds' && value === false
      ? { obligation, ...values, error: undefined }
      : 'spurious';
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    const isPredicted =
      isEvaluatingSubject &&
      error instanceof EvaluationError &&
      failed.some((condition) => isErrorAtCondition(error, condition));
    return isPredicted ? { obligation, ...values, error } : 'cannot evaluate';
  }
}

/** Whether an evaluation error is located inside the expression that a well-definedness condition belongs to. */
function isErrorAtCondition(
  { place: { file, line = 0, column = 0 } }: EvaluationError,
  { span }: Condition,
): boolean {
  if (span === undefined || span.file !== file) return false;
  const isAfterStart = line > span.line || (line === span.line && column >= span.column);
  return isAfterStart && (line < span.endLine || (line === span.endLine && column < span.endColumn));
}
