// The values of JavaScript code that is evaluated on symbolic arguments.
import type { Shape } from '../formula/shape.js';
import {
  bare,
  literalOf,
  mentioned,
  type Origin,
  operands,
  record,
  refuse,
  type Term,
  term,
} from '../formula/term.js';

export interface FunctionValue {
  readonly kind: 'function';
  /** The number of its parameters, if the code declares them. */
  readonly arity?: number;
  readonly call: (args: readonly Value[], at: Origin) => Value;
  /** The name under which a file declares it. */
  readonly name?: string;
  /** The definition that its comment names with `@spec`. */
  readonly tag?: string | undefined;
  readonly at?: Origin;
}

export interface ObjectValue {
  readonly kind: 'object';
  readonly fields: ReadonlyMap<string, Value>;
  readonly at?: Origin;
}

/** Given a formula about a value, the formula "something yields a value for which that holds". */
export type Each = (test: (yielded: Value) => Term) => Term;

export type Value =
  | Term
  | FunctionValue
  | ObjectValue
  | { readonly kind: 'array'; readonly items: readonly Value[]; readonly at: Origin }
  /** The elements of a set, in some order. Unless they are an array, they can be read only once. */
  | { readonly kind: 'elements'; readonly set: Term; readonly isArray: boolean; readonly mayRepeat?: boolean }
  /** What a generator yields. It can be read only once. */
  | { readonly kind: 'states'; readonly each: Each }
  /** The result of a function that throws unless the assumptions hold. */
  | { readonly kind: 'assuming'; readonly assumptions: readonly Term[]; readonly result: Value }
  /** The declared type of a constant. */
  | { readonly kind: 'shape'; readonly shape: Shape }
  /** An array that repeats a set. Its product is the given set of sequences. */
  | { readonly kind: 'repeated'; readonly product: Term }
  | { readonly kind: 'quotient'; readonly floor: Term }
  /** Something that may be passed around, but has no meaning as a formula. */
  | { readonly kind: 'opaque'; readonly name: string };

export const opaque = (name: string): Value => ({ kind: 'opaque', name });

export function object(fields: Iterable<readonly [string, Value]>, at?: Origin): ObjectValue {
  return { kind: 'object', fields: new Map(fields), ...(at && { at }) };
}

/** @throws Refusal if the value is of another kind */
export function expectKind<Kind extends Value['kind']>(
  kind: Kind,
  value: Value | undefined,
  at: Origin,
): Extract<Value, { kind: Kind }> {
  if (value?.kind === kind) return value as Extract<Value, { kind: Kind }>;
  if (value?.kind === 'opaque')
    refuse(`${value.name}; use the operators of synod/tla, and functions of your own`, at);
  return refuse(`${descriptions[value?.kind ?? 'opaque']}; write ${descriptions[kind]}`, at);
}

const descriptions: Readonly<Record<Value['kind'], string>> = {
  term: 'a TLA+ value, such as set(…) or an array literal',
  function: 'a function',
  object: 'an object literal',
  array: 'an array literal',
  elements: 'the elements of a set in some order',
  states: 'the call of an action',
  assuming: 'an assumption',
  shape: 'the shape of a constant',
  repeated: 'the result of Array.from',
  quotient: 'a quotient that is not rounded as by div(a, b)',
  opaque: 'nothing',
};

export type Meaning = (at: Origin, ...args: readonly Value[]) => Value;

export function variadic(meaning: Meaning): FunctionValue {
  return { kind: 'function', call: (args, at) => meaning(at, ...args) };
}

export function builtIn(arity: number, meaning: Meaning): FunctionValue {
  return variadic((at, ...args) =>
    args.length === arity ? meaning(at, ...args) : refuse(`this number of arguments; pass ${arity}`, at),
  );
}

export function call(f: Value | undefined, args: readonly Value[], at: Origin): Value {
  return expectKind('function', f, at).call(args, at);
}

export function toTerm(value: Value | undefined, at: Origin): Term {
  if (value?.kind === 'array') return term('tuple', itemsOf(value, at), value.at);
  if (value?.kind !== 'object') return mentioned(expectKind('term', value, at), at);
  // `{}` is no array, but it equals one.
  if (value.fields.size === 0) refuse('an empty object; write []', value.at ?? at);
  return record(
    Array.from(value.fields, ([name, field]) => [name, toTerm(field, value.at ?? at)]),
    value.at ?? at,
  );
}

export function itemsOf(array: Value | undefined, at: Origin): readonly Term[] {
  const { items, at: where } = expectKind('array', array, at);
  return items.map((item) => toTerm(item, where));
}

/** The fields of a value that is written out as a record. */
export function fieldsOf(value: Value): ReadonlyMap<string, Value> | undefined {
  if (value.kind !== 'term') return value.kind === 'object' ? value.fields : undefined;
  const { op, args } = bare(value);
  return op === 'record' ? new Map(args.map((field) => [String(field.name), operands(field)[0]])) : undefined;
}

export function toText(value: Value | undefined, at: Origin): string {
  const name = literalOf(expectKind('term', value, at));
  return typeof name === 'string' ? name : refuse('a computed name; write a string literal', at);
}

/** Guards a value that gets a name or a place in an object, from where it could be read twice or never. */
export function storable(value: Value, at: Origin): Value {
  if (value.kind === 'states' || value.kind === 'assuming' || (value.kind === 'elements' && !value.isArray))
    refuse(`a name for ${descriptions[value.kind]}; write it where it is used`, at);
  return value;
}
