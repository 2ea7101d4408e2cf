// Equality, membership and conditionals on symbolic values. They are mutually recursive.
import {
  add,
  allOf,
  and,
  anyOf,
  atMost,
  booleanIte,
  conjuncts,
  equals,
  exists,
  iff,
  is,
  ite,
  keyOf,
  literal,
  newVariable,
  not,
  or,
  type Sort,
  same,
  subtract,
  type Term,
} from '../smt/term.js';
import { uninterpreted } from './abstraction.js';
import type { Encoding } from './encoding.js';
import { shapesOf } from './shape.js';
import {
  boolean,
  type FunctionValue,
  type Generator,
  haveSameFields,
  integer,
  isAtom,
  mapFields,
  opaqueSort,
  type RecordValue,
  type Scalar,
  type SetValue,
  scalar,
  undefinedValue,
  type Value,
} from './value.js';

export const string = (text: string): Scalar => scalar('String', literal('String', text));

/** Reports an undefined operation, and returns the undefined value. `description` states the violated precondition. */
export function fail(encoding: Encoding, description: string): Value {
  encoding.require(false, description);
  return undefinedValue;
}

/** A conjunction that is evaluated from left to right, as in TLC: each operand may rely on the earlier ones. */
export function conjoin<T>(encoding: Encoding, items: Iterable<T>, evaluate: (item: T) => Term): Term {
  let result: Term = true;
  for (const item of items) {
    if (result === false) break;
    result = and(
      result,
      encoding.withGuard([], result, () => evaluate(item)),
    );
  }
  return result;
}

export function disjoin<T>(encoding: Encoding, items: Iterable<T>, evaluate: (item: T) => Term): Term {
  return not(conjoin(encoding, items, (item) => not(evaluate(item))));
}

export function shortCircuitAnd(encoding: Encoding, first: Term, second: () => Term): Term {
  return first !== false && and(first, encoding.withGuard([], first, second));
}

/** Applies an operation to each case of a union. */
export function mapCases(encoding: Encoding, value: Value, operate: (value: Value) => Value): Value {
  if (value.kind === 'undefined') return value;
  if (value.kind !== 'union') return operate(value);
  return value.cases
    .map(([guard, item]) => [guard, encoding.withGuard([], guard, () => operate(item))] as const)
    .reduceRight<Value>((rest, [guard, result]) => valueIte(encoding, guard, result, rest), undefinedValue);
}

/** Whether `test` holds for the case of a union whose guard is true. False for the undefined value. */
export function someCase(encoding: Encoding, value: Value, test: (value: Value) => Term): Term {
  if (value.kind !== 'union') return value.kind !== 'undefined' && test(value);
  return anyOf(value.cases.map(([guard, item]) => shortCircuitAnd(encoding, guard, () => test(item))));
}

/** IF, which evaluates only the branches that can be taken. */
export function branch(encoding: Encoding, condition: Term, a: () => Value, b: () => Value): Value {
  if (typeof condition === 'boolean') return condition ? a() : b();
  return valueIte(
    encoding,
    condition,
    encoding.withGuard([], condition, a),
    encoding.withGuard([], not(condition), b),
  );
}

const isFunction = (value: Value): value is FunctionValue | RecordValue =>
  value.kind === 'function' || (value.kind === 'record' && value.isTuple);

const casesOf = (guard: Term, value: Value): (readonly [Term, Value])[] =>
  value.kind === 'union' ? value.cases.map(([inner, item]) => [and(guard, inner), item]) : [[guard, value]];

