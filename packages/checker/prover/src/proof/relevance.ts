import { type Encoding, symbolPrefixOf } from '../encode/encoding.js';
import { conjuncts, is, keyOf, type Term, walk } from '../smt/term.js';
import { constantPrefix } from './constants.js';
import type { Obligation } from './obligation.js';

/** The values that some terms read, without the auxiliary symbols whose meaning comes from axioms or quantifiers. */
function valuesIn(encoding: Encoding, terms: readonly Term[]): ReadonlySet<string> {
  const prefixes = new Set<string>();
  walk([...terms, ...encoding.axiomsFor(terms)], (term) => {
    if (is('apply', term) && !/^(?:choose|box|equals)\$/.test(term.symbol.name))
      prefixes.add(symbolPrefixOf(term.symbol));
  });
  return prefixes;
}

/** The hypotheses that read only the parts of the state that the goal or its induction hypothesis reads, and the assumptions about their constants. */
export function relatedHypotheses(encoding: Encoding, obligation: Obligation, goal: Term): readonly Term[] {
  const { scenario, extraHypotheses = [], earlier = [], actionLemmas = [] } = obligation;
  const inGoal = valuesIn(encoding, [goal, obligation.inductionHypothesis ?? true]);
  const facts = [
    ...scenario.hypotheses,
    ...extraHypotheses,
    ...earlier,
    ...actionLemmas.map(({ term }) => term),
    ...scenario.path.guards,
  ]
    .flatMap(conjuncts)
    .filter((fact) =>
      [...valuesIn(encoding, [fact])].every((name) => inGoal.has(name) || name.startsWith(constantPrefix)),
    );
  const used = valuesIn(encoding, [goal, ...facts]);
  const assumptions = scenario.assumptions
    .flatMap(conjuncts)
    .filter((fact) => [...valuesIn(encoding, [fact])].some((name) => used.has(name)));
  return [...new Map([...assumptions, ...facts].map((fact) => [keyOf(fact), fact])).values()];
}
