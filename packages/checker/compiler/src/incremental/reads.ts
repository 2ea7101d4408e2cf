import { EvaluationError } from '@synod/tla';
import { apply, functionOperations, itemOf } from '../builtins/functions.js';
import { interval } from '../builtins/sets.js';
import type { Span } from '../parse/syntax.js';
import { maxFlatSize } from '../trees/store.js';
import { requireInteger } from '../values/errors.js';
import { domainOf, positionIn, textOf } from '../values/intern-table.js';
import { concrete, equal, isIn, setOf } from '../values/primitives.js';
import {
  type ConcreteValue,
  countOf,
  type InternedValue,
  isEnumerated,
  isFunction,
  isTuple,
  LazySet,
  type Value,
} from '../values/types.js';
import { Input, type Projection } from './input.js';
import { JoinIndex } from './join-index.js';
import { KeyWatchers, ThresholdWatchers } from './watch-lists.js';

// The operators through which an instrumented loop body reads its inputs. Each records what would change its result.

/** The evaluation of a loop's body for one element after another. */
export interface Evaluation {
  element: ConcreteValue;
  /** The number of watches added. */
  watches: number;
  /** The size of the loop's set. */
  readonly size: number;
  readonly input: (index: number) => Input;
  /** The watches of the guards that the element has passed. They are needed only if no later guard rejects it. */
  readonly deferred: (() => void)[];
}

/** Thrown to leave an element to the original loop. */
export const undecided: Error = new Error('the element cannot be evaluated incrementally');

/** An input, or a value whose dependencies have been recorded already. */
type Operand = Input | Value;

/** For a guard, the result that lets an element pass. For any other test, 0. */
type Passing = boolean | 0;

function whole(run: Evaluation, operand: Operand): Value {
  if (!(operand instanceof Input)) return operand;
  addOnce(run, operand.readers);
  return operand.value;
}

function addOnce(run: Evaluation, list: ConcreteValue[]): void {
  if (list.at(-1) === run.element) return;
  list.push(run.element);
  run.watches++;
}

function watch(run: Evaluation, result: boolean, passing: Passing, add: () => void): boolean {
  if (result === passing) run.deferred.push(add);
  else add();
  run.watches++;
  return result;
}

function part<Key>(run: Evaluation, parts: Map<Key, Input>, key: Key, value: Value): Input {
  const input = parts.getOrInsertComputed(key, () => new Input(value));
  addOnce(run, input.users);
  return input;
}

/** `f[argument]` */
function entry(run: Evaluation, f: Operand, argument: Value, span: Span): Operand {
  if (!(f instanceof Input && isFunction(f.value))) return apply(whole(run, f), argument, span);
  const key = concrete(argument, span);
  const position = positionIn(f.value.shape, key);
  const item = position < 0 ? undefined : itemOf(f.value, position);
  f.entries ??= new KeyWatchers();
  // An input of its own pays off only for an entry that many elements share.
  const isShared = f.value.tree === undefined || (typeof item === 'object' && item.tree !== undefined);
  if (item !== undefined && key !== run.element && isShared) return part(run, f.parts, key, item);
  f.entries.add(key, run.element);
  run.watches++;
  if (item === undefined) throw undecided;
  return item;
}

const lengthOf: Projection = (value) => (isTuple(value) ? value.shape.size : undefined);
const keysOf: Projection = (value) => (isFunction(value) ? domainOf(value.shape) : undefined);
const lowOf: Projection = (value) => (value instanceof LazySet ? value.description.bounds?.low : undefined);
const highOf: Projection = (value) => (value instanceof LazySet ? value.description.bounds?.high : undefined);

/** Undefined if the operand does not have the property. */
function project(run: Evaluation, operand: Operand, projection: Projection): Operand | undefined {
  if (!(operand instanceof Input)) return projection(operand);
  const value = projection(operand.value);
  return value === undefined ? undefined : part(run, operand.projections, projection, value);
}

/** `key = other` */
function equals(run: Evaluation, key: Value, other: Operand, passing: Passing, span: Span): boolean {
  if (!(other instanceof Input && other.valueType.admits(other.value) && other.valueType.admits(key))) {
    const value = whole(run, other);
    // The operands may have been swapped, and a record and a tuple can be comparable in one order only.
    return equal(key, value, span) || equal(value, key, span);
  }
  const watchers = (other.equals ??= new KeyWatchers());
  return watch(run, key === other.value, passing, () => watchers.add(key, run.element));
}

/** `key \in set` */
export function member(run: Evaluation, key: Value, set: Operand, passing: Passing, span: Span): boolean {
  if (set instanceof Input && isEnumerated(set.value) && set.memberType.admits(key)) {
    const watchers = (set.members ??= new KeyWatchers());
    return watch(run, isIn(key, set.value, span), passing, () => watchers.add(key, run.element));
  }
  const [low, high] = [project(run, set, lowOf), project(run, set, highOf)];
  if (low === undefined || high === undefined) return isIn(key, whole(run, set), span);
  return between(run, key, low, high, span);
}

/** `key \in DOMAIN f`. For a sequence, it needs only the length. */
function inDomain(run: Evaluation, key: Value, f: Operand, passing: Passing, span: Span): boolean {
  const length = typeof key === 'number' && key >= 1 ? project(run, f, lengthOf) : undefined;
  if (length !== undefined) return atMost(run, key, length, passing, span);
  return member(run, key, domain(run, f, span), passing, span);
}

