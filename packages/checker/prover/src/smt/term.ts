/** `Bool`, `Int`, `String`, or the name of an uninterpreted sort. */
export type Sort = string;

/**
 * A term of many-sorted first-order logic. The constructors in this file keep formulas in negation normal form, and
 * apply cheap simplifications.
 */
export type Term = boolean | number | Variable | Literal | Operation | Application | Quantifier;

/** An uninterpreted function, relation or constant. Symbols are compared by identity. */
export interface SmtSymbol {
  readonly name: string;
  readonly id: number;
  readonly parameters: readonly Sort[];
  readonly sort: Sort;
}

interface Node {
  /** Equal for terms that are {@link same}. */
  readonly hash: number;
  /** The number of nodes, counting every occurrence of a shared subterm. */
  readonly size: number;
  /** The free variables, in order of first occurrence. */
  readonly free: readonly Variable[];
}

/** Variables are compared by identity. A variable that is free in the query acts as a constant. */
export interface Variable extends Node {
  readonly op: 'variable';
  readonly name: string;
  readonly id: number;
  readonly sort: Sort;
}

/** A string, or an element of a finite model. Different literals are different values. */
export interface Literal extends Node {
  readonly op: 'literal';
  readonly sort: Sort;
  readonly text: string;
}

export interface Operation extends Node {
  readonly op: 'and' | 'or' | 'not' | 'ite' | '=' | '<=' | '+' | '-' | '*' | 'div' | 'mod';
  readonly args: readonly Term[];
}

export interface Application extends Node {
  readonly op: 'apply';
  readonly symbol: SmtSymbol;
  readonly args: readonly Term[];
}

export interface Quantifier extends Node {
  readonly op: 'forall' | 'exists';
  readonly variables: readonly Variable[];
  readonly body: Term;
}

let lastId = 0;

export function newSymbol(name: string, parameters: readonly Sort[], sort: Sort): SmtSymbol {
  return { name, id: ++lastId, parameters, sort };
}

export function newVariable(name: string, sort: Sort): Variable {
  const free: Variable[] = [];
  const variable: Variable = { op: 'variable', name, id: ++lastId, sort, hash: lastId, size: 1, free };
  free.push(variable);
  return variable;
}

const mix = (hash: number, value: number): number => (Math.imul(hash, 1_000_003) + value) | 0;

function hashText(text: string): number {
  let hash = 7;
  for (let index = 0; index < text.length; index++) hash = mix(hash, text.charCodeAt(index));
  return hash;
}

export function literal(sort: Sort, text: string): Literal {
  return { op: 'literal', sort, text, hash: hashText(text), size: 1, free: [] };
}

export const freeIn = (term: Term): readonly Variable[] => (typeof term === 'object' ? term.free : []);

export const sizeOf = (term: Term): number => (typeof term === 'object' ? term.size : 1);

function nodeMetadata(seed: number, args: readonly Term[]): Node {
  let [hash, size] = [seed, 1];
  let free: readonly Variable[] = [];
  for (const arg of args) {
    hash = mix(hash, typeof arg === 'object' ? arg.hash : Number(arg));
    size += sizeOf(arg);
    const known = free;
    const added =
      known.length === 0 ? freeIn(arg) : freeIn(arg).filter((variable) => !known.includes(variable));
    if (added.length > 0) free = known.length === 0 ? added : [...known, ...added];
  }
  return { hash, size, free };
}

function operation(op: Operation['op'], args: readonly Term[]): Operation {
  return { op, args, ...nodeMetadata(hashText(op), args) };
}

export function apply(symbol: SmtSymbol, args: readonly Term[] = []): Application {
  return { op: 'apply', symbol, args, ...nodeMetadata(symbol.id, args) };
}

/** Builds a quantified formula without simplifying it, unlike `exists` and `forall`. */
export function quantifier(op: Quantifier['op'], variables: readonly Variable[], body: Term): Term {
  if (variables.length === 0) return body;
  const { hash, size, free } = nodeMetadata(hashText(op), [body]);
  return { op, variables, body, hash, size, free: free.filter((variable) => !variables.includes(variable)) };
}

type WithOp<Op> = Term extends infer T
  ? T extends { op: infer Ops }
    ? Op extends Ops
      ? T
      : never
    : never
  : never;

export function is<Op extends Exclude<Term, boolean | number>['op']>(
  op: Op,
  term: Term,
): term is WithOp<Op> & { op: Op } {
  return typeof term === 'object' && term.op === op;
}

export function isQuantifier(term: Term): term is Quantifier {
  return typeof term === 'object' && 'body' in term;
}

export function childrenOf(term: Term): readonly Term[] {
  if (typeof term !== 'object') return [];
  if ('args' in term) return term.args;
  return 'body' in term ? [term.body] : [];
}

/** Whether any subterm passes a test. */
export function hasSubterm(term: Term, test: (subterm: Term) => boolean): boolean {
  return test(term) || childrenOf(term).some((child) => hasSubterm(child, test));
}

