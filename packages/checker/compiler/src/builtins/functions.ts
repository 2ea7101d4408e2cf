import { EvaluationError } from '@synod/tla';
import { type Operations, predicate, pure } from '../builtins/operation.js';
import { domainRemedy, fieldRemedy, typeRemedy, updateRemedy } from '../diagnose/values.js';
import type { Span } from '../parse/syntax.js';
import { isBag } from '../trees/bags.js';
import { fromTree } from '../trees/store.js';
import { spliceTree, treeItem } from '../trees/tree.js';
import { treeAppend, treeConcat, treeMerge, treeSubsequence, unlessFailing } from '../trees/updates.js';
import { warn } from '../values/context.js';
import { fail, failAtLimit, rejectValues, requireInteger } from '../values/errors.js';
import { show } from '../values/format.js';
import {
  domainOf,
  internFunction,
  internString,
  internUpdate,
  positionIn,
  shapeOn,
  textOf,
  tupleOf,
} from '../values/intern-table.js';
import {
  applyLazy,
  concrete,
  equal,
  forceFunction,
  functionOf,
  insert,
  isIn,
  sizeOf,
} from '../values/primitives.js';
import { recordScan, scanItems } from '../values/scans.js';
import {
  type ConcreteValue,
  type InternedValue,
  isFunction,
  isLazy,
  isString,
  isTuple,
  LazyFunction,
  LazySet,
  type Shape,
  type Tree,
  type Value,
} from '../values/types.js';
import { allValuesIn, requireSet } from './sets.js';

export function requireFunction(operator: string, value: Value, span: Span): InternedValue {
  const f = forceFunction(value, span);
  return isFunction(f)
    ? f
    : rejectValues(
        span,
        `${operator} expects a function, got ${show(value)}${typeRemedy('function', operator, value)}`,
        value,
      );
}

/** The value of a function at a position from `positionIn`. */
export function itemOf(f: InternedValue, index: number): ConcreteValue {
  return f.tree === undefined ? (f.items[index] as ConcreteValue) : treeItem(f.tree, index);
}

/** `f[argument]` */
export function apply(f: Value, argument: Value, span: Span): Value {
  // Kept short, so that it is inlined.
  if (isFunction(f) && !isLazy(argument)) {
    const index = positionIn(f.shape, argument);
    if (index >= 0) return itemOf(f, index);
  }
  return applySlowPath(f, argument, span);
}

function applySlowPath(f: Value, argument: Value, span: Span): Value {
  const key = concrete(argument, span);
  if (isFunction(f)) {
    const index = positionIn(f.shape, key);
    if (index >= 0) return itemOf(f, index);
    checkArgument(f, key, span);
  } else if (f instanceof LazyFunction) {
    const value = f.cache.get(key) ?? (isIn(key, f.domain, span) ? applyLazy(f, key) : undefined);
    if (value !== undefined) return value;
  } else fail(span, `cannot apply ${show(f)}: it is not a function${typeRemedy('function', '', f)}`);
  return fail(span, `${show(argument)} is outside the domain of ${show(f)}${domainRemedy(f, argument)}`);
}

/**
 * Fails if the argument's type is not comparable with the domain's elements, as in TLC. TLC makes no such comparison for tuples and records.
 */
function checkArgument({ shape }: InternedValue, argument: Value, span: Span): void {
  if (shape.kind === 'general') for (const other of shape.domain) equal(other, argument, span);
}

/** `r.name` */
export function field(f: Value, name: InternedValue, span: Span): Value {
  const index = isFunction(f) ? positionIn(f.shape, name) : -1;
  return index >= 0 ? itemOf(f as InternedValue, index) : missingField(f, name, span);
}

function missingField(f: Value, name: InternedValue, span: Span): Value {
  if (f instanceof LazyFunction) return apply(f, name, span);
  if (!isFunction(f))
    return fail(
      span,
      `cannot select a field of ${show(f)}: it is not a record${fieldRemedy(f, textOf(name))}`,
    );
  return fail(span, `${show(f)} has no field ${textOf(name)}${fieldRemedy(f, textOf(name))}`);
}

/** Returns the operand of EXCEPT as a function. It stays lazy if its domain cannot be enumerated. */
export function updatable(value: Value, span: Span): InternedValue | LazyFunction {
  if (isFunction(value)) return value;
  if (value instanceof LazyFunction && !Number.isFinite(sizeOf(value.domain))) return value;
  return requireFunction('EXCEPT', value, span);
}