/** `key <= bound` */
function atMost(run: Evaluation, key: Value, bound: Operand, passing: Passing, span: Span): boolean {
  const threshold = requireInteger('<=', key, span);
  if (!(bound instanceof Input && typeof bound.value === 'number'))
    return threshold <= requireInteger('<=', whole(run, bound), span);
  const { rising, falling } = (bound.order ??= {
    rising: new ThresholdWatchers(),
    falling: new ThresholdWatchers(),
  });
  const holds = threshold <= bound.value;
  return watch(run, holds, passing, () =>
    holds ? falling.add(1 - threshold, run.element) : rising.add(threshold, run.element),
  );
}

/** `key < bound` */
function below(run: Evaluation, key: Value, bound: Operand, passing: Passing, span: Span): boolean {
  return atMost(run, requireInteger('<', key, span) + 1, bound, passing, span);
}

/** `key \in low..high` */
function between(run: Evaluation, key: Value, low: Operand, high: Operand, span: Span): boolean {
  if (typeof key !== 'number') return isIn(key, interval(whole(run, low), whole(run, high), span), span);
  const isBelow = below(run, key, low, 0, span);
  return atMost(run, key, high, 0, span) && !isBelow;
}

/** The set of a nested loop. If it is large too, the original loop is faster, because there the nested one is incremental. */
function nested(run: Evaluation, set: Value): Value {
  const size = isEnumerated(set) ? countOf(set) : Number(highOf(set)) - Number(lowOf(set));
  if (size > maxFlatSize + 2 && 2 * size > run.size) throw undecided;
  return set;
}

/** Undefined unless the set has only integers. Its elements are sorted by kind first, so the two ends speak for all. */
export function extremeOf(set: Value, isLargest: boolean): number | undefined {
  if (!isEnumerated(set) || countOf(set) === 0) return undefined;
  const first = itemOf(set, 0);
  const last = itemOf(set, countOf(set) - 1);
  if (typeof first !== 'number' || typeof last !== 'number') return undefined;
  return isLargest ? last : first;
}

const smallestKey: Projection = (keys) => extremeOf(keys, false);
const largestKey: Projection = (keys) => extremeOf(keys, true);

/** The elements that a nested loop must visit, or undefined if it must visit all. */
type Found = readonly ConcreteValue[] | undefined;

/** Like a tuple, but not interned. */
function probe(_run: Evaluation, ...operands: readonly unknown[]): readonly ConcreteValue[] {
  return operands.slice(0, -1).map((term) => concrete(term as Value, operands.at(-1) as Span));
}

/** Performs a `Lookup` of `join-plan.ts`. */
function lookUp(
  run: Evaluation,
  index: number,
  kind: InternedValue,
  keys: number,
  getProbe: () => readonly ConcreteValue[] | false,
  span: Span,
): Found {
  try {
    const input = run.input(index);
    const terms = getProbe();
    if (terms === false) return [];
    if (keys === 0) {
      const isAbove = textOf(kind) === 'above';
      const key = project(run, input, isAbove ? largestKey : smallestKey);
      if (key === undefined) return (whole(run, input) as InternedValue).items;
      // Only whether there is a witness counts, not which.
      return below(run, terms[0] as Value, key, 0, span) === isAbove ? terms : [];
    }
    input.join ??= new JoinIndex(input.value as InternedValue, keys, textOf(kind) === 'any');
    run.watches++;
    return input.join.find(terms, run.element);
  } catch (error) {
    if (error === undecided || error instanceof EvaluationError) return undefined;
    throw error;
  }
}

/** The set of a nested loop: what its lookups have found, unless one of them has failed. */
function candidates(run: Evaluation, all: () => Value, ...found: unknown[]): Value {
  const span = found.pop() as Span;
  const elements = (found as Found[]).reduce((union, more) => union && more && union.concat(more));
  return nested(run, elements === undefined ? all() : setOf(elements, span));
}

/** Whether a lookup that covers a nested loop's whole test has found a witness. */
function hasWitness(_run: Evaluation, found: Found, scan: () => Value): Value {
  return found === undefined ? scan() : found.length > 0;
}

export type ReadOperator =
  | 'input'
  | 'whole'
  | 'entry'
  | 'Len'
  | 'DOMAIN'
  | 'equals'
  | 'member'
  | 'inDomain'
  | 'atMost'
  | 'below'
  | 'between'
  | 'nested'
  | 'probe'
  | 'lookUp'
  | 'candidates'
  | 'hasWitness';

function projecting(
  name: string,
  projection: Projection,
): (run: Evaluation, operand: Operand, span: Span) => Operand {
  const general = functionOperations[name]?.run as (value: Value, span: Span) => Value;
  return (run, operand, span) => project(run, operand, projection) ?? general(whole(run, operand), span);
}

const domain = projecting('DOMAIN', keysOf);

const operators: Readonly<Record<ReadOperator, (run: Evaluation, ...operands: never[]) => unknown>> = {
  input: (run, index: number) => run.input(index),
  Len: projecting('Len', lengthOf),
  DOMAIN: domain,
  inDomain,
  whole,
  entry,
  equals,
  member,
  atMost,
  below,
  between,
  nested,
  probe,
  lookUp,
  candidates,
  hasWitness,
};

/** The name of an operator in the IR. It cannot clash with a TLA+ name. */
export function readOperatorName(name: ReadOperator): string {
  return `read:${name}`;
}

export const readOperations: readonly (readonly [name: string, run: (...operands: never[]) => unknown])[] =
  Object.entries(operators).map(([name, run]) => [readOperatorName(name as ReadOperator), run]);
