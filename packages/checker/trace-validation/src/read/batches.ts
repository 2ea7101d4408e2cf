import type { TraceEvent } from '../trace.js';

/** Events are handed on before the garbage collector has to move many of them. */
export const maxBatchEvents = 256;

/** Adds up to {@link maxBatchEvents} events to a batch. Returns whether more may be ready. */
export type FillBatch = (batch: TraceEvent[]) => boolean;

/** Yields the events that are ready, in batches that are not empty. The events before an error are yielded first. */
export function* readyBatches(fill: FillBatch): Generator<readonly TraceEvent[]> {
  for (let hasMore = true; hasMore;) {
    const batch: TraceEvent[] = [];
    try {
      hasMore = fill(batch);
    } finally {
      if (batch.length > 0) yield batch;
    }
  }
}

/** Splits events that are already in memory. */
export function* inBatches(events: readonly TraceEvent[]): Generator<readonly TraceEvent[]> {
  for (let start = 0; start < events.length; start += maxBatchEvents)
    yield events.slice(start, start + maxBatchEvents);
}
