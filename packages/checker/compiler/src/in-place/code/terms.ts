// Expressions over the run-time functions, without definitions or primes. Equal terms are identical.
import { giveUp } from '../values/budget.js';
import { type Universe, universe } from '../values/values.js';

export type Operator = (...operands: never[]) => unknown;

/**
 * What a name stands for. A `parameter` is the only one that may be a lazy set. A term that uses the `step` has effects, and
 * one that uses an `instance` records its reads.
 */
export type Role = 'state' | 'local' | 'parameter' | 'step' | 'instance';

export interface Term {
  readonly id: number;
  /** The name of a `let` is in scope in its value too, which allows recursion. */
  readonly op: Operator | 'name' | 'literal' | '&&' | '||' | '??' | 'if' | 'array' | 'lambda' | 'let';
  readonly args: readonly Term[];
  readonly binds: readonly Term[];
  /** The value of a literal, or the role of a name. */
  readonly datum: unknown;
  readonly free: ReadonlySet<Term>;
  /** Set if it may be needed again with the same values of its free names. */
  isShared: boolean;
}

interface Terms {
  readonly byKey: Map<string, Term>;
  readonly literals: Map<unknown, Term>;
  count: number;
  sourceLength: number;
}

const tables = new WeakMap<Universe, Terms>();

/** Inlining can grow a formula exponentially. */
const maxTerms = 300_000;

function terms(): Terms {
  const table = tables.getOrInsertComputed(
    universe,
    (): Terms => ({ byKey: new Map(), literals: new Map(), count: 0, sourceLength: 0 }),
  );
  return ++table.count > maxTerms ? giveUp('too many terms') : table;
}

/** In characters. A term is shared by its uses, but its code is repeated in each. */
const maxSourceLength = 5_000_000;

/** Counts the characters that a term adds to the generated source. */
export function chargeSource(length: number): void {
  const table = tables.get(universe) as Terms;
  if ((table.sourceLength += length) > maxSourceLength) giveUp('too much code');
}

function create(
  op: Term['op'],
  datum: unknown,
  args: readonly Term[] = [],
  binds: readonly Term[] = [],
): Term {
  const free = new Set(args.flatMap((arg) => [...arg.free]));
  for (const bound of binds) free.delete(bound);
  const created = { id: terms().count, op, args, binds, datum, free, isShared: false };
  if (op === 'name') free.add(created);
  return created;
}

export const newName = (role: Role = 'local'): Term => create('name', role);
export const literal = (value: unknown): Term =>
  terms().literals.getOrInsertComputed(value, () => create('literal', value));

export function term(op: Term['op'], args: readonly Term[], binds: readonly Term[] = []): Term {
  const key = [literal(op), ...args, ...binds].map(({ id }) => id).join();
  return terms().byKey.getOrInsertComputed(key, () => create(op, undefined, args, binds));
}

export const call = (op: Term['op'], ...args: readonly Term[]): Term => term(op, args);
export const fail = (reason: string): Term => call(giveUp, literal(reason));
export const uses = ({ free }: Term, role: Role): boolean => [...free].some(({ datum }) => datum === role);
export const operands = ({ args }: Term): readonly [Term, Term, Term] => args as [Term, Term, Term];

export function share(shared: Term): Term {
  shared.isShared = true;
  return shared;
}

export function lambda(body: (x: Term) => Term): Term {
  const x = newName();
  return term('lambda', [body(x)], [x]);
}

/** Evaluates a value once, and then the body. */
export function bind(value: Term, body: (name: Term) => Term, role?: Role): Term {
  if (value.args.length === 0) return body(value);
  const name = newName(role);
  return term('let', [value, body(name)], [name]);
}

/** Returns a function that rewrites terms from the top. Where `replace` returns undefined, it descends. */
export function rewriter(replace: (part: Term) => Term | undefined): (root: Term) => Term {
  const done = new Map<Term, Term>();
  const rewrite = (part: Term): Term =>
    done.getOrInsertComputed(part, () => {
      const result =
        replace(part) ?? (part.args.length === 0 ? part : term(part.op, part.args.map(rewrite), part.binds));
      return part.isShared ? share(result) : result;
    });
  return rewrite;
}
