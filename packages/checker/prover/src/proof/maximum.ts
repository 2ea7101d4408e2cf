// A non-empty set of integers that is bounded above has a maximum. This needs induction, so the solver cannot derive it.
import {
  and,
  anyOf,
  atMost,
  bindings,
  conjuncts,
  copyVariable,
  disjuncts,
  exists,
  forall,
  freeIn,
  implies,
  is,
  isQuantifier,
  keyOf,
  newVariable,
  not,
  or,
  type Quantifier,
  substitute,
  type Term,
  type Variable,
} from '../smt/term.js';

const mentions = (term: Term, variables: readonly Variable[]): boolean =>
  freeIn(term).some((variable) => variables.includes(variable));

/** Whether a guard can describe a bounded set. An interval needs no principle, and a complement has no bound. */
const isMembership = (guard: Term): boolean =>
  is('apply', guard) ||
  isQuantifier(guard) ||
  ((is('and', guard) || is('or', guard)) && guard.args.some(isMembership));

/**
 * The principle for each set that a witness of this `\E` must bound, as in `\E n : \A x \in S : x <= n`, and likewise for
 * minima. Each result is valid, whichever set it is about, so the matching affects only which proofs are found.
 */
export function extremumPrinciples({ variables: witnesses, body }: Quantifier): readonly Term[] {
  const principles = conjuncts(body).flatMap((part) => {
    if (!is('forall', part)) return [];
    const { variables } = part;
    const guard = not(anyOf(disjuncts(part.body).filter((item) => !mentions(item, witnesses))));
    const comparisons = disjuncts(part.body)
      .filter((item) => mentions(item, witnesses))
      .flatMap(conjuncts);
    const isMeasure = (term: Term): boolean => mentions(term, variables) && !mentions(term, witnesses);
    const isBound = (term: Term): boolean => mentions(term, witnesses) && !mentions(term, variables);
    return comparisons.flatMap((comparison) => {
      const atom = is('not', comparison) ? not(comparison) : comparison;
      if (!isMembership(guard) || !is('<=', atom)) return [];
      const [low = 0, high = 0] = atom === comparison ? atom.args : atom.args.toReversed();
      if (isMeasure(low) && isBound(high)) return [principle(variables, guard, low, atMost)];
      return isMeasure(high) && isBound(low)
        ? [principle(variables, guard, high, (a, b) => atMost(b, a))]
        : [];
    });
  });
  return [...new Map(principles.map((term) => [keyOf(term), term])).values()];
}

/** `{measure : variables, guard}` is empty, is unbounded, or has a last element in the order `precedes`. */
function principle(
  variables: readonly Variable[],
  guard: Term,
  measure: Term,
  precedes: (a: Term, b: Term) => Term,
): Term {
  const isBoundedBy = (bound: Term): Term => forall(variables, implies(guard, precedes(measure, bound)));
  const [bound, last] = [newVariable('bound', 'Int'), variables.map(copyVariable)];
  const atLast = (term: Term): Term => substitute(term, bindings(variables, last));
  return or(
    forall(variables, not(guard)),
    forall([bound], not(isBoundedBy(bound))),
    exists(last, and(atLast(guard), isBoundedBy(atLast(measure)))),
  );
}
