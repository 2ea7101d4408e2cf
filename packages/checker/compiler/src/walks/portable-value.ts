// Values as plain data, for another thread. Their text would not do: a model value may be named `1` or `node-1`.
import { isTuple, modelValue, nameOf, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';

export type PortableValue =
  | boolean
  | number
  | string
  | { readonly name: string }
  | { readonly tuple: readonly PortableValue[] }
  | { readonly set: readonly PortableValue[]; readonly keys: readonly string[] }
  | { readonly domain: readonly PortableValue[]; readonly values: readonly PortableValue[] };

export function toPortable(value: TlaValue): PortableValue {
  if (typeof value === 'symbol') return { name: nameOf(value) };
  // The integers of a state have 32 bits.
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'object') return value;
  if (isTuple(value)) return { tuple: value.map(toPortable) };
  if (value instanceof TlaSet) return { set: value.elements.map(toPortable), keys: value.keys };
  if (value instanceof TlaFunction)
    return { domain: value.domain.map(toPortable), values: value.values.map(toPortable) };
  return { domain: Object.keys(value), values: Object.values<TlaValue>(value).map(toPortable) };
}

/** The result is only for `Engine.encode`: a record comes back as a function. */
export function fromPortable(value: PortableValue): TlaValue {
  if (typeof value !== 'object') return value;
  if ('name' in value) return modelValue(value.name);
  if ('tuple' in value) return value.tuple.map(fromPortable);
  if ('set' in value) return new TlaSet(value.set.map(fromPortable), value.keys);
  return new TlaFunction(value.domain.map(fromPortable), value.values.map(fromPortable));
}
