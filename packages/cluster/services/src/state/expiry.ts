import type { Entry, Lapsed } from './entry.js';
import type { Session } from './service-snapshot.js';

export interface ExpiryOptions {
  readonly sessions: ReadonlyMap<number, Pick<Session, 'ttl' | 'activity'>>;
  /** Those that have ended, the first to end first. */
  readonly ended?: ReadonlyMap<number, unknown>;
  readonly isLeading: () => boolean;
  /** Names the election in which the current leader came. No other one has the same name. */
  readonly election?: () => string;
  /** Puts an entry into the log. Resolves when it is applied, or will not be. */
  readonly propose: (entry: Entry) => Promise<unknown>;
  /** The time between two ticks in milliseconds. */
  readonly tick: number;
  /** The last command of a session that has ended is remembered for so many milliseconds. */
  readonly remember?: number;
}

export interface Expiry {
  /** Call it at each tick. */
  tick(): void;
  /** The milliseconds until a session ends if it gives no sign of life, about. Undefined if it is not open. */
  left(session: number): number | undefined;
}

/** The sessions that one entry ends at most, and of which it forgets the last command: all others wait for it. */
const mostTogether = 100;
const mostForgotten = 10_000;

/** All sessions are looked at again after one tick, or after one more for each so many that there are. */
const sessionsATick = 10_000;

/**
 * The leader's clock proposes the end of sessions, and the log decides: a sign of life that comes first in the log keeps a
 * session open. Time is counted in ticks, so a paused process or a clock that jumps ends nothing.
 *
 * All members count, so each can tell how long a session has. Only the leader proposes.
 */
export function expiry(options: ExpiryOptions): Expiry {
  const { sessions, isLeading, election = () => '', tick } = options;
  const seen = new Map<number, { readonly activity: number; readonly since: number }>();
  const memory = memoryOf(options);
  let now = 0;
  const reign = (): string => `${election()} ${isLeading()}`;
  let counted = reign();
  let isProposing = false;
  const propose = async (entries: readonly Entry[]): Promise<void> => {
    isProposing = true;
    for (const entry of entries) if (isLeading()) await options.propose(entry);
    isProposing = false;
  };
  const look = (): void => {
    const late: Lapsed[] = [];
    for (const [session, { ttl, activity }] of sessions) {
      const last = seen.get(session);
      if (last?.activity !== activity) seen.set(session, { activity, since: now });
      else if ((now - last.since) * tick > ttl) late.push({ session, activity });
    }
    if (seen.size > sessions.size)
      for (const session of seen.keys()) if (!sessions.has(session)) seen.delete(session);
    if (!isLeading() || isProposing) return;
    const old = memory.old(now);
    const ends: Entry[] = [];
    for (let at = 0; at < late.length; at += mostTogether)
      ends.push({ type: 'expire', sessions: late.slice(at, at + mostTogether) });
    if (ends.length > 0) void propose(ends);
    else if (old.length > 0) void propose([{ type: 'forget', sessions: old }]);
  };
  return {
    tick() {
      now += 1;
      if (counted !== reign()) {
        counted = reign();
        // A new leader starts the time of each session anew: clients may have found no leader for a while.
        seen.clear();
        memory.clear();
      }
      if (now % Math.ceil((sessions.size + 1) / sessionsATick) === 0) look();
    },
    left(session) {
      const found = sessions.get(session);
      const last = seen.get(session);
      if (found === undefined) return undefined;
      const since = last?.activity === found.activity ? last.since : now;
      return Math.max(0, found.ttl - (now - since) * tick);
    },
  };
}

/** Tells which sessions ended so long ago that nobody will ask for their last commands. */
function memoryOf({ ended = new Map(), tick, remember = 3_600_000 }: ExpiryOptions): {
  readonly old: (now: number) => readonly number[];
  readonly clear: () => void;
} {
  /** The last session that had ended at some ticks. */
  let marks: { readonly at: number; readonly last: number }[] = [];
  const step = Math.ceil(remember / tick / 60);
  return {
    old(now) {
      const at = marks.at(-1)?.at ?? -Infinity;
      const last = now - at < step ? undefined : [...ended.keys()].at(-1);
      if (last !== undefined) marks.push({ at: now, last });
      const [first] = marks;
      if (first === undefined || (now - first.at) * tick <= remember) return [];
      const all = [...ended.keys()];
      const old = all.slice(0, all.indexOf(first.last) + 1);
      // Those that are left over come at the next tick.
      if (old.length === 0) marks = marks.slice(1);
      return old.slice(0, mostForgotten);
    },
    clear() {
      marks = [];
    },
  };
}
