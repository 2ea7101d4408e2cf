// The formulas that both the TLA+ and the code are translated to.
import { boolean, forms, integer, isOnly, type Shape, string } from './shape.js';
import { shapeOf } from './shape-rules.js';

/** Where a term was written. It is a function because a source map is read only to report a difference. */
export type Origin = () => { readonly file: string; readonly line: number; readonly column?: number };

/** Thrown for any code that is not understood, so that it is never taken to be equal. */
export class Refusal extends Error {
  readonly at: Origin | undefined;

  constructor(what: string, at: Origin | undefined) {
    super(what);
    this.at = at;
  }
}

export function refuse(what: string, at: Origin | undefined): never {
  throw new Refusal(what, at);
}

/** Thrown when substituting the definitions makes a formula too large. */
export class TooLarge extends Error {}

let budget = Infinity;

/** Counts one node that is built or visited. */
export function spend(): void {
  if (--budget < 0) throw new TooLarge('it is too large once its definitions are substituted');
}

/** @throws TooLarge after some seconds of work */
export function bounded<T>(work: () => T): T {
  const outer = budget;
  budget = 5_000_000;
  try {
    return work();
  } finally {
    budget = outer;
  }
}

/** A bound variable. Each binder creates its own, so none can be captured. */
export interface Variable {
  readonly id: number;
  readonly domain: Term;
}

/**
 * An operator is one of TLA+ under its own name, a binder, or one of these:
 * - `step` is true of the state or the labelled step that is its operand. Without one, it is an error in an action.
 * - `use` is a use of a named definition. It means the same as its body, and only helps to locate a difference.
 * - `truth` is an operand that must be a Boolean, but may be something else.
 * - `untranslated` and `unplanned` are TLA+ that no code can equal: a value, and the rest of an action.
 */
export interface Term {
  readonly kind: 'term';
  readonly op: string;
  /** For a binder, its domain and its body. */
  readonly args: readonly Term[];
  /** The value of a literal, or the name of a leaf, field or definition. */
  readonly name: string | number | boolean | undefined;
  /** What a binder binds, and what a `bound` refers to. */
  readonly variable: Variable | undefined;
  readonly shape: Shape;
  /** A name has no origin until it is mentioned. */
  readonly at: Origin | undefined;
}

const logical = new Set(['/\\', '\\/', '~', '=>']);

/** Without this mark, `!!x` and `x && true` would simplify to an `x` of any type. */
const truth = (t: Term): Term => (isOnly(t.shape, forms.boolean) ? t : term('truth', [t], t.at));

export function term(op: string, given: readonly Term[], at: Origin | undefined, name?: Term['name']): Term {
  spend();
  const args = given.map((arg, index) =>
    logical.has(op) || (op === 'if' && index === 0) ? truth(arg) : arg,
  );
  const names = args.map((arg) => (arg.op === 'field' ? arg.name : literalOf(arg)));
  const shapes = args.map(({ shape }) => shape);
  // With the same fields in every term, copying one is several times as fast.
  return { kind: 'term', op, args, name, variable: undefined, shape: shapeOf(op, shapes, names), at };
}

export function leaf(op: string, name: Term['name'], shape: Shape, at?: Origin): Term {
  return { ...term(op, [], at, name), shape };
}

export function literal(value: string | number | boolean, at: Origin | undefined): Term {
  return leaf(
    'literal',
    value,
    typeof value === 'boolean' ? boolean : typeof value === 'number' ? integer : string,
    at,
  );
}

export function record(
  fields: Iterable<readonly [string, Term]>,
  at: Origin | undefined,
  op = 'record',
): Term {
  return term(
    op,
    Array.from(fields, ([name, value]) => term('field', [value], value.at, name)),
    at,
  );
}

/** The operands of a term, for an operator that is known to have them. */
export const operands = (t: Term): readonly [Term, Term, Term] => t.args as [Term, Term, Term];

export const bare = (t: Term): Term => (t.op === 'use' ? bare(operands(t)[0]) : t);

export const literalOf = (t: Term): Term['name'] => (bare(t).op === 'literal' ? bare(t).name : undefined);

export const mentioned = (t: Term, at: Origin | undefined): Term => (t.at === undefined ? { ...t, at } : t);

/** The domain of a binder that ranges over all values of a shape. */
export const anything = (shape: Shape): Term => leaf('anything', undefined, shapeOf('set', [shape], []));

const selecting = new Set(['\\A', '\\E', 'CHOOSE', 'filter']);
let variables = 0;

export function bind(op: string, domain: Term, body: (x: Term) => Term, at: Origin | undefined): Term {
  const variable = { id: variables++, domain };
  const result = body({ ...leaf('bound', undefined, domain.shape.element), variable });
  return { ...term(op, [domain, selecting.has(op) ? truth(result) : result], at), variable };
}

export const variableOf = (binder: Term): Term => ({
  ...leaf('bound', undefined, operands(binder)[0].shape.element),
  variable: binder.variable,
});

/** Terms share their parts, so a walk must visit each only once. */
export function nodesOf(root: Term): readonly Term[] {
  const nodes = new Set([root]);
  for (const { args } of nodes) for (const arg of args) nodes.add(arg);
  return [...nodes];
}

const free = new WeakMap<Term, ReadonlySet<Variable | undefined>>();

function freeIn(t: Term): ReadonlySet<Variable | undefined> {
  return free.getOrInsertComputed(t, () => {
    const inner = t.args.map(freeIn).filter(({ size }) => size > 0);
    if (t.variable === undefined)
      return inner.length === 1 ? (inner[0] as Set<Variable>) : new Set(inner.flatMap((set) => [...set]));
    if (t.op === 'bound') return new Set([t.variable]);
    const [domain, body] = operands(t);
    return freeIn(domain).union(freeIn(body).difference(new Set([t.variable])));
  });
}

export const mentions = (t: Term, variable: Variable | undefined): boolean => freeIn(t).has(variable);

/** The body of a binder, with a value in place of its variable. */
export const instantiate = (binder: Term, value: Term): Term =>
  replaced(binder, ({ at }) => mentioned(value, at));

/** The body of a binder, with another variable. Each mention keeps its shape. */
const renamed = (binder: Term, { variable }: Term): Term =>
  replaced(binder, (mention) => ({ ...mention, variable }));

function replaced(binder: Term, replacement: (mention: Term) => Term): Term {
  const known = new Map<Term, Term>();
  const replace = (t: Term): Term => {
    if (!mentions(t, binder.variable)) return t;
    if (t.op === 'bound') return replacement(t);
    return known.getOrInsertComputed(t, () => {
      if (t.variable === undefined) return { ...t, args: t.args.map(replace) };
      // A new variable, because the value may come from within another copy of this binder.
      return { ...bind(t.op, replace(operands(t)[0]), (x) => replace(renamed(t, x)), t.at), shape: t.shape };
    });
  };
  return replace(operands(binder)[1]);
}
