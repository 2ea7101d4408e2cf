import { charge, giveUp } from './budget.js';
import { fits, keyOf } from './canonical.js';
import { type Operand, Sequence, SmallFunction, TableDomain, type Value } from './values.js';
import { Table, tableOf, Version } from './versions.js';

/**
 * @param values by default, the table is a set
 * @param source a set that has all the arguments
 */
export function newTable(
  all: readonly Value[],
  values: readonly Value[] = all,
  source?: Operand,
): Version<Value> {
  charge(all.length);
  const table = new Table<Value>(source instanceof TableDomain ? tableOf(source.version).type : undefined);
  all.forEach((argument, i) => {
    table.write(keyOf(argument), argument, values[i]);
    if (!(source instanceof TableDomain) && !fits(table.type, argument)) giveUp('types differ');
  });
  return new Version(table, table.values.size);
}

/** @param value undefined to remove the entry */
export function put(from: Version<Value>, argument: Value, value: Value | undefined): Version<Value> {
  const to = from.with(keyOf(argument), argument, value);
  if (to.size > from.size && !fits(tableOf(to).type, argument)) giveUp('types differ');
  to.isSequence ||= from.isSequence && (to.size === from.size || argument === Math.max(to.size, from.size));
  return to;
}

/** Undefined outside the domain. */
export function entry(f: Operand, argument: Value): Value | undefined {
  if (f instanceof SmallFunction) {
    const all = f.shape.domain.items;
    for (let i = 0; i < all.length; i++) if (all[i] === argument) return f.items[i];
    return undefined;
  }
  if (!(f instanceof Sequence))
    return f instanceof Version ? f.get(keyOf(argument)) : giveUp('not a function');
  const isIndex = typeof argument === 'number' && argument >= 1 && argument <= f.size;
  return isIndex ? f.buffer[f.start + argument - 1] : undefined;
}

export const apply = (f: Operand, argument: Value): Value =>
  entry(f, argument) ?? giveUp('outside the domain');

const bufferNotes = new WeakMap<object, WeakMap<object, object>>();

/**
 * A place for earlier results that relate a collection to a subject. All its versions get the same one, so a result must
 * name the version that it is about. It does not keep the subject alive.
 */
export function noteOn<Note extends object>(
  value: Version<Value> | Sequence,
  subject: object,
): Partial<Note> {
  let notes =
    value instanceof Version ? (tableOf(value).notes ??= new WeakMap()) : bufferNotes.get(value.buffer);
  if (notes === undefined) bufferNotes.set((value as Sequence).buffer, (notes = new WeakMap()));
  let note = notes.get(subject);
  if (note === undefined) notes.set(subject, (note = {}));
  return note;
}
