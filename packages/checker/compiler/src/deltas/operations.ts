// The operations that read or change only part of a tracked value. Each returns undefined if it has no such shortcut for its
// operands. The plain operation then gets their whole values.
import type { Span } from '../parse/syntax.js';
import { domainOf } from '../values/intern-table.js';
import { concrete } from '../values/primitives.js';
import { type ConcreteValue, isEnumerated, isFunction, type Shape } from '../values/types.js';
import type { Entry } from './facts.js';
import { maxCopies } from './source.js';
import { force, hasForm, type Operand, sourceOf, TrackedValue } from './tracked-value.js';

export type Shortcut = (...operands: never[]) => Operand | undefined;

const whole = (value: Operand, span: Span): ConcreteValue => concrete(force(value), span);

const isMapping = (value: Operand): value is TrackedValue => hasForm(value, 'fixed') || hasForm(value, 'map');

const isUnfilteredSet = (value: Operand): value is TrackedValue =>
  hasForm(value, 'set') && value.source.filters.length === 0;

function slotIn(f: Operand, argument: Operand, span: Span): number | undefined {
  const slot = isMapping(f) ? f.find(whole(argument, span)) : -1;
  return slot < 0 ? undefined : slot;
}

function apply(f: Operand, argument: Operand, span: Span): Operand | undefined {
  const slot = slotIn(f, argument, span);
  return slot === undefined ? undefined : (f as TrackedValue).get(slot);
}

/** @param value true to add, and undefined to remove */
const withElement =
  (value: true | undefined): Shortcut =>
  (set: Operand, element: Operand, span: Span) =>
    hasForm(set, 'set') ? set.with([[set.slotFor(whole(element, span)), value]]) : undefined;

function withElements(set: Operand, other: Operand, value: true | undefined): TrackedValue | undefined {
  if (!hasForm(set, 'set')) return undefined;
  const elements = force(other);
  return isEnumerated(elements)
    ? set.with(elements.items.map((key) => [set.slotFor(key), value]))
    : undefined;
}

/** The entries of a function, in the slots of a map. */
function entriesFor(map: TrackedValue, other: Operand): readonly Entry[] | undefined {
  const f = force(other);
  return isFunction(f) ? map.source.tables.facts.split(map.source.variable, f) : undefined;
}

/** `left @@ right` */
function merge(left: Operand, right: Operand): TrackedValue | undefined {
  if (hasForm(left, 'map')) {
    const entries = entriesFor(left, right);
    return entries && left.with(entries.filter(([slot]) => left.get(slot) === undefined));
  }
  const entries = hasForm(right, 'map') ? entriesFor(right, left) : undefined;
  return entries && (right as TrackedValue).with(entries);
}

function equal(left: Operand, right: Operand): boolean | undefined {
  if (!(left instanceof TrackedValue)) return right instanceof TrackedValue ? equal(right, left) : undefined;
  if (right instanceof TrackedValue) {
    const isSameVariable =
      left.source.variable === right.source.variable && left.isVariable && right.isVariable;
    const [now, next] = left.source.side === 0 ? [left, right] : [right, left];
    const isStep = isSameVariable && now.source.side < next.source.side && next.patch.size === 0;
    return isStep ? now.source.stepsBy([...now.patch]) : undefined;
  }
  if (left.patch.size > 0) return undefined;
  if (left.form === 'map' && isFunction(right) && right.shape.size === 0) return left.source.hasCount(0);
  // Sets of different sizes are unequal, whatever their elements.
  return left.form === 'set' && isEnumerated(right) && !left.source.hasCount(right.items.length)
    ? false
    : undefined;
}

const isCount = (value: ConcreteValue | undefined): boolean =>
  value === undefined || (typeof value === 'number' && value > 0 && value < maxCopies);

