import { modelValueType } from '../values/compare.js';
import {
  type ConcreteValue,
  countOf,
  FUNCTION,
  isLazy,
  SET,
  type Shape,
  type Value,
} from '../values/types.js';

/** Larger values would take too long to inspect. */
const maxItems = 64;

/** A type that is inferred from values. Comparing two values that it has admitted cannot fail, so it may be skipped. */
export class CommonType {
  #kind: unknown;
  /** The types of the items, by position. Records with different fields are unequal whatever their values are. */
  readonly #items = new Map<Shape, CommonType[]>();

  admits(value: Value): value is ConcreteValue {
    if (isLazy(value)) return false;
    const kind = kindOf(value);
    // An untyped model value is comparable with everything.
    if (kind === '') return true;
    if ((this.#kind ??= kind) !== kind) return false;
    if (typeof value !== 'object' || value.kind < SET) return true;
    if (countOf(value) > maxItems) return false;
    const types = this.#items.getOrInsertComputed(value.shape, () => []);
    return value.items.every((item, index) =>
      (types[value.kind === SET ? 0 : index] ??= new CommonType()).admits(item),
    );
  }
}

function kindOf(value: ConcreteValue): unknown {
  if (typeof value !== 'object') return typeof value;
  if (value.kind !== FUNCTION) return modelValueType(value) ?? value.kind;
  return value.shape.kind === 'general' ? value.shape : value.shape.kind;
}
