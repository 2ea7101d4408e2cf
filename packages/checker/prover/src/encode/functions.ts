import { add, and, atMost, ite, not, or, subtract, type Term } from '../smt/term.js';
import { opaque } from './abstraction.js';
import { choose } from './choose.js';
import {
  asFunction,
  asInteger,
  branch,
  equal,
  fail,
  fieldKey,
  interval,
  mapCases,
  member,
  sequence,
  someCase,
} from './core.js';
import type { Encoding } from './encoding.js';
import { lengthsOf, union } from './sets.js';
import {
  type FunctionValue,
  integer,
  isAtom,
  mapFields,
  opaqueSort,
  undefinedValue,
  type Value,
} from './value.js';

/**
 * Applies an operation on functions to a symbolic value, or to each case if the value is a union. On an atom (a value
 * of unknown structure), the operation is uninterpreted. On a sentinel in a union, such as `None`, it is undefined.
 */
function mapFunctionCases(
  encoding: Encoding,
  value: Value,
  operate: (f: Extract<Value, { kind: 'function' | 'record' }>) => Value,
  onAtom: (atom: Value) => Value,
): Value {
  return mapCases(encoding, value, (item) => {
    if (item.kind === 'function' || item.kind === 'record') return operate(item);
    const isOpaque = isAtom(item) && (value.kind !== 'union' || item.sort === opaqueSort);
    return isOpaque ? onAtom(item) : fail(encoding, 'the value is a function');
  });
}

export function applyFunction(encoding: Encoding, value: Value, argument: Value): Value {
  if (argument.kind === 'undefined') return argument;
  const at = (f: FunctionValue): Value => {
    const isInDomain = member(encoding, argument, f.domain);
    encoding.require(isInDomain, "the argument is in the function's domain");
    return isInDomain === false ? undefinedValue : f.at(argument);
  };
  const onAtom = (atom: Value): Value =>
    mapCases(encoding, argument, (item) => opaque(encoding, 'apply$', [atom, item]));
  return mapFunctionCases(encoding, value, (f) => at(asFunction(encoding, f)), onAtom);
}

export function domainOf(encoding: Encoding, value: Value): Value {
  return mapFunctionCases(
    encoding,
    value,
    (f) => asFunction(encoding, f).domain,
    (atom) => opaque(encoding, 'domain$', [atom]),
  );
}

export function isTupleOf(encoding: Encoding, value: Value, length: number): Term {
  return someCase(encoding, value, (item) => {
    if (item.kind === 'record') return item.isTuple && item.fields.size === length;
    return item.kind === 'function' && equal(encoding, item.domain, interval(encoding, 1, length));
  });
}

/** Encodes EXCEPT. A key outside the domain leaves the function unchanged. */
export function update(
  encoding: Encoding,
  value: Value,
  [key, ...path]: readonly Value[],
  change: (old: Value) => Value,
): Value {
  if (key === undefined) return change(value);
  const updated = (old: Value): Value => update(encoding, old, path, change);
  return mapFunctionCases(
    encoding,
    value,
    (f) => {
      if (f.kind === 'record') {
        const fields = mapFields(f.fields, (old, name) =>
          branch(
            encoding,
            equal(encoding, key, fieldKey(f, name)),
            () => updated(old),
            () => old,
          ),
        );
        return { ...f, fields };
      }
      const isInDomain = member(encoding, key, f.domain);
      if (isInDomain === false) return f;
      const result = encoding.withGuard([], isInDomain, () => updated(f.at(key)));
      const at = (argument: Value): Value =>
        branch(
          encoding,
          equal(encoding, argument, key),
          () => result,
          () => f.at(argument),
        );
      return { kind: 'function', domain: f.domain, length: f.length, at };
    },
    (atom) => opaque(encoding, 'except$', [atom, key, updated(applyFunction(encoding, atom, key))]),
  );
}

/** Converts a value to a function. A union of functions is merged into one. For a non-function, the operation is undefined. */
export function requireFunction(encoding: Encoding, value: Value): FunctionValue {
  const result = mapFunctionCases(
    encoding,
    value,
    (f) => asFunction(encoding, f),
    () => encoding.unsupported('a function or sequence operator on a value of unknown type'),
  );
  return result.kind === 'function' ? result : sequence(encoding, 0, () => undefinedValue);
}

export type Sequence = FunctionValue & { readonly length: Term };

export function asSequence(encoding: Encoding, value: Value): Sequence {
  const f = requireFunction(encoding, value);
  if (f.length !== undefined) return f as Sequence;
  const [from, to = 0] = f.domain.interval ?? [];
  const length =
    from === 1
      ? ite(atMost(0, to), to, 0)
      : asInteger(encoding, choose(encoding, lengthsOf(encoding, f).set, 'the value is a sequence'));
  return sequence(encoding, length, f.at) as Sequence;
}

export function concatenate(encoding: Encoding, a: Sequence, b: Sequence): Value {
  return sequence(encoding, add(a.length, b.length), (argument) => {
    const index = asInteger(encoding, argument);
    return branch(
      encoding,
      atMost(index, a.length),
      () => a.at(argument),
      () => b.at(integer(subtract(index, a.length))),
    );
  });
}

export function subsequence(encoding: Encoding, { length, at }: Sequence, from: Term, to: Term): Value {
  const isEmpty = not(atMost(from, to));
  encoding.require(
    or(isEmpty, and(atMost(1, from), atMost(to, length))),
    'the indices are within the sequence',
  );
  return sequence(encoding, ite(isEmpty, 0, add(subtract(to, from), 1)), (index) =>
    at(integer(add(asInteger(encoding, index), add(from, -1)))),
  );
}

/** `f @@ g` */
export function merge(encoding: Encoding, f: FunctionValue, g: FunctionValue): Value {
  const at = (argument: Value): Value =>
    branch(
      encoding,
      member(encoding, argument, f.domain),
      () => f.at(argument),
      () => g.at(argument),
    );
  return { kind: 'function', domain: union(encoding, f.domain, g.domain), at };
}
