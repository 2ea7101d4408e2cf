// The properties and methods of JavaScript values.
import { isSameFormula } from '../formula/normalise.js';
import { higherOrder } from '../formula/recursion.js';
import { applied } from '../formula/selection.js';
import { arrayOf, forms, isOnly, mayBe, partOf, unknown } from '../formula/shape.js';
import {
  bare,
  bind,
  literal,
  literalOf,
  mentioned,
  type Origin,
  refuse,
  type Term,
  term,
} from '../formula/term.js';
import { equality, isSequence, relyOn, toDomain } from './convert.js';
import { observer } from './observer.js';
import { call, toTerm, type Value } from './value.js';

const otherFunctions = forms.function | forms.object;

/** TLA+ counts from 1. */
function position(index: Term, at: Origin): Term {
  const { op, args, name } = bare(index);
  if (op === 'literal' && typeof name === 'number') return literal(name + 1, at);
  return op === '-' && literalOf(args[1] as Term) === 1
    ? (args[0] as Term)
    : term('+', [index, literal(1, at)], at);
}

/** `value[key]` */
export function member(value: Value, key: Term, at: Origin): Value {
  const name = literalOf(key);
  if (value.kind === 'object' && typeof name === 'string') {
    const field = value.fields.get(name);
    if (field !== undefined) return field.kind === 'term' ? mentioned(field, at) : field;
  }
  if (value.kind === 'elements') {
    if (name === 'length' && value.isArray && value.mayRepeat !== true)
      return term('Cardinality', [value.set], at);
    return refuse('a position among the elements of a set; write CHOOSE(S, …) or S.size', at);
  }
  const t = toTerm(value, at);
  const { shape } = t;
  if (!mayBe(key.shape, ~forms.string)) {
    if (!shape.parts.has(name)) {
      if (name === 'size' && (mayBe(shape, forms.set) || shape.forms === 0))
        return term('Cardinality', [t], at);
      if (name === 'elements' && mayBe(shape, forms.set) && shape !== unknown)
        return { kind: 'elements', set: t, isArray: true };
      if (name === 'length' && !isOnly(shape, forms.object)) {
        relyOn(
          t,
          [forms.array | forms.string, otherFunctions | forms.model],
          'only an array has a length; write Len(q)',
          at,
        );
        return term('Len', [t], at);
      }
    }
    relyOn(t, [forms.object, forms.function], 'only an object has fields; write at(f, x)', at);
    return applied(t, key, at);
  }
  const wrong = name === undefined ? otherFunctions : forms.function;
  relyOn(t, [forms.array, wrong], 'only an array has an index; write at(f, x), which counts from 1', at);
  return applied(t, position(key, at), at);
}

const holds = (test: Value | undefined, at: Origin) => (x: Term) => toTerm(call(test, [x], at), at);

export const selection = (op: string, domain: Term, test: Value | undefined, at: Origin): Term =>
  bind(op, domain, holds(test, at), at);

export function sequence(value: Value | undefined, at: Origin): Term {
  const t = toTerm(value, at);
  relyOn(
    t,
    [forms.array, otherFunctions | forms.string],
    'this is not an array; write Append, concat, SubSeq or SelectSeq',
    at,
  );
  return t;
}

/** A negative bound counts from the end. */
function slice(q: Term, [start = literal(0, q.at), end]: readonly Term[], at: Origin): Term {
  const length = term('Len', [q], at);
  const last = literalOf(end ?? length);
  // For an empty array, its own `Len(q) - 1` is harmless.
  const isSafe = (n: Term): boolean =>
    bare(n).op === 'Len' || isSameFormula(n, term('-', [length, literal(1, at)], at));
  if (end !== undefined && last === undefined && !isSafe(end))
    observer().caveat({
      text: 'slice counts a negative end from the back; write SubSeq(q, m, n)',
      at,
      isWrong: false,
    });
  const bound =
    typeof last === 'number' && last < 0 ? term('-', [length, literal(-last, at)], at) : (end ?? length);
  return term('SubSeq', [q, position(start, at), bound], at);
}

type Method = (at: Origin, receiver: Value, ...args: readonly Value[]) => Value | undefined;

const quantifier =
  (op: string): Method =>
  (at, receiver, test) =>
    selection(op, toDomain(receiver, at), test, at);

const ofArray =
  (meaning: (at: Origin, q: Term, ...args: readonly Value[]) => Value): Method =>
  (at, receiver, ...args) =>
    receiver.kind === 'elements' ? undefined : meaning(at, sequence(receiver, at), ...args);

const methods: Readonly<Record<string, Method>> = {
  'has 1': (at, set, x) => term('\\in', [toTerm(x, at), toTerm(set, at)], at),
  'some 1': quantifier('\\E'),
  'every 1': quantifier('\\A'),
  'includes 1'(at, receiver, x) {
    if (receiver.kind === 'term') sequence(receiver, at);
    return bind('\\E', toDomain(receiver, at), (item) => equality(toTerm(x, at), item, 'includes', at), at);
  },
  'filter 1'(at, receiver, test) {
    if (receiver.kind === 'elements')
      return { ...receiver, set: selection('filter', receiver.set, test, at) };
    const t = toTerm(receiver, at);
    return isSequence(t)
      ? higherOrder('SelectSeq', ([x]) => holds(test, at)(x as Term), [t], at)
      : selection('filter', t, test, at);
  },
  'map 1'(at, receiver, f) {
    if (receiver.kind === 'elements')
      return { ...receiver, set: selection('map', receiver.set, f, at), mayRepeat: true };
    const q = sequence(receiver, at);
    const image = bind(
      'function',
      term('DOMAIN', [q], at),
      (index) => holds(f, at)(applied(q, index, at)),
      at,
    );
    return { ...image, shape: arrayOf(partOf(image.shape)) };
  },
  'find 1'(at, receiver, test) {
    if (receiver.kind !== 'elements' || receiver.mayRepeat === true) return undefined;
    observer().ordered(undefined, at);
    return selection('CHOOSE', receiver.set, test, at);
  },
  'slice 1': ofArray((at, q, start) => slice(q, [toTerm(start, at)], at)),
  'slice 2': ofArray((at, q, ...bounds) =>
    slice(
      q,
      bounds.map((bound) => toTerm(bound, at)),
      at,
    ),
  ),
  'concat 1': ofArray((at, q, r) => term('\\o', [q, sequence(r, at)], at)),
  'at 1': ofArray((at, q, index) =>
    literalOf(toTerm(index, at)) === -1
      ? applied(q, term('Len', [q], at), at)
      : member(q, toTerm(index, at), at),
  ),
};

export function callMethod(receiver: Value, name: string, args: readonly Value[], at: Origin): Value {
  if (receiver.kind === 'object') return call(receiver.fields.get(name), args, at);
  if (receiver.kind === 'opaque') toTerm(receiver, at);
  return (
    methods[`${name} ${args.length}`]?.(at, receiver, ...args) ??
    refuse(`this use of the method ${name}; write the operator of synod/tla that the TLA+ uses`, at)
  );
}
