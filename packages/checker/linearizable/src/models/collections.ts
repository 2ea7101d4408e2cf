import { HistoryError, type Operation } from '../history.js';
import type { Model, ResultUse } from '../model.js';
import { trusted } from '../observe-model.js';
import { type ValueFlow, withValueFlow } from '../search/value-flow.js';
import { canonical, compareValues, isSame, unknownOperation } from '../values.js';
import { unreadResult, writeResult } from './result-use.js';

/**
 * A FIFO queue.
 *
 * - `enqueue`: appends the argument
 * - `dequeue`: removes and returns the first value; null if the queue is empty
 * - `drain`: removes and returns all values
 */
export function queue(): Model<readonly unknown[]> {
  const model = trusted<readonly unknown[]>({
    name: 'queue',
    init: [],
    reads: isEmptyDequeue,
    step: queueStep,
    resultUse: queueResult,
    answer: (values, f) => (f === 'drain' ? values : (values[0] ?? null)),
    order: rankByDequeue,
  });
  return withValueFlow(() => ({ flowOf: queueFlow, isOrderObservable: true }), model);
}

/**
 * A value that no result shows stays in the queue, where it enables nothing, or is removed by an operation of unknown
 * outcome, which can be left out together with the enqueue.
 */
function queueFlow({ f, arguments: args, answer: result }: Operation): ValueFlow {
  if (f === 'enqueue') return { needs: [], gives: canonical(args), accumulates: true };
  if (result === undefined) return { needs: [] };
  return { needs: (f === 'drain' && Array.isArray(result) ? result : [result]).map(canonical) };
}

function queueStep(
  values: readonly unknown[],
  f: string,
  args: unknown,
  result: unknown,
): readonly unknown[] | undefined {
  if (f === 'enqueue') return [...values, args];
  if (f === 'drain') return result === undefined || isSame(result, values) ? [] : undefined;
  if (f !== 'dequeue') throw unknownOperation('queue', f, 'enqueue, dequeue and drain');
  return result === undefined || isSame(result, values[0] ?? null) ? values.slice(1) : undefined;
}

/**
 * Whether a model is the unmodified, initially empty FIFO queue, rather than a custom model derived from it.
 */
export function isQueue(model: Model): boolean {
  const isCustomized =
    model.outcomes !== undefined || model.parts !== undefined || model.revision !== undefined;
  return model.step === queueStep && !isCustomized && isSame(model.init, []);
}

function queueResult(f: string, args: unknown, result: unknown): ResultUse {
  return f === 'enqueue' ? writeResult(args, result) : 'compared';
}

function isEmptyDequeue(f: string, _args: unknown, result: unknown): boolean {
  return f === 'dequeue' && result === null;
}

/** Ranks enqueues by when their values are dequeued. Dequeues can safely take effect as early as possible. */
function rankByDequeue(operations: readonly Operation[]): ReadonlyMap<Operation, number> {
  const dequeuedAt = new Map<string, number>();
  for (const { f, answer: result, returned } of operations) {
    if (f === 'dequeue' && result !== undefined) dequeuedAt.set(canonical(result), returned);
  }
  return new Map(
    operations.map((operation) => [
      operation,
      operation.f === 'enqueue' ? (dequeuedAt.get(canonical(operation.arguments)) ?? Infinity) : -Infinity,
    ]),
  );
}

/** A queue that returns its values in any order. */
export function unorderedQueue(): Model<readonly unknown[]> {
  const model = trusted<readonly unknown[]>({
    name: 'unordered queue',
    init: [],
    reads: isEmptyDequeue,
    step(values, f, args, result) {
      if (f === 'enqueue') return sorted([...values, args]);
      if (f === 'drain') {
        const isComplete = result === undefined || (Array.isArray(result) && hasSameValues(result, values));
        return isComplete ? [] : undefined;
      }
      if (f !== 'dequeue') throw unknownOperation('queue', f, 'enqueue, dequeue and drain');
      if (result === null) return values.length === 0 ? values : undefined;
      const index = values.findIndex((value) => isSame(value, result));
      return index < 0 ? undefined : values.toSpliced(index, 1);
    },
    resultUse: queueResult,
    outcomes(values, f, args) {
      if (f === 'enqueue') return [sorted([...values, args])];
      return f === 'drain' ? [[]] : values.map((_, index) => values.toSpliced(index, 1));
    },
    answer: (values, f) => (f === 'drain' ? values : undefined),
  });
  return withValueFlow(() => ({ flowOf: queueFlow }), model);
}

/**
 * A set of values.
 *
 * - `add`, `remove`: the argument is the value. A Boolean result says whether the set changed
 * - `read`: returns a list of all values, in any order
 */
export function valueSet(): Model<readonly unknown[]> {
  const model = trusted<readonly unknown[]>({
    name: 'set',
    init: [],
    reads: (f, args, result) => f === 'read' || reportedChange(args, result) === false,
    resultUse: (f, args, result) =>
      f === 'read' || reportedChange(args, result) !== undefined ? 'compared' : unreadResult(args, result),
    step(values, f, args, result) {
      const remaining = f === 'read' ? values : values.filter((value) => !isSame(value, args));
      const isWrite = f === 'add' || f === 'remove';
      if (isWrite && reportedChange(args, result) === !changesSet(values, f, args)) return undefined;
      if (f === 'add') return sorted([...remaining, args]);
      if (f === 'remove') return remaining;
      if (f !== 'read') throw unknownOperation('set', f, 'add, remove and read');
      if (result === undefined) return values;
      if (result !== null && !Array.isArray(result)) {
        const message = `"read" on a set must return a list of values, got ${canonical(result)}; a counter needs a custom model`;
        throw new HistoryError('operation', message);
      }
      return hasSameValues(result ?? [], values) ? values : undefined;
    },
    answer: (values, f, args) => (f === 'read' ? values : changesSet(values, f, args)),
  });
  return withValueFlow(() => ({ flowOf: setFlow }), model);
}

/** An addition commutes with the operations on other values, and a read that follows it must show its value. */
function setFlow({ f, arguments: args, answer: result }: Operation): ValueFlow {
  if (f === 'read') return { needs: Array.isArray(result) ? result.map(canonical) : [] };
  const needs = reportedChange(args, result) === undefined ? [] : [canonical(args)];
  return { needs, gives: f === 'add' ? canonical(args) : undefined };
}

/** Jepsen repeats the argument as the result, which then says nothing. */
function reportedChange(args: unknown, result: unknown): boolean | undefined {
  return typeof result === 'boolean' && result !== args ? result : undefined;
}

function changesSet(values: readonly unknown[], f: string, args: unknown): boolean {
  return values.some((value) => isSame(value, args)) === (f === 'remove');
}

/**
 * Whether `result` is a permutation of `values`, which must be sorted. The length check usually avoids a sort.
 */
function hasSameValues(result: readonly unknown[], values: readonly unknown[]): boolean {
  return result.length === values.length && isSame(sorted(result), values);
}

function sorted(values: readonly unknown[]): readonly unknown[] {
  return values.toSorted(compareValues);
}