/** `a` if the condition holds, and `b` otherwise. */
export function valueIte(encoding: Encoding, condition: Term, a: Value, b: Value): Value {
  if (condition === true || b.kind === 'undefined' || a === b) return a;
  if (condition === false || a.kind === 'undefined') return b;
  if (a.kind === 'scalar' && b.kind === 'scalar' && a.sort === b.sort)
    return a.sort === 'Bool'
      ? boolean(booleanIte(condition, a.term, b.term))
      : scalar(a.sort, ite(condition, a.term, b.term));
  if (isAtom(a) && isAtom(b)) encoding.merge(a.sort, b.sort);
  if (a.kind === 'set' && b.kind === 'set') return setIte(encoding, condition, a, b);
  if (a.kind === 'record' && b.kind === 'record' && haveSameFields(a, b)) {
    const fields = mapFields(a.fields, (field, name) =>
      valueIte(encoding, condition, field, b.fields.get(name) as Value),
    );
    return { ...a, fields };
  }
  if (isFunction(a) && isFunction(b) && (a.kind === 'function' || b.kind === 'function')) {
    const [f, g] = [asFunction(encoding, a), asFunction(encoding, b)];
    const at = (x: Value): Value =>
      branch(
        encoding,
        condition,
        () => f.at(x),
        () => g.at(x),
      );
    if (f.length !== undefined && g.length !== undefined)
      return sequence(encoding, ite(condition, f.length, g.length), at);
    return { kind: 'function', domain: valueIte(encoding, condition, f.domain, g.domain) as SetValue, at };
  }
  const cases = [...casesOf(condition, a), ...casesOf(not(condition), b)];
  return { kind: 'union', cases: cases.filter(([guard]) => guard !== false) };
}

function setIte(encoding: Encoding, condition: Term, a: SetValue, b: SetValue): SetValue {
  const both = <T>(evaluate: (set: SetValue, guard: Term) => T): [T, T] => [
    encoding.withGuard([], condition, () => evaluate(a, condition)),
    encoding.withGuard([], not(condition), () => evaluate(b, not(condition))),
  ];
  return {
    kind: 'set',
    generators: () =>
      both((set, guard) =>
        set.generators().map((item) => ({ ...item, guard: and(guard, item.guard) })),
      ).flat(),
    has: (value) => booleanIte(condition, ...both((set) => member(encoding, value, set))),
    shapes: () => [...a.shapes(), ...b.shapes()],
    isFinite: () => booleanIte(condition, ...both((set) => set.isFinite())),
    size: (sizeOf) => ite(condition, ...both(sizeOf)),
  };
}

// Tag fields (string literals) are compared first, because records with different tags may have fields that cannot be compared.
const tagRank = ([, field]: readonly [string, Value]): number =>
  Number(field.kind === 'scalar' && is('literal', field.term));

export function equal(encoding: Encoding, a: Value, b: Value): Term {
  if (a.kind === 'union' || a.kind === 'undefined')
    return someCase(encoding, a, (item) => equal(encoding, item, b));
  if (b.kind === 'union' || b.kind === 'undefined')
    return someCase(encoding, b, (item) => equal(encoding, a, item));
  if (a === b || haveSameBox(a, b)) return true;
  if (a.kind === 'scalar' && b.kind === 'scalar' && a.sort === b.sort)
    return a.sort === 'Bool' ? iff(a.term, b.term) : equals(a.term, b.term);
  if (isAtom(a)) return equalToAtom(encoding, a, b);
  if (isAtom(b)) return equalToAtom(encoding, b, a);
  if (a.kind === 'set' && b.kind === 'set') return equalSets(encoding, a, b);
  if (a.kind === 'record' && b.kind === 'record') {
    const fields = [...a.fields].sort((x, y) => tagRank(y) - tagRank(x) || (x[0] < y[0] ? -1 : 1));
    return (
      haveSameFields(a, b) &&
      conjoin(encoding, fields, ([name, field]) => equal(encoding, field, b.fields.get(name) as Value))
    );
  }
  if (a.kind === 'scalar' || a.kind === 'set' || b.kind === 'scalar' || b.kind === 'set') {
    fail(encoding, 'the compared values have the same type');
    return false;
  }
  const [f, g] = [asFunction(encoding, a), asFunction(encoding, b)];
  const sameDomain =
    f.length !== undefined && g.length !== undefined
      ? equals(f.length, g.length)
      : equal(encoding, f.domain, g.domain);
  return shortCircuitAnd(encoding, sameDomain, () =>
    every(encoding, f.domain, (x) => equal(encoding, f.at(x), g.at(x))),
  );
}

