import type { TraceOrder } from '@synod/state-space/internal';
import { precedes } from '../stamps.js';
import type { TraceEvent } from '../trace.js';

/** A process is tried again at once, to stay close to the order of the queue, until it has been rejected this often. */
const maxEagerRetries = 16;

/** From then on, it waits for this many other events, or until no other is left. */
const retryInterval = 32;

/**
 * Offers partially ordered events in the order of a queue, and skips a process while its next event is rejected.
 *
 * @param take returns whether the event is accepted
 * @returns at most `count` accepted events and, for each process that was skipped, how many of its events are left
 */
export function greedyOrder(
  queue: readonly TraceEvent[],
  order: TraceOrder,
  count: number,
  take: (event: TraceEvent) => boolean,
): { readonly events: readonly TraceEvent[]; readonly backlogs: ReadonlyMap<string, number> } {
  const byProcess = new Map<string, number[]>();
  for (let position = queue.length - 1; position >= 0; position--)
    byProcess.getOrInsertComputed(queue[position]?.process ?? '', () => []).push(position);
  // The next event of a lane is its last.
  const lanes = Array.from(byProcess, ([process, positions]) => ({
    process,
    positions,
    rejectedAt: -Infinity,
    rejections: 0,
  }));
  type Lane = (typeof lanes)[number];
  const positionOf = (lane: Lane | undefined): number => lane?.positions.at(-1) ?? Infinity;
  const headOf = (lane: Lane): TraceEvent => queue[positionOf(lane)] as TraceEvent;
  const isReady = (lane: Lane): boolean =>
    lanes.every(
      (other) =>
        other === lane || other.positions.length === 0 || !precedes(headOf(other), headOf(lane), order),
    );
  const events: TraceEvent[] = [];
  const earliest = (delay: number): Lane | undefined => {
    let best: Lane | undefined;
    for (const lane of lanes) {
      const isDue = lane.rejectedAt + (lane.rejections > maxEagerRetries ? delay : 1) <= events.length;
      if (isDue && positionOf(lane) < positionOf(best) && isReady(lane)) best = lane;
    }
    return best;
  };
  while (events.length < count) {
    const lane = earliest(retryInterval) ?? earliest(1);
    if (lane === undefined) break;
    const isTaken = take(headOf(lane));
    if (isTaken) events.push(queue[lane.positions.pop() as number] as TraceEvent);
    lane.rejectedAt = isTaken ? -Infinity : events.length;
    lane.rejections += Number(!isTaken);
  }
  const skipped = lanes.filter(({ rejections }) => rejections > 0);
  return { events, backlogs: new Map(skipped.map(({ process, positions }) => [process, positions.length])) };
}
