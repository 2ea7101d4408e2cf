// The values of JavaScript code that is evaluated on symbolic arguments.
import type { Shape } from '../formula/shape.js';
import { mentioned, type Origin, refuse, type Term, term } from '../formula/term.js';

export interface FunctionValue {
  readonly kind: 'function';
  /** The name of each parameter, if it has one. */
  readonly parameters: readonly (string | undefined)[];
  readonly call: (args: readonly Value[], at: Origin) => Value;
  readonly at?: Origin;
}

export interface ObjectValue {
  readonly kind: 'object';
  readonly fields: ReadonlyMap<string, Value>;
  /** The call that returned it. */
  readonly use?: { readonly name: string; readonly at: Origin };
  readonly at?: Origin;
}

export type Value =
  | Term
  | FunctionValue
  | ObjectValue
  | { readonly kind: 'array'; readonly items: readonly Value[]; readonly at: Origin }
  /** Iterates once over the elements of a set. */
  | { readonly kind: 'iterator'; readonly set: Term }
  /** Iterates once over the next states that satisfy an action formula. */
  | { readonly kind: 'states'; readonly formula: Term }
  /** The result of a function that throws unless the assumptions hold. */
  | { readonly kind: 'assuming'; readonly assumptions: readonly Term[]; readonly result: Value }
  /** The declared type of a constant. */
  | { readonly kind: 'shape'; readonly shape: Shape }
  /** An array that repeats a set. Its product is the given set of sequences. */
  | { readonly kind: 'repeated'; readonly product: Term }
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
  if (value?.kind === 'opaque') refuse(`${value.name}, which has no known meaning here`, at);
  return refuse(`${descriptions[value?.kind ?? 'opaque']} in place of ${descriptions[kind]}`, at);
}

const descriptions: Readonly<Record<Value['kind'], string>> = {
  term: 'a TLA+ value',
  function: 'a function',
  object: 'an object literal',
  array: 'an array literal',
  iterator: 'an iterator',
  states: 'the result of an action',
  assuming: 'an assumption',
  shape: 'the type of a constant',
  repeated: 'the result of Array.from',
  opaque: 'nothing',
};

export function call(f: Value | undefined, args: readonly Value[], at: Origin): Value {
  return expectKind('function', f, at).call(args, at);
}

export function toTerm(value: Value | undefined, at: Origin): Term {
  if (value?.kind === 'array')
    return term(
      'tuple',
      value.items.map((item) => toTerm(item, value.at)),
      value.at,
    );
  if (value?.kind !== 'object') return mentioned(expectKind('term', value, at), at);
  const fields = Array.from(value.fields, ([name, field]) => {
    const t = toTerm(field, value.at ?? at);
    return term('field', [t], t.at, name);
  });
  const record = term('record', fields, value.at ?? at);
  return value.use === undefined ? record : term('use', [record], value.use.at, value.use.name);
}

/** JavaScript would coerce any other operand. */
export function typed(kind: 'boolean' | 'integer' | 'sequence', value: Value | undefined, at: Origin): Term {
  const t = toTerm(value, at);
  return t.shape.kind === kind ? t : refuse(`an operand that is not known to be of the type ${kind}`, at);
}

export function toSet(value: Value | undefined, at: Origin): Term {
  const t = toTerm(value, at);
  return ['set', 'untested'].includes(t.shape.kind)
    ? t
    : refuse('an operand that is not known to be a set', at);
}

/** The set over which a loop or a quantifier ranges. */
export function toDomain(value: Value | undefined, at: Origin): Term {
  return value?.kind === 'iterator' ? value.set : toSet(value, at);
}

export function toText(value: Value | undefined, at: Origin): string {
  const { op, name } = expectKind('term', value, at);
  return op === 'literal' && typeof name === 'string'
    ? name
    : refuse('a name that is not a string literal', at);
}

/** Guards a value that gets a name or a place in an object, from where it could be read twice or never. */
export function storable(value: Value, at: Origin): Value {
  if (['iterator', 'states', 'assuming'].includes(value.kind))
    refuse(`a name for ${descriptions[value.kind]}`, at);
  return value;
}
