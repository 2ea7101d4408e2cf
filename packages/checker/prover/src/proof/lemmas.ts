import type { Formula } from '@synod/compiler';
import { UnsupportedError } from '../encode/encoding.js';
import type { Scope } from '../encode/evaluate.js';
import { anyOf, disjuncts, keyOf, not, type Term } from '../smt/term.js';
import type { Background } from './constants.js';
import { definednessObligations, keysOf, type Lemma, type Scenario, translate } from './obligation.js';

/** A state formula that has been proved for every state, or an action that has been proved for every step of a system. */
export interface ProvedFormula {
  readonly name: string;
  readonly formula: Formula;
}

/** Each lemma adds a strategy to try, so only the most recent ones are used. */
const maxLemmas = 6;

/**
 * Instantiates proved formulas in a state or step of a scenario, the most recent first. They may have been proved for untyped
 * variables, so the well-definedness of an instance has to be proved before it is used.
 *
 * @param facts the known facts about `scope`. A lemma's premises are dropped if they are among these facts.
 * @param knownConditions the keys of well-definedness conditions that have obligations of their own
 */
export function instantiateLemmas(
  background: Background,
  proved: readonly ProvedFormula[],
  scenario: Scenario,
  scope: Scope,
  facts: readonly Term[],
  knownConditions?: ReadonlySet<string>,
): readonly Lemma[] {
  const known = keysOf(proved.length === 0 ? [] : facts);
  const extraHypotheses = facts === scenario.hypotheses ? [] : facts;
  return proved
    .slice(-maxLemmas)
    .toReversed()
    .flatMap(({ name, formula }) => {
      try {
        return translate(background, [{ name, formula, span: formula.span }], scope).flatMap((fact) => {
          const term = anyOf(disjuncts(fact.term).filter((part) => !known.has(keyOf(not(part)))));
          return term === true
            ? []
            : [
                {
                  name,
                  term,
                  condition: definednessObligations(scenario, fact, extraHypotheses, knownConditions)[0],
                },
              ];
        });
      } catch (error) {
        if (error instanceof UnsupportedError) return [];
        throw error;
      }
    });
}
