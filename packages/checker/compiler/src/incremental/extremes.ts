// `CHOOSE x \in S : \A y \in S : y <= x` needs no view, because a set of integers is sorted.

import { type Formula, type FormulaBound, splitBounds } from '../ir/formula.js';
import type { Lowering } from '../lower/environment.js';
import { comparisonOf, operandsOf } from './join-plan.js';

/** Recognizes a test that only the largest or the smallest element of a set of integers passes. */
export function selectedExtreme(
  outer: FormulaBound,
  test: Formula,
  lowering: Lowering,
): { readonly set: Formula; readonly isLargest: boolean } | undefined {
  if (test.op !== 'forall') return undefined;
  const [bound, second] = splitBounds(test.bounds) as [FormulaBound, FormulaBound?];
  const isInvariant = (formula: Formula): boolean =>
    !outer.locals.some((local) => lowering.facts.free(formula).has(local));
  if (second !== undefined || !isInvariant(bound.set)) return undefined;
  const relations = operandsOf('and', [test.body, false]).map((literal) => {
    const comparison = comparisonOf({ bound, needsOneWitness: true, isInvariant, lowering }, literal);
    return comparison && isElement(comparison.inner, bound) && isElement(comparison.outer, outer)
      ? comparison.relation
      : '?';
  });
  const isLargest = ['>', '#,>', '#,>='].includes(relations.join());
  const isSmallest = ['<', '#,<', '#,<='].includes(relations.join());
  return isLargest || isSmallest ? { set: bound.set, isLargest } : undefined;
}

function isElement(term: Formula, { locals, tuple }: FormulaBound): boolean {
  return !tuple && term.op === 'local' && term.local === locals[0];
}
