import type { Span } from '@synod/compiler';
import type { Domains } from '../smt/finite-model.js';
import {
  allOf,
  apply,
  conjuncts,
  forall,
  freeIn,
  hasSubterm,
  implies,
  is,
  isQuantifier,
  newSymbol,
  type SmtSymbol,
  type Sort,
  same,
  sizeOf,
  type Term,
  type Variable,
  walk,
} from '../smt/term.js';
import { opaqueSort } from './value.js';

export const unsupportedRemedy = 'Rewrite it, or model-check the theorem with "synod explore".';

/** A construct that the encoding does not support. */
export class UnsupportedError extends Error {
  readonly span: Span | undefined;
  /** What to try. Empty if the message says so. */
  readonly remedy: string;

  constructor(message: string, span: Span | undefined, remedy: string = unsupportedRemedy) {
    super(message);
    this.span = span;
    this.remedy = remedy;
  }
}

/** What has been inferred about a module's constants from how they are used. Shared by all proofs in the module. */
export interface ConstantUses {
  readonly sets: Set<string>;
  /** Constants that are assumed to be integers, or sets of integers, although no ASSUME says so. */
  readonly integers: Set<string>;
  /** Constants that are assumed to be finite, because their cardinality is used. */
  readonly finite: Set<string>;
}

class RestartEncoding extends Error {}

/** Runs `encode`, and runs it again whenever a newly inferred fact about the constants invalidates its terms. */
export function withEncoding<Result>(uses: ConstantUses, encode: (encoding: Encoding) => Result): Result {
  const merged = new Map<Sort, Sort>();
  for (;;) {
    try {
      return encode(new Encoding(uses, merged));
    } catch (error) {
      if (!(error instanceof RestartEncoding)) throw error;
    }
  }
}

/** A well-definedness condition of a partial operation. The SMT encoding is sound only if the condition holds. */
export interface Condition {
  readonly term: Term;
  /** Implies `term`. It omits most of the context, so it is much smaller, and usually still provable. */
  readonly stronger: Term;
  /** The condition without any context. Implies `term`. */
  readonly bare: Term;
  readonly description: string;
  readonly span: Span | undefined;
}

/** A fact about auxiliary symbols. It is added to every query that mentions all of these symbol `prefixes`. */
interface Axiom {
  readonly prefixes: readonly string[];
  readonly term: Term;
  /** Replaces `term` during finite model finding. */
  readonly inFiniteModel?: (domains: Domains) => Term;
}

/**
 * The prefix of a symbol: the name of the value that the symbol helps to represent. A symbol's name is its prefix followed
 * by a path, so the prefix of `msgs{0}.votes[]` is `msgs`.
 */
