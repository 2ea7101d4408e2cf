import type { TraceOrder } from '@synod/state-space/internal';
import { clockSum, hasClocks, precedes } from '../stamps.js';
import type { TraceEvent } from '../trace.js';
import { maxBatchEvents } from './batches.js';

/** A log that is being read. */
export interface OpenLog {
  /** Its first batch, which is empty only if the log has no events. */
  readonly events: readonly TraceEvent[];
  readonly rest: AsyncIterator<readonly TraceEvent[]>;
}

interface Cursor {
  readonly rest: OpenLog['rest'];
  batch: readonly TraceEvent[];
  index: number;
  time: number;
}

/**
 * Interleaves the logs of one run, and holds one batch of each. If every log is sorted by time, no event comes before one
 * that must precede it. Otherwise the result is only a worse guess: each log keeps its order, and nothing is lost.
 *
 * @param isAhead whether the log of a process should wait, unless another depends on it
 */
export async function* mergeLogs(
  logs: readonly OpenLog[],
  order: TraceOrder,
  isAhead: (process: string) => boolean,
): AsyncGenerator<readonly TraceEvent[]> {
  /** Sorted by descending time. */
  const cursors: Cursor[] = [];
  const enqueue = (cursor: Cursor): void => {
    const event = cursor.batch[cursor.index];
    if (event === undefined) return;
    cursor.time = hasClocks(order) ? clockSum(event) : (event.start ?? 0);
    let slot = cursors.length;
    for (; slot > 0 && (cursors[slot - 1] as Cursor).time <= cursor.time; slot--)
      cursors[slot] = cursors[slot - 1] as Cursor;
    cursors[slot] = cursor;
  };
  const headOf = ({ batch, index }: Cursor): TraceEvent => batch[index] as TraceEvent;
  const dequeue = (): Cursor | undefined => {
    let chosen = cursors.findLastIndex((cursor) => !isAhead(headOf(cursor).process ?? ''));
    if (chosen < 0 || chosen === cursors.length - 1) return cursors.pop();
    for (let earlier = chosen + 1; earlier < cursors.length; earlier++)
      if (precedes(headOf(cursors[earlier] as Cursor), headOf(cursors[chosen] as Cursor), order))
        chosen = earlier;
    return cursors.splice(chosen, 1)[0];
  };
  for (const { events, rest } of logs) enqueue({ rest, batch: events, index: 0, time: 0 });
  const merged: TraceEvent[] = [];
  for (let cursor = dequeue(); cursor !== undefined; cursor = dequeue()) {
    merged.push(cursor.batch[cursor.index++] as TraceEvent);
    if (merged.length === maxBatchEvents) yield merged.splice(0);
    if (cursor.index === cursor.batch.length) {
      const next = await cursor.rest.next();
      cursor.batch = next.done === true ? [] : next.value;
      cursor.index = 0;
    }
    enqueue(cursor);
  }
  if (merged.length > 0) yield merged;
}
