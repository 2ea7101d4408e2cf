// Puts partially ordered events into one legal order as they arrive. That order is only a guess, since a later line may
// precede earlier ones, so `extendPast` checks it independently.
import type { TraceHeader } from '@synod/state-space/internal';
import { hasClocks, ownTime } from '../stamps.js';
import { compareTimes } from '../times.js';
import type { TraceEvent } from '../trace.js';

interface Lane {
  /** The `seq` of the next event to release. */
  next: number;
  /** The process's own clock entry in the last released event. */
  time: number;
  readonly waiting: Map<number, TraceEvent>;
}

/** Holds back each event until its predecessors by `seq` and by vector clock have arrived. */
export class CausalBuffer {
  /** The number of events that are held back. */
  size = 0;
  readonly #usesClocks: boolean;
  readonly #lanes = new Map<string, Lane>();
  readonly #blocked = new Set<Lane>();
  readonly #duplicates: TraceEvent[] = [];

  constructor({ order }: TraceHeader) {
    this.#usesClocks = hasClocks(order);
  }

  /** The sorted names of the processes so far. */
  get processes(): readonly string[] {
    return [...this.#lanes.keys()].toSorted();
  }

  get waiting(): readonly TraceEvent[] {
    return [...this.#duplicates, ...[...this.#blocked].flatMap(({ waiting }) => [...waiting.values()])];
  }

  /** @param released receives the events that are ready */
  add(event: TraceEvent, released: TraceEvent[]): void {
    const { process = '', seq = -1 } = event;
    const lane = this.#lanes.getOrInsertComputed(process, () => ({ next: 0, time: 0, waiting: new Map() }));
    if (this.size === 0 && seq === lane.next && this.#isReady(event, undefined)) {
      released.push(pass(lane, event));
      return;
    }
    this.size += 1;
    if (lane.waiting.has(seq)) this.#duplicates.push(event);
    else lane.waiting.set(seq, event);
    this.#blocked.add(lane);
    this.release(released, undefined);
  }

  /** @param logged the clocks on all lines of a log, which also count the lines that are not events */
  release(released: TraceEvent[], logged: TraceHeader['loggedClocks']): void {
    for (let before = -1; before !== this.size;) {
      before = this.size;
      for (const lane of this.#blocked) {
        const event = lane.waiting.get(lane.next);
        if (event === undefined || !this.#isReady(event, logged)) continue;
        lane.waiting.delete(lane.next);
        if (lane.waiting.size === 0) this.#blocked.delete(lane);
        this.size -= 1;
        released.push(pass(lane, event));
      }
    }
  }

  #isReady({ process, clock }: TraceEvent, logged: TraceHeader['loggedClocks']): boolean {
    if (!this.#usesClocks || clock === undefined) return true;
    for (const [name, time] of clock) {
      const lane = this.#lanes.get(name);
      if (name === process || time <= (lane?.time ?? 0)) continue;
      const next = lane?.waiting.get(lane.next);
      if (next === undefined ? time > (logged?.get(name)?.logged ?? 0) : time >= ownTime(next)) return false;
    }
    return true;
  }
}

function pass(lane: Lane, event: TraceEvent): TraceEvent {
  lane.next += 1;
  lane.time = ownTime(event);
  return event;
}

/** What some events say about the events that precede them. */
export interface Past {
  /** The highest clock entry for each process. */
  readonly clock: ReadonlyMap<string, number>;
  readonly lastToStart: TraceEvent | undefined;
}

export const noPast: Past = { clock: new Map(), lastToStart: undefined };

/** Appends events to a sequence. Returns undefined if one of them must precede an earlier one. */
export function extendPast(
  past: Past,
  events: readonly TraceEvent[],
  { order }: TraceHeader,
): Past | undefined {
  if (order === 'total') return past;
  const clock = new Map(past.clock);
  const raise = (time: number, name: string): void => {
    if (time > (clock.get(name) ?? -1)) clock.set(name, time);
  };
  let { lastToStart } = past;
  for (const event of events) {
    if (hasClocks(order)) {
      // A missing entry counts as 0.
      if (ownTime(event) <= (clock.get(event.process ?? '') ?? (clock.size === 0 ? -1 : 0))) return undefined;
      event.clock?.forEach(raise);
    } else if (lastToStart === undefined || compareTimes(lastToStart, 'start', event, 'start') < 0)
      lastToStart = event;
    else if (compareTimes(event, 'end', lastToStart, 'start') < 0) return undefined;
  }
  return { clock, lastToStart };
}