function equalSets(encoding: Encoding, a: SetValue, b: SetValue): Term {
  if (a.interval === undefined || b.interval === undefined)
    return and(isSubset(encoding, a, b), isSubset(encoding, b, a));
  const [[i, j], [k, l]] = [a.interval, b.interval];
  return or(and(equals(i, k), equals(j, l)), and(not(atMost(i, j)), not(atMost(k, l))));
}

/** A box is a first-order handle for a set or a function. Values with the same box are equal. */
function haveSameBox(a: Value, b: Value): boolean {
  return 'box' in a && 'box' in b && a.box.sort === b.box.sort && same(a.box.index, b.box.index);
}

/** An atom (a value of unknown structure) may be any value, so its equality with a value of another type is uninterpreted. */
function equalToAtom(encoding: Encoding, atom: Scalar, other: Value): Term {
  if (isAtom(other)) encoding.merge(atom.sort, other.sort);
  if (atom.sort === opaqueSort && other.kind === 'set')
    return equal(encoding, opaqueSet(encoding, atom), other);
  return uninterpreted(encoding, mixedEquality, [atom, other], 'Bool');
}

/** The name of the uninterpreted predicate for equality between an atom and a value of another type. */
export const mixedEquality = 'equals$';

/** Builds a set from its generators, and derives the other operations unless they are given. */
export function makeSet(
  encoding: Encoding,
  parts: Pick<SetValue, 'generators'> & Partial<SetValue>,
): SetValue {
  const set: SetValue = {
    kind: 'set',
    has: (value) => memberByGenerators(encoding, value, set),
    shapes: () =>
      encoding.unchecked(() => set.generators().flatMap(({ value }) => shapesOf(encoding, value))),
    isFinite: () => unknownFiniteness(encoding, set),
    ...parts,
  };
  return set;
}

export function unknownFiniteness(encoding: Encoding, set: SetValue): Term {
  return uninterpreted(encoding, 'finite$', [set], 'Bool');
}

/** Calls `evaluate` on the symbolic element of each of a set's generators. A generator is `{value : variables, guard}`. */
export function forEachGenerator<T>(
  encoding: Encoding,
  set: SetValue,
  evaluate: (element: Value, generator: Generator) => T,
): readonly T[] {
  return set
    .generators()
    .filter(({ guard }) => guard !== false)
    .map((generator) =>
      encoding.withGuard(generator.variables, generator.guard, () => evaluate(generator.value, generator)),
    );
}

export function some(encoding: Encoding, set: SetValue, test: (element: Value, guard: Term) => Term): Term {
  return anyOf(
    forEachGenerator(encoding, set, (element, { variables, guard }) =>
      exists(variables, and(guard, test(element, guard))),
    ),
  );
}

export function every(encoding: Encoding, set: SetValue, test: (element: Value) => Term): Term {
  return not(
    some(encoding, set, (element, guard) => {
      const known = new Set(conjuncts(guard).map(keyOf));
      return not(allOf(conjuncts(test(element)).filter((part) => !known.has(keyOf(part)))));
    }),
  );
}

export function member(encoding: Encoding, value: Value, set: SetValue): Term {
  return someCase(encoding, value, set.has);
}

/**
 * Membership according to the set's generators. Axioms use this instead of `has`, because they must hold even where the
 * set is undefined, in which case `has` may disagree with the generators.
 */
export function memberByGenerators(encoding: Encoding, value: Value, set: SetValue): Term {
  return some(encoding, set, (element) => equal(encoding, element, value));
}

export function isSubset(encoding: Encoding, a: SetValue, b: SetValue): Term {
  return a === b || every(encoding, a, (element) => member(encoding, element, b));
}

