import { EvaluationError } from '@synod/tla';
import type { Span } from '../parse/syntax.js';
import {
  endless,
  gives,
  type Item,
  isFunction,
  isString,
  isTuple,
  LazyFunction,
  type Operations,
  type Shape,
  type Stored,
  says,
  type Value,
} from './item.js';
import { applyLazy, concrete, equal, evaluated, functionOf, isIn, sizeOf } from './set.js';
import { needSet } from './sets.js';
import { fail, needInteger, show, warn } from './show.js';
import { internFunction, positionIn, store, stringItem, textOf, tupleOf } from './store.js';

export function needFunction(operator: string, value: Value, span: Span): Item {
  const f = evaluated(value, span);
  return isFunction(f) ? f : fail(span, `${operator} needs a function, not ${show(value)}`);
}

/** `f[argument]` */
export function apply(f: Value, argument: Value, span: Span): Value {
  const known = concrete(argument, span);
  if (isFunction(f)) {
    const index = positionIn(f.shape, known);
    if (index >= 0) return f.items[index] as Stored;
    checkArgument(f, known, span);
  } else if (f instanceof LazyFunction) {
    if (f.known.has(known) || isIn(known, f.domain, span)) return applyLazy(f, known);
  } else fail(span, `only a function can be applied, not ${show(f)}`);
  return fail(span, `${show(argument)} is outside the domain of ${show(f)}`);
}

/** TLC compares an argument with those of a function's domain; of tuples and records it knows what they are. */
function checkArgument({ shape }: Item, argument: Value, span: Span): void {
  if (shape.kind === 'general') for (const other of shape.domain) equal(other, argument, span);
}

/** `r.name` @public */
export function field(f: Value, name: Item, span: Span): Value {
  if (f instanceof LazyFunction) return apply(f, name, span);
  if (!isFunction(f)) return fail(span, `only a record has fields, not ${show(f)}`);
  const index = positionIn(f.shape, name);
  return index < 0 ? fail(span, `${show(f)} has no field ${textOf(name)}`) : (f.items[index] as Stored);
}

/** The function that EXCEPT updates. It stays lazy if its domain cannot be enumerated. @public */
export function updatable(value: Value, span: Span): Item | LazyFunction {
  if (value instanceof LazyFunction && !Number.isFinite(sizeOf(value.domain))) return value;
  return needFunction('EXCEPT', value, span);
}

/**
 * Where the value for an argument stands (0 in a lazy function); -1 outside the domain, where EXCEPT changes nothing. It is an error if the argument is of another
 * kind than those of the domain, which is not known of an empty one. @public
 */
export function placeIn(f: Item | LazyFunction, argument: Value, span: Span): number {
  if (f instanceof LazyFunction) return isIn(argument, f.domain, span) ? 0 : -1;
  const { kind, size } = f.shape;
  const index = positionIn(f.shape, concrete(argument, span));
  if (index >= 0) return index;
  if (size > 0 && kind === 'tuple' && typeof argument !== 'number')
    fail(span, `EXCEPT needs an integer for ${show(f)}, not ${show(argument)}`);
  if (size > 0 && kind === 'record' && !isString(argument))
    fail(span, `EXCEPT needs a field for ${show(f)}, not ${show(argument)}`);
  checkArgument(f, argument, span);
  warn(span, () => `EXCEPT changes nothing: ${show(argument)} is outside the domain of ${show(f)}`);
  return index;
}

/** The value of `@` for an argument, whose position {@link placeIn} has found. @public */
export function itemAt(f: Item | LazyFunction, index: number, argument: Value, span: Span): Value {
  return f instanceof LazyFunction ? applyLazy(f, concrete(argument, span)) : (f.items[index] as Stored);
}

/** The function with another value for that argument. @public */
export function withItem(
  f: Item | LazyFunction,
  index: number,
  argument: Value,
  value: Value,
  span: Span,
): Value {
  if (f instanceof LazyFunction) {
    const updated = concrete(argument, span);
    return new LazyFunction(f.domain, (other) => (other === updated ? value : applyLazy(f, other)));
  }
  const item = concrete(value, span);
  return f.items[index] === item ? f : internFunction(f.shape, f.items.with(index, item));
}

