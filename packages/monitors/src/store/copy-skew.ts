import { thousands } from '@synod/tla/internal';
import type { MemberCursor } from './member-cursor.js';
import type { Entry } from './reader.js';

/** How far apart in time the members' files may have been copied. */
export const maxCopySkewMs = 60_000;

/** The limit for segments whose events have no wall-clock times. */
const maxUntimedEvents = 100_000;

/** An event without a wall-clock time happened less than this long after the previous one with a time. */
const wallTimeIntervalMs = 5000;

/**
 * The files of a running cluster cannot be copied at one instant, so one member's trace ends before events on which the
 * others depend. So does a trace that has stopped, or has lost its newest segments. Only the length of what follows tells
 * them apart. This class measures it, across configurations, and on each member's own wall clock.
 */
export class CopySkew {
  /** Describes the first missing events. */
  #cause: string | undefined;
  /** The last wall-clock time of each trace before the end of the consistent prefix. */
  readonly #lastTimes = new WeakMap<MemberCursor, number>();
  /** For each member, the latest time at which its first event after that prefix can have happened. */
  readonly #firstTimes = new Map<string, number>();
  #untimedEvents = 0;
  #isReported = false;

  /** Called when the consistent prefix ends. */
  start(cause: string): void {
    this.#cause ??= cause;
  }

  /** Call this for each accepted entry. @returns the message of a gap, once, if the traces continue for too long */
  observe(cursor: MemberCursor, entry: Entry): string | undefined {
    if (this.#isReported || entry.type === 'corrupt') return undefined;
    const { member, header } = cursor;
    const isTimed = header?.previousBytes !== undefined;
    const time =
      entry.type === 'header' ? Date.parse(entry.header.time) : (entry.event.wallTime ?? Number.NaN);
    if (this.#cause === undefined) {
      if (!Number.isNaN(time)) this.#lastTimes.set(cursor, time);
      return undefined;
    }
    if (!isTimed) this.#untimedEvents += 1;
    if (!this.#firstTimes.has(member)) {
      // The next event with a time may be much later, if the cluster is idle in between.
      const previous = (isTimed ? this.#lastTimes.get(cursor) : undefined) ?? Number.NaN;
      const first = Number.isNaN(time) ? previous + wallTimeIntervalMs : time;
      if (!Number.isNaN(first)) this.#firstTimes.set(member, first);
    }
    const isLate = Math.abs(time - (this.#firstTimes.get(member) ?? time)) > maxCopySkewMs;
    if (!isLate && this.#untimedEvents <= maxUntimedEvents) return undefined;
    this.#isReported = true;
    const length = isLate ? `${maxCopySkewMs / 1000} s` : `${thousands(maxUntimedEvents)} events`;
    return `${this.#cause} The traces continue for more than ${length} after that: the member has stopped recording, its newest segments were deleted, or its files were copied too early.`;
  }
}
