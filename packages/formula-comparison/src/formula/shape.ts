/**
 * What is known about how JavaScript represents a value. It decides whether an operator such as `===` or `.length`
 * means what its TLA+ namesake does. A `sequence` and a `tuple` are arrays, and a `function` need not be one.
 */
export type Shape =
  | { readonly kind: 'boolean' | 'integer' | 'scalar' | 'unknown' }
  /** The elements of the empty set. */
  | { readonly kind: 'none' }
  /** An input of TypeOK, which may be anything. The formula itself has to test its parts. */
  | { readonly kind: 'untested' }
  | { readonly kind: 'set' | 'function' | 'sequence'; readonly of: Shape }
  | { readonly kind: 'record' | 'tuple'; readonly parts: ReadonlyMap<unknown, Shape> };

export const boolean: Shape = { kind: 'boolean' };
export const integer: Shape = { kind: 'integer' };
export const scalar: Shape = { kind: 'scalar' };
export const unknown: Shape = { kind: 'unknown' };
export const untested: Shape = { kind: 'untested' };

export const setOf = (of: Shape): Shape => ({ kind: 'set', of });

export function tupleOf(shapes: readonly Shape[]): Shape {
  return { kind: 'tuple', parts: new Map(shapes.map((shape, index) => [index + 1, shape])) };
}

export const isScalar = ({ kind }: Shape): boolean => ['boolean', 'integer', 'scalar'].includes(kind);

export function elementOf(shape: Shape): Shape {
  if (shape.kind === 'set') return shape.of;
  return shape.kind === 'untested' ? shape : unknown;
}

/** The shape of `f[argument]`. The argument is undefined unless it is a literal. */
export function partOf(shape: Shape, argument: unknown): Shape {
  if (shape.kind === 'function' || shape.kind === 'sequence') return shape.of;
  if ('parts' in shape) return shape.parts.get(argument) ?? unknown;
  return shape.kind === 'untested' ? shape : unknown;
}

/** The shape of a value that has one of two shapes. A record may then lack some of its fields. */
export function either(left: Shape, right: Shape): Shape {
  if (left.kind === 'none') return right;
  if (right.kind === 'none') return left;
  if (left.kind !== right.kind) return isScalar(left) && isScalar(right) ? scalar : unknown;
  if ('of' in left && 'of' in right) return { kind: left.kind, of: either(left.of, right.of) };
  if (!('parts' in left && 'parts' in right)) return left;
  const parts = new Map(left.parts);
  for (const [name, shape] of right.parts) parts.set(name, either(parts.get(name) ?? shape, shape));
  return { kind: left.kind, parts };
}