export function enumeratedSet(encoding: Encoding, elements: readonly Value[]): SetValue {
  const isDuplicate = (element: Value, index: number): Term =>
    anyOf(elements.slice(0, index).map((earlier) => equal(encoding, earlier, element)));
  return makeSet(encoding, {
    generators: () => elements.map((value) => ({ variables: [], guard: true, value })),
    isFinite: () => true,
    size: () =>
      elements.reduce<Term>((sum, element, index) => add(sum, ite(isDuplicate(element, index), 0, 1)), 0),
  });
}

/** The elements of a sort that satisfy a guard. */
export function setOfSort(
  encoding: Encoding,
  sort: Sort,
  guard: (term: Term) => Term,
  parts: Partial<SetValue>,
): SetValue {
  const generators = (): readonly Generator[] => {
    const variable = newVariable('x', sort);
    return [{ variables: [variable], guard: guard(variable), value: scalar(sort, variable) }];
  };
  return makeSet(encoding, { generators, ...parts });
}

export function interval(encoding: Encoding, from: Term, to: Term): SetValue {
  const isEmpty = not(atMost(from, to));
  return setOfSort(encoding, 'Int', (term) => isEmpty !== true && and(atMost(from, term), atMost(term, to)), {
    interval: [from, to],
    isFinite: () => true,
    size: () => ite(isEmpty, 0, add(subtract(to, from), 1)),
  });
}

/** Treats an atom as a set with unknown elements. In TLA+ every value is a set. */
function opaqueSet(encoding: Encoding, atom: Value): SetValue {
  const has = (value: Value): Term => uninterpreted(encoding, 'in$', [value, atom], 'Bool');
  return setOfSort(encoding, opaqueSort, (term) => has(scalar(opaqueSort, term)), { has });
}

export function asSet(encoding: Encoding, value: Value): SetValue {
  const result = mapCases(encoding, value, (item) => {
    if (item.kind === 'set') return item;
    if (!isAtom(item) || (value.kind === 'union' && item.sort !== opaqueSort))
      return fail(encoding, 'the value is a set');
    return item.constant === undefined
      ? opaqueSet(encoding, item)
      : encoding.recordUse('sets', item.constant);
  });
  return result.kind === 'set' ? result : enumeratedSet(encoding, []);
}

export function sequence(encoding: Encoding, length: Term, at: FunctionValue['at']): FunctionValue {
  return { kind: 'function', length, domain: interval(encoding, 1, length), at };
}

export function fieldKey({ isTuple }: RecordValue, name: string): Value {
  return isTuple ? integer(Number(name)) : string(name);
}

export function asFunction(encoding: Encoding, value: FunctionValue | RecordValue): FunctionValue {
  if (value.kind === 'function') return value;
  const at = (argument: Value): Value =>
    [...value.fields].reduceRight<Value>(
      (rest, [name, field]) =>
        valueIte(encoding, equal(encoding, argument, fieldKey(value, name)), field, rest),
      undefinedValue,
    );
  if (value.isTuple) return sequence(encoding, value.fields.size, at);
  return { kind: 'function', domain: enumeratedSet(encoding, [...value.fields.keys()].map(string)), at };
}

export function asBoolean(encoding: Encoding, value: Value): Term {
  return someCase(encoding, value, (item) => {
    if (item.kind === 'scalar' && item.sort === 'Bool') return item.term;
    if (isAtom(item)) return equal(encoding, item, boolean(true));
    fail(encoding, 'the value is a Boolean');
    return false;
  });
}

export function asInteger(encoding: Encoding, value: Value): Term {
  const result = mapCases(encoding, value, (item) =>
    item.kind === 'scalar' && item.sort === 'Int' ? item : fail(encoding, 'the value is an integer'),
  );
  if (isAtom(value)) {
    const constant = value.constant ?? /^atom:in:(.+)/.exec(value.sort)?.[1];
    if (constant !== undefined) encoding.recordUse('integers', constant);
  }
  return result.kind === 'scalar' ? result.term : 0;
}
