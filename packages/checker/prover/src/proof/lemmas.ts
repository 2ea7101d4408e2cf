import type { Formula } from '@synod/compiler';
import { UnsupportedError } from '../encode/encoding.js';
import { type State, scopeOf } from '../encode/evaluate.js';
import { anyOf, disjuncts, keyOf, not, type Term } from '../smt/term.js';
import type { Background } from './constants.js';
import { defined, keysOf, type Lemma, type Obligation, type Scenario, translate } from './obligation.js';

/** A state formula that has been proved for every state. */
export interface ProvedFormula {
  readonly name: string;
  readonly formula: Formula;
}

/** Each lemma adds strategies to try, so only the most recent ones are used. */
const maxLemmas = 6;

/**
 * Prepares proved formulas for use in a scenario's state, and in any other state that satisfies its hypotheses. They may
 * have been proved for untyped variables, so their well-definedness is proved again.
 *
 * @returns a function that instantiates them in a state, and omits their premises that are among the given facts
 */
export function prepareLemmas(
  background: Background,
  proved: readonly ProvedFormula[],
  scenario: Scenario,
): (state: State, facts: readonly Term[]) => readonly Lemma[] {
  const instantiate = ({ name, formula }: ProvedFormula, state: State): ReturnType<typeof translate> =>
    translate(background, [{ name, formula, span: formula.span }], scopeOf(state));
  const usable = proved.slice(-maxLemmas).flatMap((lemma): [ProvedFormula, Obligation | undefined][] => {
    try {
      return instantiate(lemma, scenario.path.now).map((fact) => [lemma, defined(scenario, fact)[0]]);
    } catch (error) {
      if (error instanceof UnsupportedError) return [];
      throw error;
    }
  });
  return (state, facts) => {
    const known = usable.length === 0 ? new Set() : keysOf(facts);
    return usable
      .flatMap(([lemma, condition]) =>
        instantiate(lemma, state).map(({ name, term }) => ({
          name,
          term: anyOf(disjuncts(term).filter((part) => !known.has(keyOf(not(part))))),
          condition,
        })),
      )
      .filter(({ term }) => term !== true)
      .toReversed();
  };
}
