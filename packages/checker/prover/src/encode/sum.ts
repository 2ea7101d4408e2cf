// A sum over a set is an uninterpreted function. Its axioms are true of every sum with finitely many non-zero terms.
import {
  add,
  allOf,
  and,
  atMost,
  bindings,
  cartesianProduct,
  copyVariable,
  equals,
  exists,
  forall,
  freeIn,
  implies,
  is,
  ite,
  keyOf,
  not,
  or,
  quantifier,
  substitute,
  subtract,
  type Term,
  type Variable,
  walk,
} from '../smt/term.js';
import { requireFinite } from './cardinality.js';
import { isFlat } from './choose.js';
import { memberByGenerators } from './core.js';
import type { Encoding } from './encoding.js';
import { checkElements } from './sets.js';
import { joinShapes } from './shape.js';
import { genericValue } from './symbolic.js';
import { type SetValue, scalar, type Value } from './value.js';

/** For all `parameters` for which `isFinite` holds, `total` is the sum of `weight` over all values of `element`. */
interface Sum {
  readonly name: string;
  readonly parameters: readonly Variable[];
  readonly element: readonly Variable[];
  /** The summand, or 0 outside the set. */
  readonly weight: Term;
  readonly total: Term;
  readonly isFinite: Term;
  readonly setKey: string;
  readonly summandKey: string;
}

const sums = new WeakMap<Encoding, Map<string, Sum>>();

/** The sum of `summand` over a set, which must be finite. */
export function sumOver(encoding: Encoding, set: SetValue, summand: (element: Value) => Term): Term {
  requireFinite(encoding, checkElements(set));
  const [shape, second] = joinShapes(encoding, set.shapes());
  if (shape === undefined) return 0;
  // Two boxes may stand for the same set or function, which would then be counted twice.
  if (second !== undefined || !isFlat(shape))
    encoding.unsupported('a sum over a set of sets, of functions or of values of several types');
  const { variables: element, value } = genericValue(encoding, shape);
  const [contains, isFinite] = encoding.unchecked(
    () => [memberByGenerators(encoding, value, set), set.isFinite()] as const,
  );
  const term = encoding.withGuard(element, contains, () => summand(value));
  const weight = ite(contains, term, 0);
  const outerVariables = (...terms: Term[]): readonly Variable[] =>
    [...new Set(terms.flatMap(freeIn))].filter((variable) => !element.includes(variable));
  const keyIn = (outer: readonly Variable[], part: Term): string =>
    keyOf(quantifier('forall', [...outer, ...element], part));
  const parameters = outerVariables(weight, isFinite);
  const key = `${element.length} ${keyIn(parameters, weight)} ${keyIn(parameters, isFinite)}`;
  const { name, isNew } = encoding.allocateSymbolPrefix('sum', key);
  const total = encoding.apply(
    name,
    parameters.map((variable) => scalar(variable.sort, variable)),
    'Int',
  );
  const summandKey = keyIn(outerVariables(term), term);
  const setKey = keyIn(outerVariables(contains), contains);
  if (isNew) declare(encoding, { name, parameters, element, weight, total, isFinite, setKey, summandKey });
  return total;
}

function declare(encoding: Encoding, sum: Sum): void {
  const { name, parameters, element, weight, total } = sum;
  const all = (sums.get(encoding) ?? new Map<string, Sum>()).set(name, sum);
  sums.set(encoding, all);
  encoding.sumAxiomsFor = (terms) => axiomsAbout(occurrences(all, terms));
  encoding.addAxiom({
    prefixes: [name],
    term: true,
    inFiniteModel: (domains) => {
      const terms = cartesianProduct(element.map(({ sort }) => domains(sort))).map((values) =>
        substitute(weight, bindings(element, values)),
      );
      return forall(parameters, equals(total, terms.reduce(add, 0)));
    },
  });
}