/**
 * The index of the entry that EXCEPT updates (0 for a lazy function). Returns -1 if the argument is outside the domain,
 * in which case EXCEPT has no effect. Fails if the argument is of a different kind than the elements of a non-empty domain.
 */
export function indexForUpdate(f: InternedValue | LazyFunction, argument: Value, span: Span): number {
  if (f instanceof LazyFunction) return isIn(argument, f.domain, span) ? 0 : -1;
  const index = positionIn(f.shape, concrete(argument, span));
  if (index < 0) reportUpdateOutsideDomain(f, argument, span);
  return index;
}

function reportUpdateOutsideDomain(f: InternedValue, argument: Value, span: Span): void {
  const { kind, size } = f.shape;
  if (size > 0 && kind === 'tuple' && typeof argument !== 'number')
    rejectValues(span, `EXCEPT on ${show(f)} expects an integer index, got ${show(argument)}`, argument);
  if (size > 0 && kind === 'record' && !isString(argument))
    rejectValues(span, `EXCEPT on ${show(f)} expects a field name, got ${show(argument)}`, argument);
  checkArgument(f, argument, span);
  warn(
    span,
    () =>
      `EXCEPT has no effect: ${show(argument)} is outside the domain of ${show(f)}${updateRemedy(f, argument)}`,
  );
}

/** The value of `@`, at the index from {@link indexForUpdate}. */
export function itemAt(f: InternedValue | LazyFunction, index: number, argument: Value, span: Span): Value {
  return f instanceof LazyFunction ? applyLazy(f, concrete(argument, span)) : itemOf(f, index);
}

/** A copy of `f` with a new value at `index`, which comes from {@link indexForUpdate}. */
export function withItem(
  f: InternedValue | LazyFunction,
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
  if (itemOf(f, index) === item) return f;
  return f.tree === undefined
    ? internUpdate(f, index, item)
    : fromTree(spliceTree(f.tree, index, 1, item), f.shape);
}

/**
 * Builds a record whose fields may be functions over infinite sets. If a field cannot be fully evaluated, the record is
 * lazy.
 */
export function recordWithLazyFields(shape: Shape, fields: readonly Value[], span: Span): Value {
  try {
    const items = fields.map((value) => concrete(value, span));
    return internFunction(shape, items);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return new LazyFunction(domainOf(shape), (name) => fields[positionIn(shape, name)] as Value);
  }
}

export function requireSequence(operator: string, value: Value, span: Span): readonly ConcreteValue[] {
  const item = forceFunction(value, span);
  return isTuple(item)
    ? scanItems(item, span)
    : rejectValues(
        span,
        `${operator} expects a sequence, got ${show(value)}${typeRemedy('sequence', operator, value)}`,
        value,
      );
}

function sequenceTree(value: Value): Tree | undefined {
  return isTuple(value) ? value.tree : undefined;
}

type Items = string | readonly ConcreteValue[];

/** Like {@link requireSequence}, but also accepts a string. */
function itemsOf(operator: string, value: Value, span: Span): Items {
  return isString(value) ? textOf(value) : requireSequence(operator, value, span);
}

function sequenceOf(items: Items): InternedValue {
  return typeof items === 'string' ? internString(items) : tupleOf(items);
}

