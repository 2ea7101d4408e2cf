import { HistoryError, type Operation } from '../client-history.js';
import { canonical, type Model } from '../history-model.js';
import { isSame, unknownOperation } from './model-values.js';

/**
 * A queue: first in, first out.
 *
 * - `enqueue`: the argument goes to the end
 * - `dequeue`: the answer is the first value, which leaves the queue; null if there is none
 * - `drain`: the answer is the list of all values, which leave the queue
 */
export function queue(): Model<readonly unknown[]> {
  return {
    name: 'queue',
    init: [],
    reads: findsNothing,
    step: stepOfQueue,
    answer: (values, f) => (f === 'drain' ? values : (values[0] ?? null)),
    order: byLeaving,
  };
}

function stepOfQueue(
  values: readonly unknown[],
  f: string,
  args: unknown,
  answer: unknown,
): readonly unknown[] | undefined {
  if (f === 'enqueue') return [...values, args];
  if (f === 'drain') return answer === undefined || isSame(answer, values) ? [] : undefined;
  if (f !== 'dequeue') throw unknownOperation('queue', f, 'enqueue, dequeue and drain');
  return answer === undefined || isSame(answer, values[0] ?? null) ? values.slice(1) : undefined;
}

/** Whether a model is a queue that is empty at first. A model of somebody's own may be made from ours, and do something else. */
export function isQueue(model: Model): boolean {
  const isChanged = model.outcomes !== undefined || model.parts !== undefined || model.revision !== undefined;
  return model.step === stepOfQueue && !isChanged && isSame(model.init, []);
}

function findsNothing(f: string, _args: unknown, answer: unknown): boolean {
  return f === 'dequeue' && answer === null;
}

/** Values have come in the order in which they leave, and it does no harm if they leave at once. */
function byLeaving(operations: readonly Operation[]): ReadonlyMap<Operation, number> {
  const left = new Map<string, number>();
  for (const { f, answer, returned } of operations) {
    if (f === 'dequeue' && answer !== undefined) left.set(canonical(answer), returned);
  }
  return new Map(
    operations.map((operation) => [
      operation,
      operation.f === 'enqueue' ? (left.get(canonical(operation.arguments)) ?? Infinity) : -Infinity,
    ]),
  );
}

/** A queue that gives its values in any order. */
export function unorderedQueue(): Model<readonly unknown[]> {
  return {
    name: 'unordered queue',
    init: [],
    reads: findsNothing,
    step(values, f, args, answer) {
      if (f === 'enqueue') return sorted([...values, args]);
      if (f === 'drain') {
        const isAll = answer === undefined || (Array.isArray(answer) && areAll(answer, values));
        return isAll ? [] : undefined;
      }
      if (f !== 'dequeue') throw unknownOperation('queue', f, 'enqueue, dequeue and drain');
      if (answer === null) return values.length === 0 ? values : undefined;
      const at = values.findIndex((value) => isSame(value, answer));
      return at < 0 ? undefined : values.toSpliced(at, 1);
    },
    outcomes(values, f, args) {
      if (f === 'enqueue') return [sorted([...values, args])];
      return f === 'drain' ? [[]] : values.map((_, at) => values.toSpliced(at, 1));
    },
    answer: (values, f) => (f === 'drain' ? values : undefined),
  };
}

/**
 * A set of values.
 *
 * - `add`, `remove`: the argument is the value
 * - `read`: the answer is a list of all values, in any order
 */
export function valueSet(): Model<readonly unknown[]> {
  return {
    name: 'set',
    init: [],
    reads: (f) => f === 'read',
    step(values, f, args, answer) {
      const others = f === 'read' ? values : values.filter((value) => !isSame(value, args));
      if (f === 'add') return sorted([...others, args]);
      if (f === 'remove') return others;
      if (f !== 'read') throw unknownOperation('set', f, 'add, remove and read');
      if (answer === undefined) return values;
      if (answer !== null && !Array.isArray(answer)) {
        const message = `a set answers "read" with a list of its values, and not with ${canonical(answer)}; a counter needs a model of your own`;
        throw new HistoryError('operation', message);
      }
      return areAll(answer ?? [], values) ? values : undefined;
    },
    answer: (values, f) => (f === 'read' ? values : undefined),
  };
}

/** Whether an answer has the values of a state, which are sorted. Most others have another length, and need not be sorted. */
function areAll(answer: readonly unknown[], values: readonly unknown[]): boolean {
  return answer.length === values.length && isSame(sorted(answer), values);
}

function sorted(values: readonly unknown[]): readonly unknown[] {
  return values.toSorted((one, other) => (canonical(one) < canonical(other) ? -1 : 1));
}
