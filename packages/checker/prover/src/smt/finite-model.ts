import { Script, scriptOf } from './script.js';
import type { Solver } from './solver.js';
import {
  allOf,
  and,
  anyOf,
  apply,
  atMost,
  bindings,
  cartesianProduct,
  equals,
  freeIn,
  implies,
  keyOf,
  newVariable,
  not,
  quantifier,
  rebuild,
  type SmtSymbol,
  type Sort,
  type Term,
  type Variable,
  walk,
} from './term.js';

/** The elements of each sort. For `Int`, a finite subset in ascending order. */
export type Domains = (sort: Sort) => readonly Term[];

/** An interpretation over finite domains. */
export interface Model {
  readonly domains: Domains;
  /** The value of each cell (a free variable, or a symbol applied to domain elements), indexed by {@link keyOf}. */
  readonly cells: Map<string, { readonly term: Term; value: Term }>;
}

type Environment = ReadonlyMap<Variable, Term>;

/** Limits on the cost of grounding and on the size of a query. */
const maxGroundNodes = 400_000;
const maxCells = 5000;

/** The formula is too large to expand over the finite domains. */
export class TooLargeError extends Error {}

const junction = <T>(isAnd: boolean, items: readonly T[], expand: (item: T) => Term): Term => {
  const terms: Term[] = [];
  for (const item of items) if (terms[terms.push(expand(item)) - 1] === !isAnd) return !isAnd;
  return isAnd ? allOf(terms) : anyOf(terms);
};

/**
 * Expands quantifiers over finite domains, and simplifies. This is not sound for proofs.
 *
 * @param domains returns undefined for a sort whose quantifiers are kept
 * @param lookUp gives the value of an application or a free variable, if it is known
 */
function ground(
  root: Term,
  domains: (sort: Sort) => readonly Term[] | undefined,
  rootEnvironment: Environment = new Map(),
  lookUp: (term: Term, sort: Sort) => Term = (term) => term,
): Term {
  let budget = maxGroundNodes;
  const visit = (term: Term, environment: Environment): Term => {
    if (typeof term !== 'object' || term.op === 'literal') return term;
    if (--budget < 0) throw new TooLargeError();
    if (term.op === 'variable') return environment.get(term) ?? lookUp(term, term.sort);
    if ('body' in term) {
      const unexpanded = term.variables.filter(({ sort }) => domains(sort) === undefined);
      const expanded = term.variables.filter((variable) => !unexpanded.includes(variable));
      const lists = expanded.map(({ sort }) => domains(sort) ?? []);
      if (lists.reduce((count, { length }) => count * length, 1) > budget) throw new TooLargeError();
      const body = junction(term.op === 'forall', cartesianProduct(lists), (values) =>
        visit(term.body, new Map([...environment, ...bindings(expanded, values)])),
      );
      return quantifier(term.op, unexpanded, body);
    }
    if (term.op === 'and' || term.op === 'or')
      return junction(term.op === 'and', term.args, (arg) => visit(arg, environment));
    const result = rebuild(
      term,
      term.args.map((arg) => visit(arg, environment)),
    );
    return term.op === 'apply' ? lookUp(result, term.symbol.sort) : result;
  };
  return visit(root, rootEnvironment);
}

/** Evaluates a term in a model. A missing cell defaults to FALSE, 0 or the first element of its sort. */
export function interpret(term: Term, { domains, cells }: Model, environment?: Environment): Term {
  const valueOf = (cell: Term, sort: Sort): Term =>
    cells.get(keyOf(cell))?.value ?? (sort === 'Int' ? 0 : (domains(sort)[0] as Term));
  return ground(term, domains, environment, valueOf);
}

function symbolsIn(terms: readonly Term[]): readonly SmtSymbol[] {
  const symbols = new Set<SmtSymbol>();
  walk(terms, (term) => typeof term === 'object' && term.op === 'apply' && symbols.add(term.symbol));
  return [...symbols];
}

function cellsOf(terms: readonly Term[], domains: Domains): readonly (readonly [Term, Sort])[] {
  const symbols = symbolsIn(terms);
  const count = ({ parameters }: SmtSymbol): number =>
    parameters.reduce((n, sort) => n * domains(sort).length, 1);
  if (symbols.reduce((sum, symbol) => sum + count(symbol), 0) > maxCells) throw new TooLargeError();
  return [
    ...[...new Set(terms.flatMap(freeIn))].map((variable) => [variable, variable.sort] as const),
    ...symbols.flatMap((symbol) =>
      cartesianProduct(symbol.parameters.map(domains)).map(
        (args) => [apply(symbol, args), symbol.sort] as const,
      ),
    ),
  ];
}

