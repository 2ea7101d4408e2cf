import {
  type InternTable,
  internFunction,
  internModelValue,
  internString,
  shapeOn,
  sortedSet,
} from './intern-table.js';
import { type ConcreteValue, type InternedValue, MODEL, SET, STRING } from './types.js';

/** Returns a function that copies values from another intern table of the same specification to the current one. */
export function copierFrom(source: InternTable): (value: ConcreteValue) => ConcreteValue {
  const copies = new Map<InternedValue, InternedValue>();
  const build = ({ kind, id, items, shape }: InternedValue): InternedValue => {
    if (kind === STRING) return internString(source.texts[id] as string);
    if (kind === MODEL) return internModelValue(source.texts[id] as string);
    if (kind === SET) return sortedSet(items.map(copy));
    const domain = copy(source.values[shape.id] as InternedValue) as InternedValue;
    return internFunction(shapeOn(domain), items.map(copy));
  };
  const copy = (value: ConcreteValue): ConcreteValue => {
    if (typeof value !== 'object') return value;
    let result = copies.get(value);
    if (result === undefined) copies.set(value, (result = build(value)));
    return result;
  };
  return copy;
}
