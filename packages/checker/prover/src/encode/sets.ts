import { add, allOf, and, atMost, cartesianProduct, ite, not, or, subtract, type Term } from '../smt/term.js';
import { uninterpreted } from './abstraction.js';
import {
  asFunction,
  asInteger,
  asSet,
  conjoin,
  disjoin,
  equal,
  every,
  forEachGenerator,
  interval,
  isSubset,
  makeSet,
  member,
  memberByGenerators,
  mixedEquality,
  setOfSort,
  shortCircuitAnd,
  some,
  unknownFiniteness,
} from './core.js';
import type { Encoding } from './encoding.js';
import { functionShape, ifNoFreeVariables, joinShapes, recordShapes } from './shape.js';
import { genericValue } from './symbolic.js';
import { type FunctionValue, haveSameFields, isAtom, mapFields, type SetValue, type Value } from './value.js';

export function filter(encoding: Encoding, set: SetValue, test: (element: Value) => Term): SetValue {
  const result = makeSet(encoding, {
    generators: () =>
      forEachGenerator(encoding, set, (element, generator) => ({
        ...generator,
        guard: and(generator.guard, test(element)),
      })),
    has: (value) => shortCircuitAnd(encoding, member(encoding, value, set), () => test(value)),
    shapes: set.shapes,
    isFinite: (): Term => finiteIf(encoding, set.isFinite(), result),
    superset: set.superset ?? set,
  });
  return result;
}

/** Finiteness, given a sufficient condition for it. */
function finiteIf(encoding: Encoding, sufficient: Term, set: SetValue): Term {
  return sufficient === true || or(sufficient, unknownFiniteness(encoding, set));
}

/** `UNION {image(x) : x \in set}` */
export function flatMap(encoding: Encoding, set: SetValue, image: (element: Value) => SetValue): SetValue {
  const result = makeSet(encoding, {
    generators: () =>
      forEachGenerator(encoding, set, (element, outer) =>
        image(element)
          .generators()
          .map(({ variables, guard, value }) => ({
            variables: [...outer.variables, ...variables],
            guard: and(outer.guard, guard),
            value,
          })),
      ).flat(),
    isFinite: (): Term =>
      finiteIf(
        encoding,
        and(
          set.isFinite(),
          every(encoding, set, (element) => image(element).isFinite()),
        ),
        result,
      ),
  });
  return result;
}

/**
 * Eagerly generates the well-definedness conditions of a set's elements. An undefined element has no shape (inferred
 * type), so it would otherwise be dropped silently wherever only the set's shapes are used.
 */
export function checkElements(set: SetValue): SetValue {
  set.generators();
  return set;
}

export function unionOfElements(encoding: Encoding, sets: SetValue): SetValue {
  return {
    ...checkElements(flatMap(encoding, sets, (element) => asSet(encoding, element))),
    has: (value) => some(encoding, sets, (element) => member(encoding, value, asSet(encoding, element))),
  };
}

/** The element of a singleton literal, `{e}`. */
function onlyElement(set: SetValue): Value | undefined {
  const [first, second] = set.generators();
  return second === undefined && first?.guard === true && first.variables.length === 0
    ? first.value
    : undefined;
}

export function union(encoding: Encoding, a: SetValue, b: SetValue): SetValue {
  return makeSet(encoding, {
    generators: () => [...a.generators(), ...b.generators()],
    has: (value) => disjoin(encoding, [a, b], (set) => member(encoding, value, set)),
    shapes: () => [...a.shapes(), ...b.shapes()],
    isFinite: () => and(a.isFinite(), b.isFinite()),
    parts: [a, b],
    size: (sizeOf): Term => {
      const added = onlyElement(b);
      if (added !== undefined) return add(sizeOf(a), ite(member(encoding, added, a), 0, 1));
      return add(sizeOf(a), sizeOf(difference(encoding, b, a)));
    },
  });
}

export function difference(encoding: Encoding, a: SetValue, b: SetValue): SetValue {
  const result = filter(encoding, a, (element) => not(member(encoding, element, b)));
  // If the difference is finite and `b` has one element, `a` is finite too, so `sizeOf(a)` is defined.
  const size: SetValue['size'] = (sizeOf) => {
    const removed = onlyElement(b);
    return removed === undefined
      ? sizeOf(result)
      : subtract(sizeOf(a), ite(member(encoding, removed, a), 1, 0));
  };
  return { ...result, size };
}