/** The script's text, with each uninterpreted sort in `terms` declared as a datatype that enumerates its domain. */
function finiteText(script: Script, terms: readonly Term[], domains: Domains): string {
  const sorts = new Set<Sort>();
  walk(terms, (term) => {
    if (typeof term !== 'object') return;
    if ('sort' in term) sorts.add(term.sort);
    else if ('body' in term) for (const { sort } of term.variables) sorts.add(sort);
    else if (term.op === 'apply')
      for (const sort of [...term.symbol.parameters, term.symbol.sort]) sorts.add(sort);
  });
  for (const element of [...sorts].flatMap(domains)) script.print(element);
  return script.text(true);
}

/** Searches for a model of the terms, in which quantifiers range over the given domains. */
export async function findModel(
  terms: readonly Term[],
  domains: Domains,
  solver: Solver,
): Promise<Model | undefined> {
  try {
    const cells = cellsOf(terms, domains);
    const grounded = solver.deadline.run(() => terms.map((term) => ground(term, domains)));
    if (grounded.includes(false)) return undefined;
    const integers = domains('Int');
    const bounds = cells
      .filter(([, sort]) => sort === 'Int')
      .map(([term]) => and(atMost(integers[0] as Term, term), atMost(term, integers.at(-1) as Term)));
    const script = scriptOf([...grounded, ...bounds]);
    const values = cells.map(([term]) => script.print(term));
    const result = await solver.check({
      text: finiteText(script, terms, domains),
      rlimitMillions: 8,
      values,
    });
    if (result.status !== 'sat' || result.values.length !== cells.length) return undefined;
    const read = (text: string): Term => script.literalNamed(text) ?? (JSON.parse(text) as boolean | number);
    const entries = cells.map(
      ([term], index) => [keyOf(term), { term, value: read(result.values[index] ?? '') }] as const,
    );
    return { domains, cells: new Map(entries) };
  } catch (error) {
    if (error instanceof TooLargeError) return undefined;
    throw error;
  }
}

/** Greedily removes tuples from the model's relations, as long as the model still satisfies the terms. */
export function shrinkModel(model: Model, terms: readonly Term[]): void {
  const termSymbols = terms.map((term) => ({ term, symbols: new Set(symbolsIn([term])) }));
  for (const cell of [...model.cells.values(), ...model.cells.values()]) {
    const { term: cellTerm } = cell;
    if (cell.value !== true || typeof cellTerm !== 'object' || cellTerm.op !== 'apply') continue;
    cell.value = false;
    cell.value = termSymbols.some(
      ({ term, symbols }) => symbols.has(cellTerm.symbol) && interpret(term, model) !== true,
    );
  }
}

/** Whether the model still satisfies the terms when quantifiers range over all integers, with its relations unchanged. */
export async function holdsForAllIntegers(
  model: Model,
  terms: readonly Term[],
  solver: Solver,
): Promise<boolean> {
  const { domains, cells } = model;
  const finiteDomain = (sort: Sort): readonly Term[] | undefined =>
    sort === 'Int' ? undefined : domains(sort);
  const falseOutsideDomain = symbolsIn(terms)
    .filter(({ sort, parameters }) => sort === 'Bool' && parameters.includes('Int'))
    .map((symbol) => {
      const variables = symbol.parameters.map((sort) => newVariable('x', sort));
      const inRange = variables
        .filter(({ sort }) => sort === 'Int')
        .map((variable) => anyOf(domains('Int').map((value) => equals(variable, value))));
      return quantifier('forall', variables, implies(not(allOf(inRange)), not(apply(symbol, variables))));
    });
  try {
    const values = [...cells.values()].map(({ term, value }) => equals(term, value));
    const script = new Script();
    solver.deadline.run(() => {
      for (const term of [...values, ...falseOutsideDomain, ...terms])
        script.assert(ground(term, finiteDomain));
    });
    const text = finiteText(script, [...terms, ...values], domains);
    return (await solver.check({ text, rlimitMillions: 8 })).status === 'sat';
  } catch (error) {
    if (error instanceof TooLargeError) return false;
    throw error;
  }
}
