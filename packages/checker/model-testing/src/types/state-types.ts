import { isArray } from '@synod/state-space/internal';
import type { Json } from '@synod/tla';
import { literal, maxLiterals, primitiveType, propertyName } from './type-text.js';

/** A summary of the values that occur in a variable, or at one path inside it. Its size does not depend on how many there are. */
export interface Shape {
  /** At most `maxLiterals + 1` values of each primitive type. */
  readonly primitives: Map<string, Set<Json>>;
  /** The types without further structure: `number`, `bigint`, and `unknown` for values that are nested too deeply. */
  readonly opaque: Set<string>;
  elements?: Shape;
  map?: { readonly keys: Shape; readonly values: Shape };
  /** The shape at each index of a sequence, keyed by sequence length. Elements of long sequences share one shape. */
  readonly sequences: Map<number, readonly Shape[]>;
  /** The shape of each field of a record variant, keyed by the variant's sorted field names. */
  readonly records: Map<string, Map<string, Shape>>;
}

const maxDepth = 8;
const maxTupleLength = 8;

/** With more distinct field sets than this, objects are typed as a function with a varying domain, not as records. */
const maxVariants = 12;

export function emptyShape(): Shape {
  return { primitives: new Map(), opaque: new Set(), sequences: new Map(), records: new Map() };
}

/** Widens a shape to include a value in the trace format. `{"#number": true}` stands for every number. */
export function addValue(shape: Shape, value: Json, depth = 0): void {
  if (typeof value !== 'object' || value === null) {
    const values = shape.primitives.getOrInsertComputed(typeof value, () => new Set<Json>());
    if (values.size <= maxLiterals) values.add(value);
  } else if (depth >= maxDepth) {
    shape.opaque.add('unknown');
  } else if (isArray(value)) {
    const length = Math.min(value.length, maxTupleLength + 1);
    const count = length > maxTupleLength ? 1 : length;
    const positions = shape.sequences.getOrInsertComputed(length, () =>
      Array.from({ length: count }, emptyShape),
    );
    for (const [i, element] of value.entries()) addValue(positions[i % count] as Shape, element, depth + 1);
  } else {
    addObject(shape, value, depth + 1);
  }
}

function addObject(shape: Shape, value: { readonly [name: string]: Json }, depth: number): void {
  const { '#set': elements, '#map': pairs, '#bigint': digits } = value;
  if (digits !== undefined) {
    shape.opaque.add('bigint');
  } else if ('#number' in value) {
    shape.primitives.getOrInsertComputed('number', () => new Set<Json>());
    shape.opaque.add('number');
  } else if (elements !== undefined) {
    shape.elements ??= emptyShape();
    for (const element of elements as readonly Json[]) addValue(shape.elements, element, depth);
  } else if (pairs !== undefined) {
    shape.map ??= { keys: emptyShape(), values: emptyShape() };
    for (const [argument, result] of pairs as readonly (readonly [Json, Json])[]) {
      addValue(shape.map.keys, argument, depth);
      addValue(shape.map.values, result, depth);
    }
  } else {
    const names = Object.keys(value).toSorted();
    // Once there are too many variants they are merged anyway, so further ones share an entry.
    const variant = shape.records.size > maxVariants ? '' : JSON.stringify(names);
    const fields = shape.records.getOrInsertComputed(variant, () => new Map<string, Shape>());
    for (const name of names)
      addValue(fields.getOrInsertComputed(name, emptyShape), value[name] as Json, depth);
  }
}

