import {
  allOf,
  and,
  anyOf,
  atMost,
  exists,
  forall,
  iff,
  newVariable,
  not,
  or,
  type Sort,
  type Term,
} from '../smt/term.js';
import { flatten } from './abstraction.js';
import {
  asFunction,
  equal,
  every,
  isSubset,
  makeSet,
  mapCases,
  member,
  sequence,
  shortCircuitAnd,
  someCase,
  string,
  valueIte,
} from './core.js';
import type { Encoding } from './encoding.js';
import { shapeKey } from './shape.js';
import {
  type FunctionValue,
  type Generator,
  haveSameFields,
  isAtom,
  isAtomSort,
  mapFields,
  type Scalar,
  type SetValue,
  type Shape,
  scalar,
  undefinedValue,
  type Value,
} from './value.js';

/**
 * An arbitrary value of one of these shapes, made of uninterpreted symbols. The same name gives the same value.
 *
 * @param args the scalars that the value depends on
 */
export function symbolic(
  encoding: Encoding,
  shapes: readonly Shape[],
  name: string,
  args: readonly Scalar[] = [],
): Value {
  return shapes.reduceRight<Value>((rest, shape, index) => {
    const value = symbolicOfShape(encoding, shape, shapes.length === 1 ? name : `${name}|${index}`, args);
    return valueIte(encoding, encoding.apply(`${name}#is${index}`, args, 'Bool'), value, rest);
  }, undefinedValue);
}

function symbolicOfShape(encoding: Encoding, shape: Shape, name: string, args: readonly Scalar[]): Value {
  if (shape.kind === 'scalar')
    return shape.text === undefined
      ? scalar(shape.sort, encoding.apply(name, args, shape.sort))
      : string(shape.text);
  if (shape.kind === 'record') {
    const fields = mapFields(shape.fields, (field, key) =>
      symbolicOfShape(encoding, field, `${name}.${key}`, args),
    );
    return { kind: 'record', isTuple: shape.isTuple, fields };
  }
  if (shape.kind === 'set') return symbolicSet(encoding, shape, name, args);
  // Each record structure (layout) of the argument gets separate symbols. Each can be interpreted as a part of the actual function.
  const at = (argument: Value): Value =>
    mapCases(encoding, argument, (key) => {
      const { layout, leaves } = flatten(encoding, [key]);
      return symbolic(encoding, shape.range, `${name}${layout}`, [...args, ...leaves]);
    });
  if (shape.kind === 'sequence') return sequence(encoding, encoding.apply(`${name}#length`, args, 'Int'), at);
  const domain =
    shape.domain ?? symbolicSet(encoding, { kind: 'set', elements: shape.keys }, `${name}#domain`, args);
  return { kind: 'function', domain, at };
}

/** Encodes a set as one relation per element shape. A set of messages thus has one relation per message type. */
function symbolicSet(
  encoding: Encoding,
  { elements, superset }: Extract<Shape, { kind: 'set' }>,
  name: string,
  args: readonly Scalar[],
): SetValue {
  return makeSet(encoding, {
    generators: () =>
      elements.map((shape, index) => {
        const relation = `${name}{${index}}`;
        const { variables, value } = genericValue(encoding, shape, relation);
        const columns = variables.map((variable) => scalar(variable.sort, variable));
        return { variables, guard: encoding.apply(relation, [...args, ...columns], 'Bool'), value };
      }),
    shapes: () => elements,
    isFinite: () => or(superset?.isFinite() ?? false, encoding.apply(`${name}#finite`, args, 'Bool')),
    superset,
  });
}

export type GenericValue = Omit<Generator, 'guard'>;

/**
 * A value of the given shape, built from fresh variables. Each set or function in the value is represented by a box: an
 * index in an uninterpreted sort, which is meant to range over all sets or functions of that shape.
 *
 * @param path the prefix for the names of the boxes' sorts. If it is omitted, equal shapes share a sort.
 */
export function genericValue(encoding: Encoding, shape: Shape, path?: string): GenericValue {
  if (shape.kind === 'scalar') {
    if (shape.text !== undefined) return { variables: [], value: string(shape.text) };
    const variable = newVariable(shape.sort.replace(/^atom:\w+:/, '').slice(0, 3), shape.sort);
    return { variables: [variable], value: scalar(shape.sort, variable) };
  }
  if (shape.kind === 'record') {
    const parts = mapFields(shape.fields, (field, name) =>
      genericValue(encoding, field, path && `${path}.${name}`),
    );
    const variables = [...parts.values()].flatMap((part) => part.variables);
    return {
      variables,
      value: { kind: 'record', isTuple: shape.isTuple, fields: mapFields(parts, ({ value }) => value) },
    };
  }
  return genericBox(encoding, [shape], path);
}

export const sharedBoxSort = 'shared:';

export function genericBox(encoding: Encoding, shapes: readonly Shape[], path?: string): GenericValue {
  const symbolPrefix =
    path === undefined
      ? encoding.allocateSymbolPrefix('box', shapeKey(encoding, shapes))
      : { name: path, isNew: false };
  const sort: Sort = `${path === undefined ? sharedBoxSort : 'box:'}${symbolPrefix.name}`;
  const unbox = (index: Term): Value => {
    const value = symbolic(encoding, shapes, `${symbolPrefix.name}#content`, [scalar(sort, index)]);
    return value.kind === 'set' || value.kind === 'function' ? { ...value, box: { sort, index } } : value;
  };
  if (symbolPrefix.isNew && shapes.length === 1 && shapes[0]?.kind === 'set') {
    const term = encoding.unchecked(() => comprehension(encoding, sort, unbox));
    encoding.addAxiom({ prefixes: [symbolPrefix.name], term: true, inFiniteModel: () => term });
  }
  const variable = newVariable('box', sort);
  return { variables: [variable], value: unbox(variable) };
}

/** States that the boxes of a sort represent exactly the subsets of their superset. Only finite model finding needs this. */
function comprehension(encoding: Encoding, sort: Sort, unbox: (index: Term) => Value): Term {
  const [i, j] = [newVariable('box', sort), newVariable('box', sort)];
  const [a, b] = [unbox(i) as SetValue, unbox(j) as SetValue];
  const { superset } = a;
  if (superset === undefined) return true;
  const canToggle = every(encoding, superset, (x) => {
    const differsOnlyInX = every(encoding, superset, (y) =>
      iff(equal(encoding, x, y), not(iff(member(encoding, y, a), member(encoding, y, b)))),
    );
    return exists([j], differsOnlyInX);
  });
  return forall([i], and(isSubset(encoding, a, superset), canToggle));
}

/** Whether a value can be represented by {@link symbolic} with these shapes. False negatives are possible. */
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
  if (shape.kind === 'record') {
    if (value.kind !== 'record' || !haveSameFields(value, shape)) return false;
    return allOf(
      [...shape.fields].map(([name, field]) =>
        fitsShapes(encoding, value.fields.get(name) as Value, [field]),
      ),
    );
  }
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

function domainConforms(
  encoding: Encoding,
  f: FunctionValue,
  shape: Extract<Shape, { range: unknown }>,
): Term {
  if (shape.kind === 'sequence')
    return f.length === undefined ? f.domain.interval?.[0] === 1 : atMost(0, f.length);
  if (shape.domain !== undefined) return equal(encoding, f.domain, shape.domain);
  return every(encoding, f.domain, (key) => fitsShapes(encoding, key, shape.keys));
}