/** `[a : S, b : T]` or `S \X T`. */
export function recordSet(
  encoding: Encoding,
  isTuple: boolean,
  sets: ReadonlyMap<string, SetValue>,
): SetValue {
  const names = [...sets.keys()];
  const factors = [...sets.values()];
  const result = makeSet(encoding, {
    generators: () =>
      cartesianProduct(factors.map((set) => set.generators())).map((parts) => ({
        variables: parts.flatMap(({ variables }) => variables),
        guard: allOf(parts.map(({ guard }) => guard)),
        value: {
          kind: 'record',
          isTuple,
          fields: new Map(parts.map(({ value }, index) => [names[index] as string, value])),
        },
      })),
    has: (value): Term => {
      if (value.kind !== 'record') return memberByGenerators(encoding, value, result);
      return (
        haveSameFields(value, { isTuple, fields: sets }) &&
        conjoin(encoding, sets, ([name, set]) => member(encoding, value.fields.get(name) as Value, set))
      );
    },
    shapes: () =>
      recordShapes(
        encoding,
        isTuple,
        mapFields(sets, (set) => set.shapes()),
      ),
    isFinite: (): Term => finiteIf(encoding, allOf(factors.map((set) => set.isFinite())), result),
  });
  return result;
}

/**
 * A set of sets or of functions, defined by a membership predicate. A quantifier over it ranges over first-order handles
 * for its elements (see `Box`).
 */
function higherOrderSet(
  encoding: Encoding,
  { shapes, has }: Pick<SetValue, 'shapes' | 'has'>,
  isFinite: () => Term,
): SetValue {
  const result = makeSet(encoding, {
    generators: () =>
      shapes().map((shape) => {
        const { variables, value } = genericValue(encoding, shape);
        return { variables, guard: encoding.withGuard(variables, true, () => has(value)), value };
      }),
    // An atom may equal a value of any type, so its membership is uninterpreted.
    has: (value): Term =>
      isAtom(value)
        ? uninterpreted(encoding, `${mixedEquality}.element`, [value, result], 'Bool')
        : has(value),
    shapes,
    isFinite: (): Term => finiteIf(encoding, isFinite(), result),
  });
  return result;
}

export function powerSet(encoding: Encoding, set: SetValue): SetValue {
  const shapes: SetValue['shapes'] = () => [
    { kind: 'set', elements: joinShapes(encoding, set.shapes()), superset: ifNoFreeVariables(encoding, set) },
  ];
  return higherOrderSet(
    encoding,
    { shapes, has: (value) => isSubset(encoding, asSet(encoding, value), set) },
    set.isFinite,
  );
}

function testFunction(encoding: Encoding, value: Value, test: (f: FunctionValue) => Term): Term {
  if (value.kind === 'function' || value.kind === 'record') return test(asFunction(encoding, value));
  encoding.require(false, 'the value is a function');
  return false;
}

export function functionSet(encoding: Encoding, domain: SetValue, range: SetValue): SetValue {
  const has = (value: Value): Term =>
    testFunction(encoding, value, (f) =>
      shortCircuitAnd(encoding, and(hasValidLength(f), equal(encoding, f.domain, domain)), () =>
        // A sequence's own domain is equal, and keeps the `n` of `\E n : f \in [1..n -> S]` out of the quantifier.
        every(encoding, f.length === undefined ? domain : f.domain, (key) =>
          member(encoding, f.at(key), range),
        ),
      ),
    );
  const shapes: SetValue['shapes'] = () => [
    functionShape(encoding, domain, joinShapes(encoding, range.shapes())),
  ];
  return higherOrderSet(encoding, { shapes, has }, () => and(domain.isFinite(), range.isFinite()));
}

/** The length of a symbolic sequence is an unconstrained integer, so it must be asserted to be non-negative. */
const hasValidLength = ({ length }: FunctionValue): Term => length === undefined || atMost(0, length);

export function sequenceSet(encoding: Encoding, range: SetValue): SetValue {
  const has = (value: Value): Term =>
    testFunction(encoding, value, (f) => {
      const isSequence = f.length === undefined ? lengthsOf(encoding, f).isNonEmpty : hasValidLength(f);
      return shortCircuitAnd(encoding, isSequence, () =>
        every(encoding, f.domain, (key) => member(encoding, f.at(key), range)),
      );
    });
  const shapes: SetValue['shapes'] = () => [
    { kind: 'sequence', range: joinShapes(encoding, range.shapes()) },
  ];
  return higherOrderSet(encoding, { shapes, has }, () => every(encoding, range, () => false));
}

/** `{n \in Nat : DOMAIN f = 1..n}`, which has at most one element. */
export function lengthsOf(
  encoding: Encoding,
  f: FunctionValue,
): { readonly set: SetValue; readonly isNonEmpty: Term } {
  const naturals = setOfSort(encoding, 'Int', (term) => atMost(0, term), {});
  const set = filter(encoding, naturals, (n) =>
    equal(encoding, f.domain, interval(encoding, 1, asInteger(encoding, n))),
  );
  return { set, isNonEmpty: f.domain.interval?.[0] === 1 || some(encoding, set, () => true) };
}

export function product(encoding: Encoding, sets: readonly SetValue[]): SetValue {
  return recordSet(encoding, true, new Map(sets.map((set, index) => [String(index + 1), set])));
}