export const symbolPrefixOf = ({ name }: SmtSymbol): string => name.split(/[.|[{#]/, 1)[0] as string;

/** The symbols, axioms and well-definedness conditions that symbolic evaluation produces. */
export class Encoding {
  readonly uses: ConstantUses;
  /** The formula that is being evaluated. */
  span: Span | undefined;
  /** Whether the specification applies `IsFiniteSet` to a set that is not a constant. */
  tracksFiniteness = false;
  /** Returns the instances of the axioms of sums for the terms of a query. */
  sumAxiomsFor: (terms: readonly Term[]) => readonly Term[] = () => [];
  /** Union-find over sorts: atoms that are compared with each other must have one sort. */
  readonly #merged: Map<Sort, Sort>;
  readonly #symbols = new Map<string, SmtSymbol>();
  readonly #prefixes = new Map<string, string>();
  readonly #axioms: Axiom[] = [];
  readonly #context: { readonly variables: readonly Variable[]; readonly guard: Term }[] = [];
  #conditions: Condition[] | undefined;

  constructor(uses: ConstantUses, merged: Map<Sort, Sort>) {
    this.uses = uses;
    this.#merged = merged;
  }

  unsupported(construct: string): never {
    throw new UnsupportedError(`${construct} is not supported by the prover`, this.span);
  }

  /** Records how a constant is used, and restarts the encoding. */
  recordUse(use: keyof ConstantUses, constant: string): never {
    if (this.uses[use].has(constant)) this.unsupported(`this use of the constant ${constant}`);
    this.uses[use].add(constant);
    this.#merged.clear();
    throw new RestartEncoding();
  }

  sortOf(sort: Sort): Sort {
    const merged = this.#merged.get(sort);
    return merged === undefined ? sort : this.sortOf(merged);
  }

  /** Unifies two atom sorts, and restarts the encoding. */
  merge(a: Sort, b: Sort): never {
    const keepsSecond = b === opaqueSort || (a.startsWith('atom:is:') && !b.startsWith('atom:is:'));
    this.#merged.set(keepsSecond ? a : b, keepsSecond ? b : a);
    throw new RestartEncoding();
  }

  /** Applies the symbol with this name and signature, which is declared on first use. */
  apply(name: string, args: readonly { readonly sort: Sort; readonly term: Term }[], sort: Sort): Term {
    const parameters = args.map((arg) => arg.sort);
    const key = JSON.stringify([name, parameters, sort]);
    const symbol = this.#symbols.get(key) ?? newSymbol(name, parameters, sort);
    this.#symbols.set(key, symbol);
    return apply(
      symbol,
      args.map(({ term }) => term),
    );
  }

  /** Allocates the prefix (see `symbolPrefixOf`) that names a group of auxiliary SMT symbols. The same key gives the same name. Without a key, the name is fresh. */
  allocateSymbolPrefix(
    prefix: string,
    key: string = `new ${this.#prefixes.size}`,
  ): { readonly name: string; readonly isNew: boolean } {
    const known = this.#prefixes.get(`${prefix} ${key}`);
    const name = known ?? `${prefix}$${this.#prefixes.size}`;
    this.#prefixes.set(`${prefix} ${key}`, name);
    return { name, isNew: known === undefined };
  }

  addAxiom(axiom: Axiom): void {
    this.#axioms.push(axiom);
  }

  /** The axioms about the symbols of these terms. @param domains if given, selects the axioms for a finite model */
  axiomsFor(terms: readonly Term[], domains?: Domains): readonly Term[] {
    const mentioned = new Set<string>();
    const included = new Map<Axiom, Term>();
    const instances = domains ? [] : this.sumAxiomsFor(terms);
    for (let added = [...terms, ...instances]; added.length > 0;) {
      walk(added, (term) => is('apply', term) && mentioned.add(symbolPrefixOf(term.symbol)));
      added = this.#axioms
        .filter((axiom) => !included.has(axiom) && axiom.prefixes.every((prefix) => mentioned.has(prefix)))
        .map((axiom) => {
          const term = domains && axiom.inFiniteModel ? axiom.inFiniteModel(domains) : axiom.term;
          included.set(axiom, term);
          return term;
        });
    }
    return [...instances, ...included.values()].filter((term) => term !== true);
  }

  /** Evaluates under a quantifier or a guard, which well-definedness conditions may assume. */
  withGuard<Result>(variables: readonly Variable[], guard: Term, evaluate: () => Result): Result {
    this.#context.push({ variables, guard });
    try {
      return evaluate();
    } finally {
      this.#context.pop();
    }
  }

  /** Adds a well-definedness condition. */
  require(condition: Term, description: string): void {
    if (this.#conditions === undefined || condition === true) return;
    const known = this.#context.flatMap(({ guard }) => conjuncts(guard));
    const unproved = allOf(conjuncts(condition).filter((part) => !known.some((fact) => same(fact, part))));
    const withContext = (relevant: (guard: Term) => Term): Term =>
      this.#context.reduceRight<Term>(
        (body, { variables, guard }) =>
          forall(variables, implies(variables.length > 0 ? guard : relevant(guard), body)),
        unproved,
      );
    const term = withContext((guard) => guard);
    if (term === true) return;
    const stronger = withContext((guard) =>
      allOf(conjuncts(guard).filter((fact) => isSmallFactAbout(fact, unproved))),
    );
    this.#conditions.push({ term, stronger, bare: unproved, description, span: this.span });
  }

  /** Returns the result of an evaluation with its well-definedness conditions. They are discarded if `evaluate` throws. */
  collect<Result>(evaluate: () => Result): readonly [Result, readonly Condition[]] {
    const conditions: Condition[] = [];
    return [this.#withConditions(conditions, evaluate), conditions];
  }

  /** Evaluates outside all quantifiers and guards. Returns the result, and its well-definedness condition. */
  isolated<Result>(evaluate: () => Result): readonly [Result, Term] {
    const [result, conditions] = this.withoutContext(() => this.collect(evaluate));
    return [result, allOf(conditions.map(({ term }) => term))];
  }

  /** Evaluates outside all quantifiers and guards, so that the well-definedness conditions may not assume them. */
  withoutContext<Result>(evaluate: () => Result): Result {
    const context = this.#context.splice(0);
    try {
      return evaluate();
    } finally {
      this.#context.push(...context);
    }
  }

  /** Evaluates without well-definedness conditions, for results whose correctness does not depend on them. */
  unchecked<Result>(evaluate: () => Result): Result {
    return this.#withConditions(undefined, evaluate);
  }

  #withConditions<Result>(conditions: Condition[] | undefined, evaluate: () => Result): Result {
    const outer = this.#conditions;
    this.#conditions = conditions;
    try {
      return evaluate();
    } finally {
      this.#conditions = outer;
    }
  }
}

function isSmallFactAbout(fact: Term, subject: Term): boolean {
  if (sizeOf(fact) > 16 || hasSubterm(fact, isQuantifier)) return false;
  return (
    freeIn(fact).some((variable) => freeIn(subject).includes(variable)) ||
    hasSubterm(
      fact,
      (a) => is('apply', a) && hasSubterm(subject, (b) => is('apply', b) && a.symbol === b.symbol),
    )
  );
}
