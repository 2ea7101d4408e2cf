import {
  allOf,
  and,
  atMost,
  booleanIte,
  exists,
  forall,
  iff,
  implies,
  newVariable,
  not,
  or,
  type Sort,
  type Term,
} from '../smt/term.js';
import { flatten } from './abstraction.js';
import {
  equal,
  every,
  isSubset,
  makeSet,
  mapCases,
  member,
  sequence,
  someCase,
  string,
  valueIte,
} from './core.js';
import type { Encoding } from './encoding.js';
import { shapeKey } from './shape.js';
import {
  type FunctionValue,
  type Generator,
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
    const value = symbolicOfShape(encoding, shape, alternativeName(name, shapes, index), args);
    return valueIte(encoding, isAlternative(encoding, name, index, args), value, rest);
  }, undefinedValue);
}

const alternativeName = (name: string, shapes: readonly Shape[], index: number): string =>
  shapes.length === 1 ? name : `${name}|${index}`;

const isAlternative = (encoding: Encoding, name: string, index: number, args: readonly Scalar[]): Term =>
  encoding.apply(`${name}#is${index}`, args, 'Bool');

/**
 * What the shapes say about the symbols of `symbolic(encoding, shapes, name, args)`: no length is negative, and each set
 * is within its superset. Every value of these shapes has a representation that satisfies this, so it is a sound
 * hypothesis. It follows the construction of the symbols and never inspects the value, in which alternatives are merged.
 */
export function representationInvariant(
  encoding: Encoding,
  shapes: readonly Shape[],
  name: string,
  args: readonly Scalar[] = [],
): Term {
  const terms = shapes.map((shape, index) =>
    invariantOfShape(encoding, shape, alternativeName(name, shapes, index), args),
  );
  if (terms.length === 0) return false;
  return terms.reduceRight((rest, term, index) =>
    term === rest ? term : booleanIte(isAlternative(encoding, name, index, args), term, rest),
  );
}

function invariantOfShape(encoding: Encoding, shape: Shape, name: string, args: readonly Scalar[]): Term {
  if (shape.kind === 'scalar') return true;
  if (shape.kind === 'record')
    return allOf(
      [...shape.fields].map(([key, field]) => invariantOfShape(encoding, field, `${name}.${key}`, args)),
    );
  if (shape.kind === 'set') {
    const set = symbolicSet(encoding, shape, name, args);
    const elements = set
      .generators()
      .map(({ variables, guard, value }, index) =>
        forall(
          variables,
          implies(guard, invariantOfElement(encoding, shape.elements[index] as Shape, value)),
        ),
      );
    return and(...elements, shape.superset === undefined || isSubset(encoding, set, shape.superset));
  }
  const { domain, length } = symbolicOfShape(encoding, shape, name, args) as FunctionValue;
  const results = every(encoding, domain, (argument) =>
    someCase(encoding, argument, (key) => {
      const { layout, leaves } = flatten(encoding, [key]);
      return representationInvariant(encoding, shape.range, `${name}${layout}`, [...args, ...leaves]);
    }),
  );
  return and(length === undefined || atMost(0, length), results);
}

/** The representation invariant of the boxes in a {@link genericValue}. */
function invariantOfElement(encoding: Encoding, shape: Shape, value: Value): Term {
  if (shape.kind === 'record' && value.kind === 'record')
    return allOf(
      [...shape.fields].map(([key, field]) =>
        invariantOfElement(encoding, field, value.fields.get(key) as Value),
      ),
    );
  if (!('box' in value)) return true;
  const { sort, index } = value.box;
  return invariantOfShape(encoding, shape, contentName(sort), [scalar(sort, index)]);
}

/** The name of the symbols that represent the content of a box. */
const contentName = (sort: Sort): string => `${sort.slice(sort.indexOf(':') + 1)}#content`;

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
    const value = symbolic(encoding, shapes, contentName(sort), [scalar(sort, index)]);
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
