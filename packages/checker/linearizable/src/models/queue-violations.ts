import type { Operation } from '../history.js';
import { canonical } from '../values.js';

/** A result that no queue can produce, with the operations that prove it. */
export interface QueueViolation {
  readonly operation: Operation;
  /** The counterexample: the operations that show the violation, in invocation order. */
  readonly part: readonly Operation[];
}

/** The operations that enqueued and dequeued one value. More than one dequeue is a violation. */
interface Item {
  enqueued?: Operation;
  readonly dequeues: Operation[];
}

/**
 * The interval in which a value is certainly in the queue: from the completion of its enqueue to the first possible
 * dequeue.
 */
interface QueuedInterval {
  readonly enqueued: Operation;
  readonly dequeued: Operation | undefined;
  readonly from: number;
  readonly to: number;
}

interface QueueHistory {
  readonly items: readonly Item[];
  /** Sorted by start time. */
  readonly intervals: readonly QueuedInterval[];
  /** Operations that found the queue empty, or drained it. */
  readonly emptyResults: readonly Operation[];
}

/**
 * Looks for queue violations without searching for a linearization: a value that is dequeued twice or before it is enqueued, values that are
 * dequeued out of FIFO order, or an empty result while the queue holds a value. Each value must be enqueued at most
 * once.
 *
 * @returns the first violation. If there is none, the history may still be non-linearizable
 */
export function findQueueViolation(operations: readonly Operation[]): QueueViolation | undefined {
  const history = toQueueHistory(operations);
  if (history === undefined) return undefined;
  const { items, intervals, emptyResults } = history;
  const violations = [
    ...items.flatMap(phantomDequeues),
    ...fifoViolations(items, intervals),
    ...falseEmptyResults(emptyResults, intervals),
  ];
  // One result can be wrong in several ways, so prefer the smallest counterexample.
  return violations.toSorted(
    (a, b) => a.operation.returned - b.operation.returned || a.part.length - b.part.length,
  )[0];
}

/** @returns undefined if a value is enqueued twice, or is the `null` that means an empty queue */
function toQueueHistory(operations: readonly Operation[]): QueueHistory | undefined {
  const items = new Map<string, Item>();
  const itemOf = (value: unknown): Item => {
    const name = canonical(value);
    const item = items.get(name) ?? { dequeues: [] };
    items.set(name, item);
    return item;
  };
  const emptyResults: Operation[] = [];
  /** From this time on, an operation of unknown outcome may have removed any value. */
  let unknownRemovalFrom = Infinity;
  for (const operation of operations) {
    const { f, arguments: value, answer: result, called } = operation;
    if (f === 'enqueue') {
      const item = itemOf(value);
      if (item.enqueued !== undefined || canonical(value) === 'null') return undefined;
      item.enqueued = operation;
    } else if (f !== 'dequeue' && f !== 'drain') return undefined;
    else if (result === undefined) unknownRemovalFrom = Math.min(unknownRemovalFrom, called);
    else if (f === 'drain') {
      if (!Array.isArray(result)) return undefined;
      for (const a of result) itemOf(a).dequeues.push(operation);
      emptyResults.push(operation);
    } else if (canonical(result) === 'null') emptyResults.push(operation);
    else itemOf(result).dequeues.push(operation);
  }
  const intervals: QueuedInterval[] = [];
  for (const { enqueued, dequeues } of items.values()) {
    dequeues.sort((a, b) => a.returned - b.returned);
    if (enqueued === undefined) continue;
    // If the outcome of the enqueue is unknown, the interval starts at `Infinity`.
    const interval = {
      enqueued,
      dequeued: dequeues[0],
      from: enqueued.returned,
      to: dequeues[0]?.called ?? unknownRemovalFrom,
    };
    if (interval.from < interval.to) intervals.push(interval);
  }
  return { items: [...items.values()], intervals: intervals.sort((a, b) => a.from - b.from), emptyResults };
}

/** Finds a dequeue of a value that had not been enqueued, or had already been dequeued. */
function phantomDequeues({ enqueued, dequeues: [first, second] }: Item): QueueViolation[] {
  if (first === undefined) return [];
  if (enqueued === undefined || first.returned < enqueued.called)
    return [{ operation: first, part: [first] }];
  return second === undefined ? [] : [{ operation: second, part: inInvocationOrder([first, second]) }];
}

/** Values that were dequeued while an earlier one was still in the queue. */
function fifoViolations(items: readonly Item[], intervals: readonly QueuedInterval[]): QueueViolation[] {
  const violations: QueueViolation[] = [];
  const byEnqueueOrder = items
    .flatMap(({ enqueued, dequeues: [dequeued] }) => (enqueued && dequeued ? [{ enqueued, dequeued }] : []))
    .sort((a, b) => a.enqueued.called - b.enqueued.called);
  let next = 0;
  let lastToEnd: QueuedInterval | undefined;
  for (const { enqueued, dequeued } of byEnqueueOrder) {
    for (
      let interval = intervals[next];
      interval !== undefined && interval.from < enqueued.called;
      interval = intervals[++next]
    )
      if (lastToEnd === undefined || interval.to > lastToEnd.to) lastToEnd = interval;
    if (lastToEnd !== undefined && dequeued.returned < lastToEnd.to)
      violations.push({
        operation: dequeued,
        part: inInvocationOrder([...operationsIn(lastToEnd), enqueued, dequeued]),
      });
  }
  return violations;
}

/** Operations that found the queue empty, although it held a value throughout their interval. */
function falseEmptyResults(
  emptyResults: readonly Operation[],
  intervals: readonly QueuedInterval[],
): QueueViolation[] {
  const violations: QueueViolation[] = [];
  let next = 0;
  let lastToEnd: QueuedInterval | undefined;
  for (const operation of emptyResults.toSorted((a, b) => a.called - b.called)) {
    for (
      let interval = intervals[next];
      interval !== undefined && interval.from < operation.called;
      interval = intervals[++next]
    )
      if (lastToEnd === undefined || interval.to > lastToEnd.to) lastToEnd = interval;
    const cover: QueuedInterval[] = [];
    let last = lastToEnd;
    let cursor = next;
    for (let until = operation.called; last !== undefined && last.to > until;) {
      cover.push(last);
      until = last.to;
      if (until > operation.returned) {
        violations.push({ operation, part: inInvocationOrder([operation, ...cover.flatMap(operationsIn)]) });
        break;
      }
      for (
        let interval = intervals[cursor];
        interval !== undefined && interval.from < until;
        interval = intervals[++cursor]
      )
        if (interval.to > last.to) last = interval;
    }
  }
  return violations;
}

function operationsIn({ enqueued, dequeued }: QueuedInterval): Operation[] {
  return dequeued === undefined ? [enqueued] : [enqueued, dequeued];
}

function inInvocationOrder(operations: readonly Operation[]): Operation[] {
  return [...new Set(operations)].sort((a, b) => a.called - b.called);
}