export const functionOperations: Operations = {
  DOMAIN: pure.unary((f, span) => {
    if (f instanceof LazyFunction) return f.domain;
    return domainOf(requireFunction('DOMAIN', f, span).shape);
  }),
  ':>': pure.binary((argument, value, span) =>
    functionOf(new Map([[concrete(argument, span), value]]), span),
  ),
  // The left operand wins where both are defined.
  '@@': pure.binary((left, right, span) => {
    const updated =
      isFunction(left) && isFunction(right)
        ? (treeMerge(left, right, span) ?? withNewEntry(left, right, span))
        : undefined;
    if (updated !== undefined) return updated;
    const values = new Map<ConcreteValue, ConcreteValue>();
    for (const { shape, items } of [requireFunction('@@', right, span), requireFunction('@@', left, span)])
      for (const [index, argument] of shape.domain.entries())
        values.set(argument, items[index] as ConcreteValue);
    recordScan(span, values.size);
    return functionOf(values, span);
  }),
  // The inverse function. If several arguments map to the same value, it picks the first, as CHOOSE does.
  AntiFunction: pure.unary((f, span) => {
    const { shape, items } = requireFunction('AntiFunction', f, span);
    const pairs = items.map((value, index) => [value, shape.domain[index] as ConcreteValue] as const);
    return functionOf(new Map(pairs.toReversed()), span);
  }),
  IsABag: predicate.unary((value, span) => {
    const f = forceFunction(value, span);
    return isFunction(f) && isBag(f, span);
  }),
  Seq: pure.unary((base, span) => {
    const set = requireSet('Seq', base, span);
    const has = (value: Value, at: Span): boolean => allValuesIn(value as InternedValue, set, at);
    const size = (): number => (sizeOf(set) === 0 ? 1 : sizeOf(set) * Infinity);
    const enumerate = (): readonly ConcreteValue[] =>
      size() === 1 ? [tupleOf([])] : failAtLimit(span, 'enumeration', `cannot enumerate Seq(${show(set)})`);
    return new LazySet({ name: () => `Seq(${show(set)})`, size, isComparable: isTuple, has, enumerate });
  }),
  Len: pure.unary((value, span) => sequenceTree(value)?.size ?? itemsOf('Len', value, span).length),
  '\\o': pure.binary((left, right, span) => {
    if (isString(left) && isString(right)) return internString(textOf(left) + textOf(right));
    if (isTuple(left) && isTuple(right) && (left.tree ?? right.tree) !== undefined)
      return treeConcat(left, right);
    return tupleOf(requireSequence('\\o', left, span).concat(requireSequence('\\o', right, span)));
  }),
  Append: pure.binary((value, last, span) => {
    const tree = sequenceTree(value);
    if (tree !== undefined) return treeAppend(tree, concrete(last, span));
    return tupleOf([...requireSequence('Append', value, span), concrete(last, span)]);
  }),
  Head: pure.unary((value, span) => {
    const tree = sequenceTree(value);
    if (tree !== undefined) return treeItem(tree, 0);
    const [first] = itemsOf('Head', value, span);
    if (first === undefined)
      return fail(span, 'cannot apply Head to the empty sequence: test `s # <<>>` first');
    return typeof first === 'string' ? internString(first) : first;
  }),
  Tail: pure.unary((value, span) => {
    const tree = sequenceTree(value);
    if (tree !== undefined) return treeSubsequence(tree, 1, tree.size);
    const items = itemsOf('Tail', value, span);
    return items.length > 0
      ? sequenceOf(items.slice(1))
      : fail(span, 'cannot apply Tail to the empty sequence: test `s # <<>>` first');
  }),
  SubSeq: pure.ternary((value, from, to, span) => {
    const tree = sequenceTree(value);
    const items = tree !== undefined ? [] : itemsOf('SubSeq', value, span);
    const start = requireInteger('SubSeq', from, span);
    const end = requireInteger('SubSeq', to, span);
    if (start > end) return sequenceOf(items.slice(0, 0));
    if (start >= 1 && end <= (tree?.size ?? items.length))
      return tree !== undefined
        ? treeSubsequence(tree, start - 1, end)
        : sequenceOf(items.slice(start - 1, end));
    return fail(
      span,
      `SubSeq range ${start}..${end} is out of bounds for ${show(value)}${domainRemedy(value, start)}`,
    );
  }),
  SelectSeq: {
    run: (value: Value, test: (element: Value) => boolean, span: Span) => {
      const items = itemsOf('SelectSeq', value, span);
      const elements = typeof items === 'string' ? items.split('').map(internString) : items;
      return tupleOf(elements.filter((element) => test(element)));
    },
    arities: [0, 1],
    takesPredicates: true,
  },
};

/** `f @@ (x :> v)` or the reverse, for a new x, as when a message enters a bag. Undefined in any other case. */
function withNewEntry(left: InternedValue, right: InternedValue, span: Span): InternedValue | undefined {
  const entry = right.shape.size === 1 ? right : left;
  const f = entry === right ? left : right;
  if (entry.shape.size !== 1 || f.tree !== undefined) return undefined;
  const argument = entry.shape.domain[0] as ConcreteValue;
  if (positionIn(f.shape, argument) >= 0) return undefined;
  const domain = unlessFailing(() => insert(domainOf(f.shape), argument, span));
  if (domain === undefined) return undefined;
  const items = f.items.toSpliced(domain.items.indexOf(argument), 0, entry.items[0] as ConcreteValue);
  return internFunction(shapeOn(domain), items);
}
