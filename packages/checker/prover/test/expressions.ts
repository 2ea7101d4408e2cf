import type { Formula } from '@synod/compiler';
import type { Theory } from '@synod/compiler/internal';
import { EvaluationError, type TlaValue } from '@synod/tla';
import { type Encoding, withEncoding } from '../dist/encode/encoding.js';
import { type State, scopeOf } from '../dist/encode/evaluate.js';
import { distinctConjuncts } from '../dist/proof/conjuncts.js';
import { encodeConstants } from '../dist/proof/constants.js';
import { assignSymbolicValues } from '../dist/proof/typing.js';
import { allOf, type Term } from '../dist/smt/term.js';
import { declarations, toTotal } from './generate.js';
import { moduleFile, sourceOf } from './support.js';

/** A generated formula, translated for an arbitrary state that satisfies TypeOK. */
export interface Translation {
  readonly encoding: Encoding;
  /** The variables, followed by the constant `Node`. */
  readonly state: State;
  readonly term: Term;
  readonly isDefined: Term;
  /** The value according to the explicit evaluator, or undefined if it reports an error. */
  readonly explicit: (state: readonly TlaValue[]) => TlaValue | undefined;
  /** The values when the partial operators are made total in different ways. They agree if the formula is well defined. */
  readonly completions: (state: readonly TlaValue[]) => readonly TlaValue[];
}

export async function createTranslator(): Promise<(text: string) => Promise<Translation>> {
  const { theory } = await sourceOf(moduleFile('Generated', declarations));
  const types = distinctConjuncts([await theory.parse('TypeOK')], 'TypeOK');
  const uses = { sets: new Set<string>(), integers: new Set<string>(), finite: new Set<string>() };
  return async (text) => {
    const [partial, total] = [await theory.parse(text), await theory.parse(toTotal(text))];
    return withEncoding(uses, (encoding) => {
      const { evaluator, constants } = encodeConstants(encoding, theory, []);
      const now = assignSymbolicValues(evaluator, types, scopeOf([]));
      const [term, conditions] = encoding.collect(() => evaluator.predicate(partial, scopeOf(now)));
      return {
        encoding,
        state: [...now, ...constants],
        term,
        isDefined: allOf(conditions.map((condition) => condition.term)),
        explicit: (state) => valueOrUndefined(theory, partial, state),
        completions: (state) =>
          [0, 1, 3]
            .map((fallback) => state.with(theory.variables.indexOf('d'), fallback))
            .map((values) => theory.evaluate(total, values, values)),
      };
    });
  };
}

function valueOrUndefined(
  theory: Theory,
  formula: Formula,
  state: readonly TlaValue[],
): TlaValue | undefined {
  try {
    return theory.evaluate(formula, state, state);
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}
