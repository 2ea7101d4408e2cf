import type { Operation } from '../history.js';
import { canonical } from '../values.js';

/** A result that no queue can produce, with the operations that prove it. */
export interface QueueViolation {
  readonly operation: Operation;
  readonly part: readonly Operation[];
}

/** A value and the operations that dequeued it. More than one is a violation. */
interface Item {
  enqueued?: Operation;
  readonly dequeues: Operation[];
}

/**
 * The interval in which a value is certainly in the queue: from the completion of its enqueue to the first possible
 * dequeue.
 */
interface Residence {
  readonly enqueued: Operation;
  readonly dequeued: Operation | undefined;
  readonly from: number;
  readonly to: number;
}

interface Contents {
  readonly items: readonly Item[];
  /** Sorted by their start. */
  readonly residences: readonly Residence[];
  /** Operations that found the queue empty, or drained it. */
  readonly empty: readonly Operation[];
}

/**
 * Looks for queue violations without a search: a value that is dequeued twice or before it is enqueued, one that
 * overtakes another, or an empty result while the queue holds a value. Each value must be enqueued at most once.
 *
 * @returns the first violation. If there is none, the history may still be non-linearizable
 */
export function findQueueViolation(operations: readonly Operation[]): QueueViolation | undefined {
  const contents = contentsOf(operations);
  if (contents === undefined) return undefined;
  const { items, residences, empty } = contents;
  const violations = [
    ...items.flatMap(phantomDequeues),
    ...overtaking(items, residences),
    ...falseEmptyResults(empty, residences),
  ];
  // One result can be wrong in several ways, so prefer the smallest counterexample.
  return violations.toSorted(
    (a, b) => a.operation.returned - b.operation.returned || a.part.length - b.part.length,
  )[0];
}

/** @returns undefined if a value is enqueued twice, or is the `null` that means an empty queue */
function contentsOf(operations: readonly Operation[]): Contents | undefined {
  const items = new Map<string, Item>();
  const itemOf = (value: unknown): Item => {
    const name = canonical(value);
    const item = items.get(name) ?? { dequeues: [] };
    items.set(name, item);
    return item;
  };
  const empty: Operation[] = [];
  /** From this time on, an operation of unknown outcome may have removed any value. */
  let unknownRemovalFrom = Infinity;
  for (const operation of operations) {
    const { f, arguments: value, answer, called } = operation;
    if (f === 'enqueue') {
      const item = itemOf(value);
      if (item.enqueued !== undefined || canonical(value) === 'null') return undefined;
      item.enqueued = operation;
    } else if (f !== 'dequeue' && f !== 'drain') return undefined;
    else if (answer === undefined) unknownRemovalFrom = Math.min(unknownRemovalFrom, called);
    else if (f === 'drain') {
      if (!Array.isArray(answer)) return undefined;
      for (const a of answer) itemOf(a).dequeues.push(operation);
      empty.push(operation);
    } else if (canonical(answer) === 'null') empty.push(operation);
    else itemOf(answer).dequeues.push(operation);
  }
  const residences: Residence[] = [];
  for (const { enqueued, dequeues } of items.values()) {
    dequeues.sort((a, b) => a.returned - b.returned);
    if (enqueued === undefined) continue;
    // If the outcome of the enqueue is unknown, this starts at `Infinity`.
    const residence = {
      enqueued,
      dequeued: dequeues[0],
      from: enqueued.returned,
      to: dequeues[0]?.called ?? unknownRemovalFrom,
    };
    if (residence.from < residence.to) residences.push(residence);
  }
  return { items: [...items.values()], residences: residences.sort((a, b) => a.from - b.from), empty };
}

/** A value that was never enqueued, or was already dequeued. */
function phantomDequeues({ enqueued, dequeues: [first, second] }: Item): QueueViolation[] {
  if (first === undefined) return [];
  if (enqueued === undefined || first.returned < enqueued.called)
    return [{ operation: first, part: [first] }];
  return second === undefined ? [] : [{ operation: second, part: inInvocationOrder([first, second]) }];
}

/** Values that were dequeued while an earlier one was still in the queue. */
function overtaking(items: readonly Item[], residences: readonly Residence[]): QueueViolation[] {
  const violations: QueueViolation[] = [];
  const later = items
    .flatMap(({ enqueued, dequeues: [dequeued] }) => (enqueued && dequeued ? [{ enqueued, dequeued }] : []))
    .sort((a, b) => a.enqueued.called - b.enqueued.called);
  let next = 0;
  let longest: Residence | undefined;
  for (const { enqueued, dequeued } of later) {
    for (
      let residence = residences[next];
      residence !== undefined && residence.from < enqueued.called;
      residence = residences[++next]
    )
      if (longest === undefined || residence.to > longest.to) longest = residence;
    if (longest !== undefined && dequeued.returned < longest.to)
      violations.push({
        operation: dequeued,
        part: inInvocationOrder([...callsOf(longest), enqueued, dequeued]),
      });
  }
  return violations;
}

/** Operations that found the queue empty, although it held a value throughout their interval. */
function falseEmptyResults(empty: readonly Operation[], residences: readonly Residence[]): QueueViolation[] {
  const violations: QueueViolation[] = [];
  let next = 0;
  let longest: Residence | undefined;
  for (const operation of empty.toSorted((a, b) => a.called - b.called)) {
    for (
      let residence = residences[next];
      residence !== undefined && residence.from < operation.called;
      residence = residences[++next]
    )
      if (longest === undefined || residence.to > longest.to) longest = residence;
    const cover: Residence[] = [];
    let last = longest;
    let cursor = next;
    for (let until = operation.called; last !== undefined && last.to > until; ) {
      cover.push(last);
      until = last.to;
      if (until > operation.returned) {
        violations.push({ operation, part: inInvocationOrder([operation, ...cover.flatMap(callsOf)]) });
        break;
      }
      for (
        let residence = residences[cursor];
        residence !== undefined && residence.from < until;
        residence = residences[++cursor]
      )
        if (residence.to > last.to) last = residence;
    }
  }
  return violations;
}

function callsOf({ enqueued, dequeued }: Residence): Operation[] {
  return dequeued === undefined ? [enqueued] : [enqueued, dequeued];
}

function inInvocationOrder(operations: readonly Operation[]): Operation[] {
  return [...new Set(operations)].sort((a, b) => a.called - b.called);
}