const withCopies =
  (sign: 1 | -1): Shortcut =>
  (bag: Operand, other: Operand) => {
    if (!hasForm(bag, 'map') || !bag.source.isBag()) return undefined;
    const entries = entriesFor(bag, other);
    if (entries === undefined || ![...entries, ...bag.patch].every(([, count]) => isCount(count)))
      return undefined;
    return bag.with(
      entries.map(([slot, count]) => {
        const sum = ((bag.get(slot) ?? 0) as number) + sign * (count as number);
        return [slot, sum > 0 ? sum : undefined];
      }),
    );
  };

/** By the names of `codegen/runtime.ts`. */
export const runtimeShortcuts: Readonly<Record<string, Shortcut>> = {
  apply,
  field: apply,
  equal,
  concrete: (value: Operand) => (value instanceof TrackedValue ? value : undefined),
  requireIterable: (set: Operand) => (hasForm(set, 'set') ? set : undefined),
  updatable: (f: Operand) => (isMapping(f) ? f : undefined),
  indexForUpdate: slotIn,
  itemAt: (f: Operand, slot: number) => (isMapping(f) ? f.at(slot) : undefined),
  withItem: (f: Operand, slot: number, _: Operand, value: Operand, span: Span) =>
    isMapping(f) ? f.with([[slot, whole(value, span)]]) : undefined,
  isIn: (value: Operand, set: Operand, span: Span) =>
    isUnfilteredSet(set) ? set.find(whole(value, span)) >= 0 : undefined,
  addElement: withElement(true),
  removeElement: withElement(undefined),
};

/** By the names of `builtins/table.ts`. */
export const operatorShortcuts: Readonly<Record<string, Shortcut>> = {
  DOMAIN(f: Operand) {
    if (hasForm(f, 'fixed')) return domainOf(f.source.variable.shape as Shape);
    return hasForm(f, 'map') ? new TrackedValue(f.source, 'set', f.patch) : undefined;
  },
  Cardinality: (set: Operand) => sourceOf(set)?.count(),
  IsFiniteSet: (set: Operand) => hasForm(set, 'set') || undefined,
  IsABag: (bag: Operand) => (hasForm(bag, 'map') && bag.patch.size === 0 && bag.source.isBag()) || undefined,
  '\\cup': (a: Operand, b: Operand) => withElements(a, b, true) ?? withElements(b, a, true),
  '\\': (a: Operand, b: Operand) => withElements(a, b, undefined),
  '\\subseteq'(subset: Operand, set: Operand) {
    if (!isUnfilteredSet(set)) return undefined;
    const elements = force(subset);
    return isEnumerated(elements) ? elements.items.every((key) => set.find(key) >= 0) : undefined;
  },
  '@@': merge,
};

/** For formulas that have no plain operation. The generated code falls back on the formula itself. */
export const formulaShortcuts: Readonly<Record<string, Shortcut>> = {
  addCopies: withCopies(1),
  removeCopies: withCopies(-1),
  countCopies(bag: Operand) {
    const copies = hasForm(bag, 'map') && bag.patch.size === 0 ? bag.source.copies() : maxCopies;
    return copies < maxCopies ? copies : undefined;
  },
  /** `[x \in domain |-> f[x]]`. An empty domain must not evaluate f, which could warn or fail. */
  restrict(domain: Operand, getFunction: () => Operand, isEvaluated: boolean) {
    if (!hasForm(domain, 'set') || domain.source.variable.kind !== 'map') return undefined;
    // The patch may remove as many elements as it has entries.
    if (!isEvaluated)
      for (let count = 0; count <= domain.patch.size; count++)
        if (domain.source.hasCount(count)) return undefined;
    const f = getFunction();
    const { variable, side } = domain.source;
    if (!hasForm(f, 'map') || f.source.variable !== variable || f.source.side !== side) return undefined;
    const changes = domain.changes();
    const isWithin =
      [...f.patch.keys()].every((slot) => changes.has(slot)) &&
      [...changes].every(([slot, value]) => value === undefined || f.get(slot) !== undefined);
    return isWithin ? f.with([...changes].filter(([, value]) => value === undefined)) : undefined;
  },
};
