// What is known about how JavaScript represents a value. It decides whether `===`, `.length` or `[0]` means what its
// TLA+ namesake does. A shape always includes every value that can occur: it is computed, never taken from a type.

/** The forms of a value, as bits. `absent` marks a field that some of the objects lack. */
// biome-ignore format: one line for each group
export const forms = {
  boolean: 1, integer: 2, string: 4, model: 8, scalar: 15,
  set: 16, array: 32, object: 64, function: 128, absent: 256,
} as const;

export interface Shape {
  readonly forms: number;
  /** The elements of a set, and the arguments of a function in any form. */
  readonly element: Shape;
  /** What a function may have for any argument, besides its `parts`. */
  readonly entry: Shape;
  /** The fields of an object, and the positions of a tuple. */
  readonly parts: ReadonlyMap<unknown, Shape>;
}

function uniform(bits: number): Shape {
  const shape = { forms: bits, parts: new Map() };
  return Object.assign(shape, { element: shape, entry: shape }) as unknown as Shape;
}

/** The shape of no value, such as an element of the empty set. */
export const none: Shape = uniform(0);
export const unknown: Shape = uniform(forms.absent - 1);
export const boolean: Shape = { ...none, forms: forms.boolean };
export const integer: Shape = { ...none, forms: forms.integer };
export const string: Shape = { ...none, forms: forms.string };
export const scalar: Shape = { ...none, forms: forms.scalar };

export const mayBe = (shape: Shape, bits: number): boolean => (shape.forms & bits) !== 0;
export const isOnly = (shape: Shape, bits: number): boolean => !mayBe(shape, ~bits);

export const setOf = (element: Shape): Shape => ({ ...none, forms: forms.set, element });

export function functionOf(bits: number, element: Shape, entry: Shape): Shape {
  return { ...none, forms: bits, element, entry };
}

export const arrayOf = (entry: Shape): Shape => functionOf(forms.array, integer, entry);

export function tupleOf(shapes: readonly Shape[]): Shape {
  return { ...arrayOf(none), parts: new Map(shapes.map((shape, index) => [index + 1, shape])) };
}

export function recordOf(fields: Iterable<readonly [unknown, Shape]>): Shape {
  return { ...functionOf(forms.object, string, none), parts: new Map(fields) };
}

const absent: Shape = { ...none, forms: forms.absent };

/** The shape of `f[argument]`. The argument is undefined unless it is a literal. */
export function partOf({ parts, entry }: Shape, argument?: unknown): Shape {
  const candidates = argument === undefined ? [...parts.values()] : [parts.get(argument) ?? none];
  const shape = candidates.reduce(either, entry);
  return mayBe(shape, forms.absent) ? { ...shape, forms: shape.forms - forms.absent } : shape;
}

/** The shape of `[f EXCEPT ![argument] = value]`. */
export function withPart(f: Shape, argument: unknown, value: Shape): Shape {
  const old = f.parts.get(argument);
  if (old === undefined) return f === unknown ? f : { ...f, entry: either(f.entry, value) };
  return {
    ...f,
    parts: new Map(f.parts).set(argument, mayBe(old, forms.absent) ? either(value, absent) : value),
  };
}

/** The shape of a value that has one of two shapes. It is `left` itself if that includes `right`. */
export function either(left: Shape, right: Shape): Shape {
  if (left === right || left === unknown || right.forms === 0) return left;
  if (left.forms === 0 || right === unknown) return right;
  const lacking = (shape: Shape): Shape => (mayBe(shape, forms.object) ? absent : none);
  const names = new Set([...left.parts.keys(), ...right.parts.keys()]);
  const parts = new Map(
    Array.from(names, (name) => {
      const [ours, theirs] = [left, right].map((shape) => shape.parts.get(name) ?? lacking(shape));
      return [name, either(ours as Shape, theirs as Shape)];
    }),
  );
  const bits = left.forms | right.forms;
  const [element, entry] = [either(left.element, right.element), either(left.entry, right.entry)];
  const isIncluded = bits === left.forms && element === left.element && entry === left.entry;
  return isIncluded && parts.entries().every(([name, part]) => part === left.parts.get(name))
    ? left
    : { forms: bits, element, entry, parts };
}

function truncated(shape: Shape, depth: number): Shape {
  if (shape === unknown || isOnly(shape, forms.scalar | forms.absent)) return shape;
  if (depth === 0) return unknown;
  const inner = (part: Shape): Shape => truncated(part, depth - 1);
  const parts = new Map(Array.from(shape.parts, ([name, part]) => [name, inner(part)]));
  return { forms: shape.forms, element: inner(shape.element), entry: inner(shape.entry), parts };
}

/** Like `either`, but it forgets what is deeply nested, so that repeating it reaches a fixed point. */
export const widened = (known: Shape, found: Shape): Shape => either(known, truncated(found, 8));
