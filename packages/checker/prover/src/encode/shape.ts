import { cartesianProduct, freeIn, is, keyOf } from '../smt/term.js';
import { structuralTerm } from './abstraction.js';
import type { Encoding } from './encoding.js';
import { haveSameFields, isAtomSort, mapFields, type SetValue, type Shape, type Value } from './value.js';

/** Records with several fields of mixed type have exponentially many shapes. */
const maxShapes = 256;

/** The shapes (structural types) that a symbolic value can have. A list of shapes denotes their union. */
export function shapesOf(encoding: Encoding, value: Value): readonly Shape[] {
  switch (value.kind) {
    case 'scalar':
      return [
        { kind: 'scalar', sort: value.sort, text: is('literal', value.term) ? value.term.text : undefined },
      ];
    case 'record':
      return recordShapes(
        encoding,
        value.isTuple,
        mapFields(value.fields, (field) => shapesOf(encoding, field)),
      );
    case 'set':
      return [{ kind: 'set', elements: joinShapes(encoding, value.shapes()) }];
    case 'function': {
      const results = encoding.unchecked(() =>
        value.domain.generators().flatMap(({ value: key }) => shapesOf(encoding, value.at(key))),
      );
      const range = joinShapes(encoding, results);
      return [
        value.length === undefined
          ? functionShape(encoding, value.domain, range)
          : { kind: 'sequence', range },
      ];
    }
    case 'union':
      return joinShapes(
        encoding,
        value.cases.flatMap(([, item]) => shapesOf(encoding, item)),
      );
    default:
      return [];
  }
}

export function recordShapes(
  encoding: Encoding,
  isTuple: boolean,
  fields: ReadonlyMap<string, readonly Shape[]>,
): readonly Shape[] {
  const names = [...fields.keys()];
  const lists = [...fields.values()].map((shapes) => joinShapes(encoding, shapes));
  if (lists.reduce((count, { length }) => count * length, 1) > maxShapes)
    encoding.unsupported('a record with this many fields of mixed type');
  return cartesianProduct(lists).map((shapes) => ({
    kind: 'record',
    isTuple,
    fields: new Map(shapes.map((shape, index) => [names[index] as string, shape])),
  }));
}

export function functionShape(encoding: Encoding, domain: SetValue, range: readonly Shape[]): Shape {
  const fixed = ifNoFreeVariables(encoding, domain);
  // `[1..0 -> S]` is a set of sequences too, so that its union with `[1..n -> S]` has one shape.
  const [from, to] = domain.interval ?? [];
  if (from === 1 && (fixed === undefined || to === 0)) return { kind: 'sequence', range };
  return { kind: 'function', domain: fixed, keys: joinShapes(encoding, domain.shapes()), range };
}

/**
 * Returns the set if it has no free variables. A shape may refer only to such sets, because shapes are also used
 * outside the quantifiers that bind those variables.
 */
export function ifNoFreeVariables(encoding: Encoding, set: SetValue): SetValue | undefined {
  return freeIn(encoding.unchecked(() => structuralTerm(encoding, set))).length === 0 ? set : undefined;
}

/** A structural key: sets that were built in the same way have the same key. */
export function setKey(encoding: Encoding, set: SetValue | undefined): string {
  return set === undefined ? '' : keyOf(encoding.unchecked(() => structuralTerm(encoding, set)));
}

/** A canonical key for a list of shapes. */
export function shapeKey(encoding: Encoding, shapes: readonly Shape[]): string {
  const write = (shape: Shape): unknown => {
    if (shape.kind === 'scalar') return [shape.sort, shape.text];
    if (shape.kind === 'record') return [shape.isTuple, ...mapFields(shape.fields, write)];
    if (shape.kind === 'set') return ['set', setKey(encoding, shape.superset), shape.elements.map(write)];
    if (shape.kind === 'sequence') return ['sequence', shape.range.map(write)];
    return ['function', setKey(encoding, shape.domain), shape.keys.map(write), shape.range.map(write)];
  };
  return JSON.stringify(shapes.map(write));
}

