import type { TraceOrder } from '@synod/state-space/internal';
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
 */
export async function* mergeLogs(
  logs: readonly OpenLog[],
  order: TraceOrder,
): AsyncGenerator<readonly TraceEvent[]> {
  /** Sorted by descending time. */
  const cursors: Cursor[] = [];
  const enqueue = (cursor: Cursor): void => {
    const event = cursor.batch[cursor.index];
    if (event === undefined) return;
    cursor.time = timeOf(event, order);
    let slot = cursors.length;
    for (; slot > 0 && (cursors[slot - 1] as Cursor).time <= cursor.time; slot--)
      cursors[slot] = cursors[slot - 1] as Cursor;
    cursors[slot] = cursor;
  };
  for (const { events, rest } of logs) enqueue({ rest, batch: events, index: 0, time: 0 });
  const merged: TraceEvent[] = [];
  for (let cursor = cursors.pop(); cursor !== undefined; cursor = cursors.pop()) {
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

/** The sum of a vector clock grows along every causal chain. */
function timeOf({ clock, start = 0 }: TraceEvent, order: TraceOrder): number {
  if (order !== 'clock' || clock === undefined) return start;
  let sum = 0;
  for (const count of clock.values()) sum += count;
  return sum;
}
