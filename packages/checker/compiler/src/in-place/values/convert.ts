// The functions on interned values use the current intern table.
import { isTuple, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { toTla as decode } from '../../values/convert.js';
import { unknownSpan } from '../../values/errors.js';
import * as interned from '../../values/intern-table.js';
import { isTypedName } from '../../values/json-number.js';
import * as primitives from '../../values/primitives.js';
import { type ConcreteValue, type InternedValue, MODEL, SET, STRING } from '../../values/types.js';
import { giveUp } from './budget.js';
import { shapeOf } from './canonical.js';
import { functionOn } from './functions.js';
import { setOf } from './sets.js';
import { apply, newTable } from './tables.js';
import {
  domain,
  elements,
  int32,
  isSet,
  Sequence,
  SmallFunction,
  TableDomain,
  tuple,
  universe,
  type Value,
} from './values.js';
import { Version } from './versions.js';

function modelValueOf(name: string): symbol {
  return isTypedName(name) ? giveUp('a typed model value') : Symbol.for(name);
}

export function fromTla(value: TlaValue): Value {
  if (typeof value === 'number' || typeof value === 'bigint') return int32(Number(value));
  if (typeof value !== 'object')
    return typeof value === 'symbol' ? modelValueOf(value.description as string) : value;
  if (value instanceof TlaSet) return setOf(value.elements.map(fromTla));
  if (isTuple(value)) return tuple(value.map(fromTla));
  const all = (value instanceof TlaFunction ? value.domain : Object.keys(value)).map(fromTla);
  const items = value instanceof TlaFunction ? value.values : Object.values<TlaValue>(value);
  return functionOn(setOf(all), (argument) => fromTla(items[all.indexOf(argument)] as TlaValue));
}

export const toTla = (value: Value): TlaValue => (typeof value === 'object' ? decode(intern(value)) : value);

/** Returns a function that converts interned values. It converts a shared part once. */
export function importer(): (value: ConcreteValue) => Value {
  const done = new Map<InternedValue, Value>();
  const build = (value: InternedValue): Value => {
    if (value.kind === STRING) return interned.textOf(value);
    if (value.kind === MODEL) return modelValueOf(interned.textOf(value));
    const items = value.items.map(convert);
    if (value.kind === SET) return setOf(items);
    if (value.shape.kind === 'tuple') return tuple(items);
    const all = value.shape.domain.map(convert);
    const isFlat =
      all.length <= universe.maxSmallSize && all.every((argument) => typeof argument !== 'object');
    return isFlat ? new SmallFunction(shapeOf(all), items) : newTable(all, items);
  };
  const convert = (value: ConcreteValue): Value =>
    typeof value === 'object' ? done.getOrInsertComputed(value, () => build(value)) : value;
  return convert;
}

/** It cannot fail, and does not recurse: a linked list is nested as deeply as it is long. */
export function intern(root: Value): ConcreteValue {
  const done = new Map<Value, ConcreteValue>();
  const convert = (value: Value): ConcreteValue => {
    if (typeof value === 'string') return interned.internString(value);
    if (typeof value === 'symbol') return interned.internModelValue(value.description as string);
    return typeof value === 'object' ? (done.get(value) as ConcreteValue) : value;
  };
  const pending: { value: Value; all?: readonly Value[]; items?: readonly Value[] }[] = [{ value: root }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { value } = next;
    if (typeof value !== 'object' || done.has(value)) continue;
    const { all = elements(isSet(value) ? value : domain(value)) } = next;
    const { items = isSet(value) ? [] : all.map((argument) => apply(value, argument)) } = next;
    if (next.all === undefined) {
      pending.push({ value, all, items });
      for (const part of all.concat(items)) if (typeof part === 'object') pending.push({ value: part });
    } else if (isSet(value)) done.set(value, primitives.setOf(all.map(convert), unknownSpan));
    else if (value instanceof Sequence || (value instanceof Version && value.isSequence))
      done.set(value, interned.tupleOf(items.map(convert)));
    else
      done.set(
        value,
        primitives.functionOf(
          new Map(all.map((x, i) => [convert(x), convert(items[i] as Value)])),
          unknownSpan,
        ),
      );
  }
  return convert(root);
}

const sampledLevels = 4;

/** Estimates the number of a value's parts from a sample, which tells the cost of converting it. */
export function countParts(value: Value | undefined, levels: number = sampledLevels): number {
  if (typeof value !== 'object') return 1;
  if (levels === 0) return value.size;
  const inner = (part: Value | undefined): number => countParts(part, levels - 1);
  if (value instanceof TableDomain) return countParts(value.version, levels);
  if (value instanceof Version) return value.size * inner(value.own().values.values().next().value);
  if (value instanceof Sequence) return value.size * inner(value.buffer[value.start]);
  return 'items' in value ? value.items.reduce<number>((sum, item) => sum + inner(item), 1) : value.size;
}