/** Merges the shapes that can share a representation. The result covers every value that the input does. */
export function joinShapes(encoding: Encoding, shapes: readonly Shape[]): readonly Shape[] {
  let joined: readonly Shape[] = [];
  for (const shape of shapes) {
    let [merged, position] = [shape, joined.length];
    const unmerged = joined.filter((other, index) => {
      const both = join(encoding, other, merged);
      if (both !== undefined) [merged, position] = [both, Math.min(position, index)];
      return both === undefined;
    });
    joined = unmerged.toSpliced(position, 0, merged);
  }
  return joined;
}

function join(encoding: Encoding, a: Shape, b: Shape): Shape | undefined {
  const both = (x: readonly Shape[], y: readonly Shape[]): readonly Shape[] =>
    joinShapes(encoding, [...x, ...y]);
  const common = (x: SetValue | undefined, y: SetValue | undefined): SetValue | undefined =>
    x === y || setKey(encoding, x) === setKey(encoding, y) ? x : undefined;
  if (a.kind === 'scalar' && b.kind === 'scalar') {
    if (a.sort === b.sort) return { ...a, text: a.text === b.text ? a.text : undefined };
    return isAtomSort(a.sort) && isAtomSort(b.sort) ? encoding.merge(a.sort, b.sort) : undefined;
  }
  if (a.kind === 'record' && b.kind === 'record') return joinRecords(encoding, a, b);
  if (a.kind === 'set' && b.kind === 'set')
    return { kind: 'set', elements: both(a.elements, b.elements), superset: common(a.superset, b.superset) };
  if (a.kind === 'function' && b.kind === 'function')
    return {
      ...a,
      domain: common(a.domain, b.domain),
      keys: both(a.keys, b.keys),
      range: both(a.range, b.range),
    };
  if (b.kind === 'record') return join(encoding, b, a);
  if (b.kind === 'sequence' && a.kind === 'sequence') return { ...b, range: both(a.range, b.range) };
  if (a.kind !== 'record' || !a.isTuple) return undefined;
  if (b.kind === 'sequence') return { ...b, range: both([...a.fields.values()], b.range) };
  return b.kind === 'function' && a.fields.size === 0 ? { ...b, domain: undefined } : undefined;
}

type RecordShape = Extract<Shape, { kind: 'record' }>;

const tagOf = (shape: Shape | undefined): string | undefined =>
  shape?.kind === 'scalar' ? shape.text : undefined;

/** Records with different string tags, such as message types, are not merged: each gets its own SMT relation. */
function joinRecords(encoding: Encoding, a: RecordShape, b: RecordShape): Shape | undefined {
  if (!haveSameFields(a, b)) return undefined;
  const differsInTag = [...a.fields].some(([name, field]) => {
    const [x, y] = [tagOf(field), tagOf(b.fields.get(name))];
    return x !== undefined && y !== undefined && x !== y;
  });
  if (differsInTag) return undefined;
  const fields = mapFields(a.fields, (field, name) => join(encoding, field, b.fields.get(name) as Shape));
  return [...fields.values()].includes(undefined)
    ? undefined
    : { ...a, fields: fields as RecordShape['fields'] };
}

/**
 * Generalizes the shapes of one state to all states. It drops domains and supersets that are not constant, and the
 * values of strings outside sets.
 */
export function generalize(
  encoding: Encoding,
  shapes: readonly Shape[],
  isConstant: (set: SetValue) => boolean,
): readonly Shape[] {
  const keepIfConstant = (set: SetValue | undefined): SetValue | undefined =>
    set && isConstant(set) ? set : undefined;
  const generalizeAll = (list: readonly Shape[], keepsTags: boolean): readonly Shape[] =>
    joinShapes(
      encoding,
      list.map((shape) => generalizeShape(shape, keepsTags)),
    );
  const generalizeShape = (shape: Shape, keepsTags: boolean): Shape => {
    if (shape.kind === 'scalar') return keepsTags ? shape : { ...shape, text: undefined };
    if (shape.kind === 'record')
      return { ...shape, fields: mapFields(shape.fields, (field) => generalizeShape(field, keepsTags)) };
    if (shape.kind === 'set')
      return {
        ...shape,
        elements: generalizeAll(shape.elements, true),
        superset: keepIfConstant(shape.superset),
      };
    const range = generalizeAll(shape.range, false);
    return shape.kind === 'sequence'
      ? { ...shape, range }
      : { ...shape, domain: keepIfConstant(shape.domain), keys: generalizeAll(shape.keys, true), range };
  };
  return generalizeAll(shapes, false);
}