/** Visits each distinct subterm object once. */
export function walk(terms: readonly Term[], visit: (subterm: Term) => void): void {
  const seen = new Set<Term>();
  const enter = (term: Term): void => {
    if (seen.has(term)) return;
    seen.add(term);
    visit(term);
    childrenOf(term).forEach(enter);
  };
  terms.forEach(enter);
}

/** Syntactic equality, including the identity of bound variables. */
export function same(a: Term, b: Term): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a.hash !== b.hash || a.op !== b.op) return false;
  if (a.op === 'variable') return false;
  if (a.op === 'literal') return a.sort === (b as Literal).sort && a.text === (b as Literal).text;
  if (a.op === 'apply' && a.symbol !== (b as Application).symbol) return false;
  if ('body' in a && !sameLists(a.variables, (b as Quantifier).variables)) return false;
  return sameLists(childrenOf(a), childrenOf(b));
}

export function sameLists(a: readonly Term[], b: readonly Term[]): boolean {
  return a.length === b.length && a.every((term, index) => same(term, b[index] as Term));
}

export const conjuncts = (term: Term): readonly Term[] => (is('and', term) ? term.args : [term]);

export const disjuncts = (term: Term): readonly Term[] => (is('or', term) ? term.args : [term]);

/** Conjunctions and disjunctions are deduplicated only up to this length, because it takes quadratic time. */
const maxDeduplicated = 12;

function junction(op: 'and' | 'or', terms: readonly Term[]): Term {
  const unit = op === 'and';
  const args: Term[] = [];
  for (const term of terms.flatMap(unit ? conjuncts : disjuncts)) {
    if (term === !unit) return !unit;
    if (term !== unit && (args.length > maxDeduplicated || !args.some((arg) => same(arg, term))))
      args.push(term);
  }
  return args.length > 1 ? operation(op, args) : (args[0] ?? unit);
}

export const allOf = (terms: readonly Term[]): Term => junction('and', terms);

export const anyOf = (terms: readonly Term[]): Term => junction('or', terms);

export const and = (...terms: Term[]): Term => allOf(terms);

export const or = (...terms: Term[]): Term => anyOf(terms);

export function not(term: Term): Term {
  if (typeof term === 'boolean') return !term;
  if (is('not', term)) return term.args[0] as Term;
  if (is('and', term)) return anyOf(term.args.map(not));
  if (is('or', term)) return allOf(term.args.map(not));
  if (!isQuantifier(term)) return operation('not', [term]);
  return quantifier(term.op === 'forall' ? 'exists' : 'forall', term.variables, not(term.body));
}

export const implies = (premise: Term, conclusion: Term): Term => or(not(premise), conclusion);

export const iff = (a: Term, b: Term): Term => same(a, b) || and(implies(a, b), implies(b, a));

/** If-then-else over formulas. Unlike `ite`, it keeps the result in negation normal form. */
export const booleanIte = (condition: Term, a: Term, b: Term): Term =>
  or(and(condition, a), and(not(condition), b));

export function ite(condition: Term, a: Term, b: Term): Term {
  if (condition === true || same(a, b)) return a;
  return condition === false ? b : operation('ite', [condition, a, b]);
}

const isValue = (term: Term): boolean => typeof term !== 'object' || term.op === 'literal';

export function equals(a: Term, b: Term): Term {
  return same(a, b) || (!(isValue(a) && isValue(b)) && operation('=', [a, b]));
}

/** Splits a term into a base and a constant offset. */
function splitOffset(term: Term): readonly [Term, number] {
  if (typeof term === 'number') return [0, term];
  const [base = 0, offset] = is('+', term) ? term.args : [];
  return typeof offset === 'number' ? [base, offset] : [term, 0];
}

/** Constants are folded only below this magnitude, where sums and differences of doubles are exact. */
const maxFolded = 2 ** 48;

export function add(a: Term, b: Term): Term {
  const [[x, i], [y, j]] = [splitOffset(a), splitOffset(b)];
  if (Math.abs(i + j) > maxFolded) return operation('-', [a, operation('-', [0, b])]);
  const base = x === 0 ? y : y === 0 ? x : operation('+', [x, y]);
  if (base === 0) return i + j;
  return i + j === 0 ? base : operation('+', [base, i + j]);
}

export function subtract(a: Term, b: Term): Term {
  return typeof b === 'number' ? add(a, 0 - b) : operation('-', [a, b]);
}

/** Integer multiplication, and floor division and remainder for a positive divisor. */
export function arithmetic(op: '*' | 'div' | 'mod', a: Term, b: Term): Term {
  if (typeof a !== 'number' || typeof b !== 'number') return operation(op, [a, b]);
  if (op === '*') return Math.abs(a * b) > maxFolded ? operation(op, [a, b]) : a * b + 0;
  if (b <= 0) return operation(op, [a, b]);
  const remainder = ((a % b) + b) % b;
  return op === 'mod' ? remainder : (a - remainder) / b;
}

