// The formulas that both the TLA+ and the code are translated to.
import {
  boolean,
  either,
  elementOf,
  integer,
  partOf,
  type Shape,
  scalar,
  setOf,
  tupleOf,
  unknown,
} from './shape.js';

/** Where a term was written. It is a function because a source map is read only to report a difference. */
export type Origin = () => { readonly file: string; readonly line: number; readonly column?: number };

/** Thrown for anything that is not understood, so that it is never taken to be equal. */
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

/** A bound variable. Each quantifier creates its own, so none can be captured. */
export interface Variable {
  readonly domain: Term;
}

/** The operators that are applied to their arguments, under their TLA+ names. */
// biome-ignore format: one line for each group
export const tlaOperators = [
  '~', '=>', '=', '#', '<', '<=', '>', '>=', '+', '-', '..', 'Nat',
  '\\in', '\\notin', '\\subseteq', '\\cup', '\\cap', '\\', 'SUBSET', 'UNION',
  'Cardinality', 'IsFiniteSet', 'Len', 'Append', '\\o', 'SubSeq',
] as const;

export type Binder = '\\A' | '\\E' | 'CHOOSE' | 'filter' | 'map' | 'function';

export type Operator =
  | (typeof tlaOperators)[number]
  | Binder
  | ('/\\' | '\\/' | 'if' | 'apply' | 'except' | 'hasDomain')
  | ('set' | 'tuple' | 'product' | 'functionSet' | 'record' | 'recordSet' | 'field')
  | ('literal' | 'constant' | 'variable' | 'primed' | 'formal' | 'bound')
  /** True of a step that has this action name and these parameters. */
  | 'label'
  /** A use of a named definition. It means the same as its body, and only helps to locate a difference. */
  | 'use';

export interface Term {
  readonly kind: 'term';
  readonly op: Operator;
  /** For a binder, its domain and its body. For a use, the body of the definition. */
  readonly args: readonly Term[];
  /** The value of a literal, or the name of a leaf, field, label or definition. */
  readonly name: string | number | boolean | undefined;
  /** For a use in the TLA+, the arguments that were substituted in its body. */
  readonly actuals: readonly Term[] | undefined;
  /** What a binder binds, and what a `bound` refers to. */
  readonly variable: Variable | undefined;
  readonly shape: Shape;
  /** A name has no origin until it is mentioned. */
  readonly at: Origin | undefined;
}

export function term(op: Operator, args: readonly Term[], at: Origin | undefined, name?: Term['name']): Term {
  // With the same fields in every term, copying one is several times as fast.
  const shape = shapeOf(op, args, name);
  return { kind: 'term', op, args, name, actuals: undefined, variable: undefined, shape, at };
}

export const literal = (value: string | number | boolean, at: Origin | undefined): Term =>
  term('literal', [], at, value);

export const isLiteral = (t: Term, value: Term['name']): boolean => t.op === 'literal' && t.name === value;

export function leaf(op: 'constant' | 'variable' | 'primed' | 'formal', name: string, shape: Shape): Term {
  return { ...term(op, [], undefined, name), shape };
}

export const mentioned = (t: Term, at: Origin | undefined): Term => (t.at === undefined ? { ...t, at } : t);

/** The operands of a term, for an operator that is known to have them. */
export const operands = (t: Term): readonly [Term, Term, Term] => t.args as [Term, Term, Term];

export function bind(op: Binder, domain: Term, body: (x: Term) => Term, at: Origin | undefined): Term {
  const variable = { domain };
  const x: Term = { ...term('bound', [], undefined), variable, shape: elementOf(domain.shape) };
  return { ...term(op, [domain, body(x)], at), variable };
}

export function contains(t: Term, test: (part: Term) => boolean): boolean {
  return test(t) || t.args.some((arg) => contains(arg, test));
}

export function prime(t: Term): Term {
  return t.op === 'variable' ? { ...t, op: 'primed' } : { ...t, args: t.args.map(prime) };
}

const predicates: ReadonlySet<Operator> = new Set<Operator>([
  ...(['/\\', '\\/', '~', '=>', '=', '#', '<', '<=', '>', '>=', '\\A', '\\E'] as const),
  ...(['\\in', '\\notin', '\\subseteq', 'IsFiniteSet', 'hasDomain', 'label'] as const),
]);

function shapeOf(op: Operator, args: readonly Term[], name: Term['name']): Shape {
  if (predicates.has(op)) return boolean;
  if (op === 'literal')
    return typeof name === 'boolean' ? boolean : typeof name === 'number' ? integer : scalar;
  return shapeRules[op]?.(args.map(({ shape }) => shape) as unknown as Shapes, args) ?? unknown;
}

type Shapes = readonly [Shape, Shape, Shape];

const recordOf = (shapes: readonly Shape[], fields: readonly Term[]): Shape => ({
  kind: 'record',
  parts: new Map(shapes.map((shape, index) => [fields[index]?.name, shape])),
});

/** The shape of an operator's result, from the shapes of its operands. */
const shapeRules: { readonly [op in Operator]?: (shapes: Shapes, args: readonly Term[]) => Shape } = {
  '+': () => integer,
  '-': () => integer,
  Cardinality: () => integer,
  Len: () => integer,
  use: ([body]) => body,
  field: ([value]) => value,
  filter: ([set]) => set,
  '\\': ([left]) => left,
  '\\cap': ([left]) => left,
  '\\cup': ([left, right]) => either(left, right),
  if: ([, yes, no]) => either(yes, no),
  CHOOSE: ([set]) => elementOf(set),
  UNION: ([sets]) => elementOf(sets),
  SUBSET: ([set]) => setOf(set),
  '..': () => setOf(integer),
  set: (elements) => setOf(elements.reduce(either, { kind: 'none' })),
  map: ([, image]) => setOf(image),
  tuple: tupleOf,
  product: (sets) => setOf(tupleOf(sets.map(elementOf))),
  record: recordOf,
  recordSet: (sets, fields) => setOf(recordOf(sets.map(elementOf), fields)),
  function: ([, value]) => ({ kind: 'function', of: value }),
  functionSet: ([, range], [domain]) =>
    setOf({ kind: isFromOne(domain) ? 'sequence' : 'function', of: elementOf(range) }),
  apply: ([f], [, argument]) => partOf(f, argument?.op === 'literal' ? argument.name : undefined),
};

/** Whether a set is written `1..n`. */
export function isFromOne(set: Term | undefined): boolean {
  return set?.op === '..' && isLiteral(operands(set)[0], 1);
}
