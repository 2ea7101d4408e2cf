import { mixedEquality } from '../encode/core.js';
import { symbolPrefixOf } from '../encode/encoding.js';
import { sharedBoxSort } from '../encode/symbolic.js';
import { isAtomSort } from '../encode/value.js';
import { type Domains, findModel, type Model } from '../smt/finite-model.js';
import type { Solver } from '../smt/solver.js';
import {
  apply,
  forall,
  is,
  literal,
  newVariable,
  not,
  type SmtSymbol,
  type Sort,
  type Term,
  walk,
} from '../smt/term.js';
import type { Background } from './constants.js';

/** The bounds of a finite model. */
export interface ModelSize {
  /** The number of elements of each constant set. */
  readonly elements: number;
  /** The largest integer, unless the formulas mention larger ones. */
  readonly maxInteger: number;
}

export const smallSizes: readonly ModelSize[] = [
  { elements: 1, maxInteger: 1 },
  { elements: 2, maxInteger: 1 },
  { elements: 2, maxInteger: 2 },
];

export const largerSizes: readonly ModelSize[] = [
  { elements: 3, maxInteger: 3 },
  { elements: 2, maxInteger: 6 },
  { elements: 4, maxInteger: 4 },
];

/** Integer literals up to this value extend the range of integers. Larger ones are only sampled, with their neighbours. */
const maxContiguous = 8;

function domainsFor(
  { constants }: Background,
  terms: readonly Term[],
  { elements, maxInteger }: ModelSize,
): Domains {
  const strings = new Map<string, Term>();
  const integers = new Set<number>();
  const upTo = (max: number): void => {
    for (let value = -1; value <= max; value++) integers.add(value);
  };
  upTo(maxInteger);
  walk(terms, (term) => {
    if (is('literal', term)) strings.set(term.text, term);
    if (typeof term !== 'number' || (term >= -1 && term <= 1)) return;
    if (term <= maxContiguous) upTo(term);
    for (const value of [term - 1, term, term + 1]) integers.add(value);
  });
  strings.set('other', literal('String', 'other'));
  const domainsBySort = new Map<Sort, readonly Term[]>([
    ['Bool', [false, true]],
    ['Int', [...integers].sort((a, b) => a - b)],
    ['String', [...strings.values()]],
  ]);
  const prefixes = new Set<string>();
  return (sort) => {
    const cached = domainsBySort.get(sort);
    if (cached !== undefined) return cached;
    // Each scalar constant, such as None, needs an additional domain element.
    const constantCount = constants.filter((value) => value.kind === 'scalar' && value.sort === sort).length;
    // A box sort represents compound values, such as sets. `atom:is:C` is the sort of a constant C that is not a set.
    const count = sort.startsWith(sharedBoxSort)
      ? 2 ** elements
      : sort.startsWith('atom:is:')
        ? Math.max(1, constantCount)
        : elements + constantCount;
    const name = isAtomSort(sort) ? (sort.split(':').at(-1) as string).toLowerCase() : sort;
    let prefix = name.slice(0, isAtomSort(sort) ? 1 : undefined);
    while (prefixes.has(prefix) || /\d$/.test(prefix)) prefix += name[prefix.length] ?? '_';
    prefixes.add(prefix);
    domainsBySort.set(
      sort,
      Array.from({ length: count }, (_, index) => literal(sort, `${prefix}${index + 1}`)),
    );
    return domainsBySort.get(sort) as readonly Term[];
  };
}

/**
 * Adds the axioms that the terms need, and those of a finite model: every set is finite, and an atom (an uninterpreted
 * value) behaves like a model value, so it never equals a value of another type.
 */
function withFiniteAxioms(
  { evaluator }: Background,
  terms: readonly Term[],
  domains: Domains,
): readonly Term[] {
  const all = [...evaluator.encoding.axiomsFor(terms, domains), ...terms];
  const symbols = new Set<SmtSymbol>();
  walk(all, (term) => is('apply', term) && symbols.add(term.symbol));
  const finiteModelAxioms = [...symbols].flatMap((symbol) => {
    const isFiniteness = symbol.name.endsWith('#finite') || symbolPrefixOf(symbol) === 'finite$';
    if (!isFiniteness && symbolPrefixOf(symbol) !== mixedEquality) return [];
    const variables = symbol.parameters.map((sort) => newVariable('x', sort));
    return [forall(variables, isFiniteness ? apply(symbol, variables) : not(apply(symbol, variables)))];
  });
  return [...all, ...finiteModelAxioms];
}

/** Searches for a model of one size. */
export async function findSmallModel(
  background: Background,
  terms: readonly Term[],
  size: ModelSize,
  solver: Solver,
): Promise<{ readonly model: Model; readonly terms: readonly Term[] } | undefined> {
  const domains = domainsFor(background, [...terms, ...background.evaluator.encoding.axiomsFor(terms)], size);
  const all = withFiniteAxioms(background, terms, domains);
  const model = await findModel(all, domains, solver);
  return model && { model, terms: all };
}
