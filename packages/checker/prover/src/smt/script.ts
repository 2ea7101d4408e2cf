import type { Literal, SmtSymbol, Sort, Term, Variable } from './term.js';

/** Prints terms as SMT-LIB. Names are numbered in order of appearance, so a query's text depends only on its terms. */
export class Script {
  readonly #names = new Map<SmtSymbol | Variable | string, string>();
  readonly #sorts = new Map<Sort, string>();
  readonly #declarations: string[] = [];
  readonly #literals = new Map<Sort, Literal[]>();
  readonly #lines: string[] = [];

  assert(term: Term): void {
    this.#lines.push(`(assert ${this.print(term)})`);
  }

  /** Prints a term, and declares its symbols and free variables. */
  print(term: Term, bound: readonly Variable[] = []): string {
    if (typeof term !== 'object') return typeof term === 'number' && term < 0 ? `(- ${-term})` : String(term);
    if (term.op === 'literal') return this.#literal(term);
    if (term.op === 'variable')
      return bound.includes(term) ? this.#boundName(term) : this.#declare(term, term.name, [], term.sort);
    if ('body' in term) {
      const variables = term.variables.map(
        (variable) => `(${this.#boundName(variable)} ${this.#sort(variable.sort)})`,
      );
      return `(${term.op} (${variables.join(' ')}) ${this.print(term.body, [...bound, ...term.variables])})`;
    }
    const head =
      term.op === 'apply'
        ? this.#declare(term.symbol, term.symbol.name, term.symbol.parameters, term.symbol.sort)
        : term.op;
    return term.args.length === 0
      ? head
      : `(${head} ${term.args.map((arg) => this.print(arg, bound)).join(' ')})`;
  }

  /** The literal that has this name in the script. */
  literalNamed(name: string): Literal | undefined {
    return [...this.#literals.values()].flat().find((candidate) => this.#literal(candidate) === name);
  }

  /** @param isFinite whether each uninterpreted sort consists of exactly the literals that have been printed */
  text(isFinite = false): string {
    const sorts = [...this.#sorts].flatMap(([sort, name]) => {
      const literals = (this.#literals.get(sort) ?? []).map((item) => this.#literal(item));
      if (isFinite)
        return `(declare-datatypes ((${name} 0)) ((${literals.map((item) => `(${item})`).join(' ')})))`;
      return [
        `(declare-sort ${name} 0)`,
        ...literals.map((item) => `(declare-const ${item} ${name})`),
        ...(literals.length > 1 ? [`(assert (distinct ${literals.join(' ')}))`] : []),
      ];
    });
    return [...sorts, ...this.#declarations, ...this.#lines].join('\n');
  }

  /** Names come from the user's specification, so they are sanitized before they reach the solver. */
  #newName(hint: string, count: number = this.#names.size): string {
    return `_${hint.replaceAll(/\W+/g, '_').slice(0, 40)}$${count}`;
  }

  #sort(sort: Sort): string {
    if (sort === 'Int' || sort === 'Bool') return sort;
    const name = this.#sorts.get(sort) ?? this.#newName(sort, this.#sorts.size).replace('_', 'S');
    this.#sorts.set(sort, name);
    return name;
  }

  #boundName(variable: Variable): string {
    const key = `bound ${variable.id}`;
    const name = this.#names.get(key) ?? this.#newName(variable.name);
    this.#names.set(key, name);
    return name;
  }

  #literal(item: Literal): string {
    const key = `literal ${item.sort} ${item.text}`;
    const known = this.#names.get(key);
    if (known !== undefined) return known;
    const name = this.#newName(item.text);
    this.#names.set(key, name);
    this.#sort(item.sort);
    this.#literals.set(item.sort, [...(this.#literals.get(item.sort) ?? []), item]);
    return name;
  }

  #declare(key: SmtSymbol | Variable, hint: string, parameters: readonly Sort[], sort: Sort): string {
    const known = this.#names.get(key);
    if (known !== undefined) return known;
    const name = this.#newName(hint);
    this.#names.set(key, name);
    const sorts = parameters.map((parameter) => this.#sort(parameter));
    this.#declarations.push(`(declare-fun ${name} (${sorts.join(' ')}) ${this.#sort(sort)})`);
    return name;
  }
}

export function scriptOf(terms: readonly Term[]): Script {
  const script = new Script();
  for (const term of terms) script.assert(term);
  return script;
}

/** A query that Z3 found unsatisfiable. `text` has only its declarations and assertions. */
export interface ProvedQuery {
  readonly goal: string;
  readonly text: string;
}

/** The query as a complete script in standard SMT-LIB, for any solver. */
export function standaloneScript({ goal, text }: ProvedQuery): string {
  return [
    // The goal's name is the user's text, which must not end the comment.
    `; ${goal.replaceAll(/[^ -~]+/g, ' ')}`,
    '; The goal holds if the answer is unsat.',
    '(set-info :smt-lib-version 2.6)',
    `(set-logic ${/\((?:\*|div|mod) /.test(text) ? 'UFNIA' : 'UFLIA'})`,
    text,
    '(check-sat)',
    '',
  ].join('\n');
}