/** The TypeScript type of all values in these shapes. */
export function shapeType(shapes: readonly Shape[]): string {
  const opaque = new Set(shapes.flatMap((shape) => [...shape.opaque]));
  if (opaque.has('unknown')) return 'unknown';
  const primitives = shapes.flatMap((shape) =>
    [...shape.primitives.values()].flatMap((values) => [...values]),
  );
  const elements = shapes.flatMap((shape) => shape.elements ?? []);
  const maps = shapes.flatMap((shape) => shape.map ?? []);
  const mapTypes = [maps.map(({ keys }) => keys), maps.map(({ values }) => values)];
  const functions = [
    ...recordTypes(shapes),
    ...(maps.length === 0 ? [] : [`ReadonlyMap<${mapTypes.map(shapeType).join(', ')}>`]),
  ];
  const types = [
    ...(primitives.length === 0 ? [] : [primitiveType(primitives)]),
    ...opaque,
    ...(elements.length === 0 ? [] : [`ReadonlySet<${shapeType(elements)}>`]),
    ...sequenceTypes(shapes, functions.length > 0),
    ...functions,
  ];
  // No value occurs at this position (for example, the set is always empty), so the type cannot be inferred.
  return types.join(' | ') || 'unknown';
}

/** @param hasFunctions whether other functions occur too, in which case `<<>>` may just be the empty function */
function sequenceTypes(shapes: readonly Shape[], hasFunctions: boolean): readonly string[] {
  const sequences = shapes.flatMap((shape) => [...shape.sequences]);
  const [length, ...otherLengths] = new Set(sequences.map(([key]) => key));
  if (length === undefined) return [];
  if (otherLengths.length === 0 && length === 0 && hasFunctions) return ['readonly []'];
  if (otherLengths.length === 0 && length <= maxTupleLength) {
    const columns = Array.from({ length }, (_, i) => sequences.map(([, positions]) => positions[i] as Shape));
    // Infer a tuple only if the elements differ in kind. For elements of one kind, programs use arrays, which are
    // not assignable to tuples.
    if (new Set(columns.map(kinds)).size > 1) return [`readonly [${columns.map(shapeType).join(', ')}]`];
  }
  return [`ReadonlyArray<${shapeType(sequences.flatMap(([, positions]) => positions))}>`];
}

/** The top-level kinds of the values in these shapes. */
function kinds(shapes: readonly Shape[]): string {
  const all = shapes.flatMap(({ primitives, elements, map, sequences, records }) => [
    ...primitives.keys(),
    ...(elements === undefined ? [] : ['set']),
    ...(map === undefined && sequences.size + records.size === 0 ? [] : ['function']),
  ]);
  return [...new Set(all)].toSorted().join();
}

type Fields = ReadonlyMap<string, readonly Shape[]>;

function recordTypes(shapes: readonly Shape[]): readonly string[] {
  const variants = new Map<string, Map<string, Shape[]>>();
  for (const [variant, fields] of shapes.flatMap((shape) => [...shape.records])) {
    const merged = variants.getOrInsertComputed(variant, () => new Map<string, Shape[]>());
    for (const [name, field] of fields) merged.getOrInsertComputed(name, () => []).push(field);
  }
  const all = [...variants.values()];
  const fields = all.flatMap((variant) => [...variant]);
  const names = [...new Set(fields.map(([name]) => name))];
  // A function whose domain grows one key at a time has a single-key variant, and all its values are of one kind.
  const isGrowing =
    all.length > 1 &&
    all.some(({ size }) => size === 1) &&
    new Set(fields.map(([, field]) => kinds(field))).size === 1 &&
    !names.some((name) => all.every((variant) => variant.has(name)));
  if (!isGrowing && all.length <= maxVariants && names.length <= maxVariants * maxLiterals)
    return all.map(recordType).toSorted();
  const values = shapeType(fields.flatMap(([, field]) => field));
  return [`Readonly<Partial<Record<${primitiveType(names)}, ${values}>>>`];
}

function recordType(fields: Fields): string {
  const types = Array.from(fields, ([name, field]) => [name, shapeType(field)] as const);
  const [type, ...otherTypes] = new Set(types.map(([, text]) => text));
  if (types.length > 1 && otherTypes.length === 0)
    return `Readonly<Record<${types.map(([name]) => literal(name)).join(' | ')}, ${type}>>`;
  return `{ ${types.map(([name, text]) => `readonly ${propertyName(name)}: ${text}`).join('; ')} }`;
}
