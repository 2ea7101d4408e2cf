import {
  anyOf,
  apply,
  bindings,
  copyVariable,
  freeIn,
  is,
  isQuantifier,
  newSymbol,
  not,
  quantifier,
  type Sort,
  substitute,
  type Term,
  type Variable,
} from './term.js';

type Clause = readonly Term[];

/** A disjunct is replaced by a fresh predicate (Tseitin encoding) if distributing it would give more clauses than this. */
const maxDistributed = 6;

/** Converts closed formulas to equisatisfiable, Skolemized clauses, whose quantifiers Z3 instantiates more readily. */
export function toClauses(terms: readonly Term[]): readonly Term[] {
  const definitions: Clause[] = [];
  const convert = (term: Term): readonly Clause[] => {
    if (term === true) return [];
    if (isQuantifier(term)) {
      const values = term.variables.map((variable) =>
        term.op === 'forall' ? copyVariable(variable) : newFunction(variable.name, term.free, variable.sort),
      );
      return convert(substitute(term.body, bindings(term.variables, values)));
    }
    if (is('and', term)) return term.args.flatMap(convert);
    if (!is('or', term)) return [[term]];
    return term.args.reduce<readonly Clause[]>(
      (product, disjunct) => {
        let clauses = convert(disjunct);
        if (clauses.length > 1 && product.length > 1 && clauses.length * product.length > maxDistributed) {
          const name = newFunction('definition', freeIn(disjunct), 'Bool');
          definitions.push(...clauses.map((clause) => [not(name), ...clause]));
          clauses = [[name]];
        }
        return product.flatMap((left) => clauses.map((right) => [...left, ...right]));
      },
      [[]],
    );
  };
  return [...terms.flatMap(convert), ...definitions]
    .map(anyOf)
    .filter((clause) => clause !== true)
    .map((clause) => quantifier('forall', freeIn(clause), clause));
}

function newFunction(name: string, variables: readonly Variable[], sort: Sort): Term {
  const sorts = variables.map((variable) => variable.sort);
  return apply(newSymbol(name, sorts, sort), variables);
}