/** Builds `a <= b`. Note that `c <= b - 1` becomes `~(b <= c)`, so that intervals need no arithmetic. */
export function atMost(a: Term, b: Term): Term {
  const [[x, i], [y, j]] = [splitOffset(a), splitOffset(b)];
  if (same(x, y)) return i <= j;
  if (x === 0) return operation('<=', [i - j, y]);
  if (y === 0) return operation('<=', [x, j - i]);
  return j - i === -1 ? not(operation('<=', [y, x])) : operation('<=', [x, add(y, j - i)]);
}

/** Rebuilds a term with new arguments, and simplifies it. */
export function rebuild(term: Operation | Application, args: readonly Term[]): Term {
  const [a = false, b = false, c = false] = args;
  switch (term.op) {
    case 'apply':
      return apply(term.symbol, args);
    case 'and':
    case 'or':
      return junction(term.op, args);
    case 'not':
      return not(a);
    case 'ite':
      return ite(a, b, c);
    case '=':
      return equals(a, b);
    case '<=':
      return atMost(a, b);
    case '+':
      return add(a, b);
    case '-':
      return subtract(a, b);
    default:
      return arithmetic(term.op, a, b);
  }
}

/** Capture-avoiding substitution. */
export function substitute(term: Term, values: ReadonlyMap<Variable, Term>): Term {
  if (
    typeof term !== 'object' ||
    term.op === 'literal' ||
    !term.free.some((variable) => values.has(variable))
  )
    return term;
  if (term.op === 'variable') return values.get(term) ?? term;
  if ('args' in term)
    return rebuild(
      term,
      term.args.map((arg) => substitute(arg, values)),
    );
  const renamed = term.variables.map(copyVariable);
  const body = substitute(term.body, new Map([...values, ...bindings(term.variables, renamed)]));
  return (term.op === 'forall' ? forall : exists)(renamed, body);
}

export const copyVariable = ({ name, sort }: Variable): Variable => newVariable(name, sort);

export function bindings(variables: readonly Variable[], values: readonly Term[]): Map<Variable, Term> {
  return new Map(variables.map((variable, index) => [variable, values[index] as Term]));
}

/** Builds `\E`, applying the one-point rule and miniscoping. Both rely on sorts being non-empty. */
export function exists(candidates: readonly Variable[], body: Term): Term {
  const variables = candidates.filter((variable) => freeIn(body).includes(variable));
  if (variables.length === 0) return body;
  if (is('or', body)) return anyOf(body.args.map((arg) => exists(variables, arg)));
  if (is('exists', body)) return exists([...variables, ...body.variables], body.body);
  const parts = conjuncts(body);
  for (const [a = 0, b = 0] of parts.filter((part) => is('=', part)).map(childrenOf)) {
    for (const [variable, value] of [
      [a, b],
      [b, a],
    ] as const) {
      if (!is('variable', variable) || !variables.includes(variable) || freeIn(value).includes(variable))
        continue;
      const remaining = variables.filter((other) => other !== variable);
      return exists(remaining, substitute(body, new Map([[variable, value]])));
    }
  }
  const depends = (part: Term): boolean => freeIn(part).some((variable) => variables.includes(variable));
  if (parts.every(depends)) return quantifier('exists', variables, body);
  return and(...parts.filter((part) => !depends(part)), exists(variables, allOf(parts.filter(depends))));
}

export function forall(variables: readonly Variable[], body: Term): Term {
  return variables.length === 0 ? body : not(exists(variables, not(body)));
}

const keys = new WeakMap<Node, string>();

/** A canonical key up to alpha-equivalence (renaming of bound variables). */
export function keyOf(root: Term): string {
  if (typeof root !== 'object') return String(root);
  const write = (term: Term, bound: readonly Variable[]): string => {
    if (typeof term !== 'object') return String(term);
    if (term.op === 'variable') return bound.includes(term) ? `#${bound.lastIndexOf(term)}` : `?${term.id}`;
    if (term.op === 'literal') return term.sort + JSON.stringify(term.text);
    if ('args' in term) {
      const head = term.op === 'apply' ? `@${term.symbol.id}` : term.op;
      return `(${head} ${term.args.map((arg) => write(arg, bound)).join(' ')})`;
    }
    const sorts = term.variables.map(({ sort }) => sort).join();
    return `(${term.op} ${sorts} ${write(term.body, [...bound, ...term.variables])})`;
  };
  const key = keys.get(root) ?? write(root, []);
  keys.set(root, key);
  return key;
}

/** The Cartesian product of lists. */
export function cartesianProduct<T>(lists: readonly (readonly T[])[]): T[][] {
  return lists.reduce<T[][]>(
    (prefixes, list) => prefixes.flatMap((tuple) => list.map((item) => [...tuple, item])),
    [[]],
  );
}
