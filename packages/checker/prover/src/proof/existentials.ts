import { linearEquation } from '../smt/linear.js';
import {
  allOf,
  anyOf,
  childrenOf,
  conjuncts,
  disjuncts,
  exists,
  forall,
  freeIn,
  implies,
  is,
  type Quantifier,
  quantifier,
  rebuild,
  type Term,
} from '../smt/term.js';
import { eliminateFunction } from './choice.js';
import { extremumPrinciples } from './maximum.js';

/**
 * Helps the solver with the witnesses that it cannot find: functions, solutions of equations, and extrema. The result
 * implies the goal, because a goal is in negation normal form, and each `\E` is replaced by a formula that implies it.
 */
export function constructWitnesses(goal: Term): Term {
  const withoutFunctions = mapExistentials(goal, (term) => {
    for (const box of term.variables) {
      const body = eliminateFunction(box, term.body);
      if (body !== undefined)
        return exists(
          term.variables.filter((other) => other !== box),
          body,
        );
    }
    return term;
  });
  return mapExistentials(mapExistentials(withoutFunctions, solveEquations), (term) =>
    implies(allOf(extremumPrinciples(term)), term),
  );
}

/** Rewrites the `\E`s of a formula from the inside out. Those in the condition of an `ite` have no polarity, and are left. */
function mapExistentials(term: Term, rewrite: (existential: Quantifier) => Term): Term {
  if (is('and', term) || is('or', term))
    return rebuild(
      term,
      term.args.map((arg) => mapExistentials(arg, rewrite)),
    );
  if (is('forall', term)) return forall(term.variables, mapExistentials(term.body, rewrite));
  if (!is('exists', term)) return term;
  return rewrite(quantifier('exists', term.variables, mapExistentials(term.body, rewrite)) as Quantifier);
}

/** Removes each variable that an equation such as `m = n + k` determines, in each case of a disjunction that has one. */
function solveEquations(term: Term): Term {
  if (!is('exists', term)) return mapExistentials(term, solveEquations);
  const parts = conjuncts(term.body);
  const solve = (part: Term): Term | undefined => {
    const [a = 0, b = 0] = is('=', part) ? part.args : [];
    for (const variable of freeIn(part).filter((item) => is('=', part) && term.variables.includes(item))) {
      const equation = linearEquation(a, b, variable);
      const [left, right = 0] = childrenOf(equation);
      if (left === variable && !freeIn(right).includes(variable)) return equation;
    }
    return undefined;
  };
  const index = parts.findIndex((part) => solve(part) !== undefined);
  if (index >= 0)
    return solveEquations(
      exists(term.variables, allOf(parts.with(index, solve(parts[index] as Term) as Term))),
    );
  const split = parts.findIndex((part) => disjuncts(part).some((item) => solve(item) !== undefined));
  if (split < 0 || disjuncts(parts[split] as Term).length > 2) return term;
  return anyOf(
    disjuncts(parts[split] as Term).map((item) =>
      solveEquations(exists(term.variables, allOf(parts.with(split, item)))),
    ),
  );
}
