import type { Operation } from '../client-history.js';
import { canonical } from '../history-model.js';

/** An answer that no queue can have given, with the calls that show it. */
export interface Impossible {
  readonly operation: Operation;
  readonly part: readonly Operation[];
}

/** A value, and who took it out: more than one only if something is wrong. */
interface Item {
  enqueued?: Operation;
  readonly left: Operation[];
}

/** A value is in the queue for certain from the return of its `enqueue` until somebody can begin to take it out. */
interface Stay {
  readonly enqueued: Operation;
  readonly left: Operation | undefined;
  readonly from: number;
  readonly to: number;
}

interface Contents {
  readonly items: readonly Item[];
  /** In the order in which they begin. */
  readonly stays: readonly Stay[];
  /** Operations that found the queue empty, or left it so. */
  readonly empty: readonly Operation[];
}

/**
 * Looks for what no order of a queue's operations explains, without trying any: a value that leaves twice or before it came, one that
 * overtakes another, or a queue that is empty while something is in it. Each value must be enqueued only once.
 *
 * @returns the first such answer. If there is none, the history may be wrong all the same.
 */
export function impossibleInQueue(operations: readonly Operation[]): Impossible | undefined {
  const contents = contentsOf(operations);
  if (contents === undefined) return undefined;
  const { items, stays, empty } = contents;
  const found = [...items.flatMap(withoutOrigin), ...overtaking(items, stays), ...notEmpty(empty, stays)];
  // One answer can be wrong in many ways.
  return found.toSorted(
    (one, other) => one.operation.returned - other.operation.returned || one.part.length - other.part.length,
  )[0];
}

/** @returns undefined if a value is enqueued twice, or is the `null` of an empty queue */
function contentsOf(operations: readonly Operation[]): Contents | undefined {
  const items = new Map<string, Item>();
  const itemOf = (value: unknown): Item => {
    const name = canonical(value);
    const item = items.get(name) ?? { left: [] };
    items.set(name, item);
    return item;
  };
  const empty: Operation[] = [];
  /** From here on, a call of unknown outcome may have taken out anything. */
  let lost = Infinity;
  for (const operation of operations) {
    const { f, arguments: value, answer, called } = operation;
    if (f === 'enqueue') {
      const item = itemOf(value);
      if (item.enqueued !== undefined || canonical(value) === 'null') return undefined;
      item.enqueued = operation;
    } else if (f !== 'dequeue' && f !== 'drain') return undefined;
    else if (answer === undefined) lost = Math.min(lost, called);
    else if (f === 'drain') {
      if (!Array.isArray(answer)) return undefined;
      for (const one of answer) itemOf(one).left.push(operation);
      empty.push(operation);
    } else if (canonical(answer) === 'null') empty.push(operation);
    else itemOf(answer).left.push(operation);
  }
  const stays: Stay[] = [];
  for (const { enqueued, left } of items.values()) {
    left.sort((one, other) => one.returned - other.returned);
    if (enqueued === undefined) continue;
    // If nobody knows when the value came, this begins at `Infinity`.
    const stay = { enqueued, left: left[0], from: enqueued.returned, to: left[0]?.called ?? lost };
    if (stay.from < stay.to) stays.push(stay);
  }
  return { items: [...items.values()], stays: stays.sort((one, other) => one.from - other.from), empty };
}

/** A value that nobody had enqueued, or that had left before. */
function withoutOrigin({ enqueued, left: [first, second] }: Item): Impossible[] {
  if (first === undefined) return [];
  if (enqueued === undefined || first.returned < enqueued.called)
    return [{ operation: first, part: [first] }];
  return second === undefined ? [] : [{ operation: second, part: inOrder([first, second]) }];
}

/** Values that left while one that had come before them was still there. */
function overtaking(items: readonly Item[], stays: readonly Stay[]): Impossible[] {
  const found: Impossible[] = [];
  const later = items
    .flatMap(({ enqueued, left: [left] }) => (enqueued && left ? [{ enqueued, left }] : []))
    .sort((one, other) => one.enqueued.called - other.enqueued.called);
  let next = 0;
  let longest: Stay | undefined;
  for (const { enqueued, left } of later) {
    for (let stay = stays[next]; stay !== undefined && stay.from < enqueued.called; stay = stays[++next])
      if (longest === undefined || stay.to > longest.to) longest = stay;
    if (longest !== undefined && left.returned < longest.to)
      found.push({ operation: left, part: inOrder([...callsOf(longest), enqueued, left]) });
  }
  return found;
}

/** Operations that found nothing, although at each moment between their call and their return some value was there. */
function notEmpty(empty: readonly Operation[], stays: readonly Stay[]): Impossible[] {
  const found: Impossible[] = [];
  let next = 0;
  let longest: Stay | undefined;
  for (const operation of empty.toSorted((one, other) => one.called - other.called)) {
    for (let stay = stays[next]; stay !== undefined && stay.from < operation.called; stay = stays[++next])
      if (longest === undefined || stay.to > longest.to) longest = stay;
    const cover: Stay[] = [];
    let last = longest;
    let at = next;
    for (let until = operation.called; last !== undefined && last.to > until; ) {
      cover.push(last);
      until = last.to;
      if (until > operation.returned) {
        found.push({ operation, part: inOrder([operation, ...cover.flatMap(callsOf)]) });
        break;
      }
      for (let stay = stays[at]; stay !== undefined && stay.from < until; stay = stays[++at])
        if (stay.to > last.to) last = stay;
    }
  }
  return found;
}

function callsOf({ enqueued, left }: Stay): Operation[] {
  return left === undefined ? [enqueued] : [enqueued, left];
}

function inOrder(operations: readonly Operation[]): Operation[] {
  return [...new Set(operations)].sort((one, other) => one.called - other.called);
}