/** A record whose fields may be functions over infinite sets. If one cannot be evaluated, the record is lazy too. @public */
export function recordWithLazyFields(shape: Shape, fields: readonly Value[], span: Span): Value {
  try {
    const items = fields.map((value) => concrete(value, span));
    return internFunction(shape, items);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return new LazyFunction(
      store.values[shape.id] as Item,
      (name) => fields[positionIn(shape, name)] as Value,
    );
  }
}

export function sequence(operator: string, value: Value, span: Span): readonly Stored[] {
  const item = evaluated(value, span);
  return isTuple(item) ? item.items : fail(span, `${operator} needs a sequence, not ${show(value)}`);
}

type Items = string | readonly Stored[];

/** The same of what may be a string too. */
function itemsOf(operator: string, value: Value, span: Span): Items {
  return isString(value) ? textOf(value) : sequence(operator, value, span);
}

function sequenceOf(items: Items): Item {
  return typeof items === 'string' ? stringItem(items) : tupleOf(items);
}

export const functionOperations: Operations = {
  DOMAIN: gives.one((f, span) => {
    if (f instanceof LazyFunction) return f.domain;
    return store.values[needFunction('DOMAIN', f, span).shape.id] as Item;
  }),
  ':>': gives.two((argument, value, span) => functionOf(new Map([[concrete(argument, span), value]]), span)),
  // Of two values for one argument the left one counts.
  '@@': gives.two((left, right, span) => {
    const values = new Map<Stored, Stored>();
    for (const { shape, items } of [needFunction('@@', right, span), needFunction('@@', left, span)])
      for (const [index, argument] of shape.domain.entries()) values.set(argument, items[index] as Stored);
    return functionOf(values, span);
  }),
  // Where several arguments have one value, the first is taken, as CHOOSE would.
  AntiFunction: gives.one((f, span) => {
    const { shape, items } = needFunction('AntiFunction', f, span);
    const pairs = items.map((value, index) => [value, shape.domain[index] as Stored] as const);
    return functionOf(new Map(pairs.toReversed()), span);
  }),
  // A bag has each of its elements with how often it is there, which is at least once.
  IsABag: says.one((value, span) => {
    const f = evaluated(value, span);
    return isFunction(f) && f.items.every((often) => typeof often === 'number' && often > 0);
  }),
  Seq: gives.one((base, span) => {
    const set = needSet('Seq', base, span);
    const has = (value: Value, at: Span): boolean =>
      (value as Item).items.every((element) => isIn(element, set, at));
    return endless(() => `Seq(${show(set)})`, isTuple, has);
  }),
  Len: gives.one((value, span) => itemsOf('Len', value, span).length),
  '\\o': gives.two((left, right, span) => {
    if (isString(left) && isString(right)) return stringItem(textOf(left) + textOf(right));
    return tupleOf([...sequence('\\o', left, span), ...sequence('\\o', right, span)]);
  }),
  Append: gives.two((value, last, span) =>
    tupleOf([...sequence('Append', value, span), concrete(last, span)]),
  ),
  Head: gives.one((value, span) => {
    const [first] = itemsOf('Head', value, span);
    if (first === undefined) return fail(span, 'the empty sequence has no Head');
    return typeof first === 'string' ? stringItem(first) : first;
  }),
  Tail: gives.one((value, span) => {
    const items = itemsOf('Tail', value, span);
    return items.length > 0 ? sequenceOf(items.slice(1)) : fail(span, 'the empty sequence has no Tail');
  }),
  SubSeq: gives.three((value, from, to, span) => {
    const items = itemsOf('SubSeq', value, span);
    const start = needInteger('SubSeq', from, span);
    const end = needInteger('SubSeq', to, span);
    if (start > end) return sequenceOf(items.slice(0, 0));
    if (start >= 1 && end <= items.length) return sequenceOf(items.slice(start - 1, end));
    return fail(span, `SubSeq from ${start} to ${end} is outside ${show(value)}`);
  }),
  SelectSeq: {
    run: (value: Value, test: (element: Value) => boolean, span: Span) => {
      const items = itemsOf('SelectSeq', value, span);
      const elements = typeof items === 'string' ? items.split('').map(stringItem) : items;
      return tupleOf(elements.filter((element) => test(element)));
    },
    takes: [0, 1],
    tests: true,
  },
};