/**
 * The sums in a query, with their actual arguments. Only variables that the query binds remain parameters, because the
 * solver instantiates quantified axioms with their own witnesses without end. Comparable sums share their `element`.
 */
function occurrences(all: ReadonlyMap<string, Sum>, terms: readonly Term[]): readonly Sum[] {
  const constants = new Set(terms.flatMap(freeIn));
  const elements = new Map<string, readonly Variable[]>();
  const found = new Map<string, Sum>();
  walk(terms, (term) => {
    if (!is('apply', term)) return;
    const sum = all.get(term.symbol.name);
    if (sum === undefined) return;
    const sorts = JSON.stringify(sum.element.map(({ sort }) => sort));
    const element = elements.get(sorts) ?? sum.element.map(copyVariable);
    elements.set(sorts, element);
    const bound = term.free.filter((variable) => !constants.has(variable));
    const parameters = bound.map(copyVariable);
    const args = term.args.map((arg) => substitute(arg, bindings(bound, parameters)));
    const values = bindings([...sum.parameters, ...sum.element], [...args, ...element]);
    const [weight, total, isFinite] = [sum.weight, sum.total, sum.isFinite].map((part) =>
      substitute(part, values),
    ) as [Term, Term, Term];
    found.set(keyOf(quantifier('forall', bound, term)), {
      ...sum,
      parameters,
      element,
      weight,
      total,
      isFinite,
    });
  });
  return [...found.values()];
}

function axiomsAbout(found: readonly Sum[]): readonly Term[] {
  const axiom = (about: readonly Sum[], fact: Term): Term =>
    forall(
      about.flatMap(({ parameters }) => parameters),
      implies(allOf(about.map(({ isFinite }) => isFinite)), fact),
    );
  return found.flatMap((sum, position) => {
    const { element, weight, total } = sum;
    const boundsItsTerms = or(
      exists(element, not(atMost(0, weight))),
      forall(element, atMost(weight, total)),
    );
    const others = found.slice(0, position).filter((other) => other.element === element);
    // Each axiom slows the solver down, so sums are related only if they have the same summand or the same set.
    const alike = others.filter(({ summandKey }) => summandKey === sum.summandKey);
    return [
      axiom([sum], and(boundsItsTerms, comparison(sum, { weight: 0, total: 0 }))),
      ...others
        .filter((other) => alike.includes(other) || other.setKey === sum.setKey)
        .map((other) => axiom([sum, other], comparison(sum, other))),
      ...alike.flatMap((a, index) =>
        alike
          .slice(0, index)
          .map((b) =>
            axiom([sum, a, b], and(partition(sum, a, b), partition(a, b, sum), partition(b, sum, a))),
          ),
      ),
    ];
  });
}

/** A greater sum has a greater term, and sums that differ in only one term differ by as much as that term does. */
function comparison(a: Sum, b: Pick<Sum, 'weight' | 'total'>): Term {
  const { element } = a;
  const second = element.map(copyVariable);
  const differs = not(equals(a.weight, b.weight));
  const areDistinct = not(allOf(element.map((variable, index) => equals(variable, second[index] as Term))));
  const differsElsewhere = exists(second, and(areDistinct, substitute(differs, bindings(element, second))));
  const explains = equals(subtract(a.total, b.total), subtract(a.weight, b.weight));
  return and(
    or(atMost(a.total, b.total), exists(element, not(atMost(a.weight, b.weight)))),
    or(atMost(b.total, a.total), exists(element, not(atMost(b.weight, a.weight)))),
    or(forall(element, not(differs)), exists(element, and(differs, or(explains, differsElsewhere)))),
  );
}

/** If each term of `whole` is the sum of those of `a` and `b`, so is its total. */
function partition(whole: Sum, a: Sum, b: Sum): Term {
  return or(
    equals(whole.total, add(a.total, b.total)),
    exists(whole.element, not(equals(whole.weight, add(a.weight, b.weight)))),
  );
}
