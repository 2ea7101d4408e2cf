import { allOf, and, anyOf, atMost, type Term } from '../smt/term.js';
import { asFunction, equal, every, interval, isSubset, shortCircuitAnd, someCase, string } from './core.js';
import type { Encoding } from './encoding.js';
import { lengthsOf } from './sets.js';
import {
  type FunctionValue,
  haveSameFields,
  integer,
  isAtom,
  isAtomSort,
  type Shape,
  type Value,
} from './value.js';

/**
 * A sufficient condition for a value to have one of these shapes, so that `symbolic` can represent it. It may be false
 * for a value that has the shape, so it is sound only as a goal or as the premise of an axiom. The corresponding
 * hypothesis is `representationInvariant`.
 */
export function fitsShapes(encoding: Encoding, value: Value, shapes: readonly Shape[]): Term {
  return someCase(encoding, value, (item) => anyOf(shapes.map((shape) => fitsShape(encoding, item, shape))));
}

function fitsShape(encoding: Encoding, value: Value, shape: Shape): Term {
  if (shape.kind === 'scalar') {
    if (isAtom(value) && isAtomSort(shape.sort) && value.sort !== shape.sort)
      encoding.merge(value.sort, shape.sort);
    if (value.kind !== 'scalar' || value.sort !== shape.sort) return false;
    return shape.text === undefined || equal(encoding, value, string(shape.text));
  }
  if (shape.kind === 'record') return fitsRecord(encoding, value, shape);
  if (shape.kind === 'set') {
    if (value.kind !== 'set') return false;
    const elementsConform = every(encoding, value, (element) =>
      fitsShapes(encoding, element, shape.elements),
    );
    return and(elementsConform, shape.superset === undefined || isSubset(encoding, value, shape.superset));
  }
  if (value.kind !== 'function' && value.kind !== 'record') return false;
  const f = asFunction(encoding, value);
  return shortCircuitAnd(encoding, domainConforms(encoding, f, shape), () =>
    every(encoding, f.domain, (key) => fitsShapes(encoding, f.at(key), shape.range)),
  );
}

function fitsRecord(encoding: Encoding, value: Value, shape: Extract<Shape, { kind: 'record' }>): Term {
  const fieldsConform = (fieldOf: (name: string) => Value): Term =>
    allOf([...shape.fields].map(([name, field]) => fitsShapes(encoding, fieldOf(name), [field])));
  if (value.kind === 'record')
    return haveSameFields(value, shape) && fieldsConform((name) => value.fields.get(name) as Value);
  // A tuple becomes a function when it is one of several alternatives.
  if (value.kind !== 'function' || !shape.isTuple) return false;
  const hasIndices = hasDomain(encoding, value, interval(encoding, 1, shape.fields.size));
  return shortCircuitAnd(encoding, hasIndices, () =>
    fieldsConform((name) => value.at(integer(Number(name)))),
  );
}

function domainConforms(
  encoding: Encoding,
  f: FunctionValue,
  shape: Extract<Shape, { range: unknown }>,
): Term {
  if (shape.kind === 'function')
    return shape.domain === undefined
      ? every(encoding, f.domain, (key) => fitsShapes(encoding, key, shape.keys))
      : hasDomain(encoding, f, shape.domain);
  if (f.length !== undefined) return atMost(0, f.length);
  return ifComparable(encoding, () => lengthsOf(encoding, f).isNonEmpty);
}

const hasDomain = (encoding: Encoding, f: FunctionValue, domain: Value): Term =>
  ifComparable(encoding, () => equal(encoding, f.domain, domain));

/** A comparison that is false, and not an error, where it is undefined: the value may still fit another alternative. */
function ifComparable(encoding: Encoding, compare: () => Term): Term {
  const [term, isDefined] = encoding.isolated(compare);
  return and(isDefined, term);
}
