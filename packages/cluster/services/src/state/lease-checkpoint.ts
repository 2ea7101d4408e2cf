// A member measures idle times in memory, so it loses them when it restarts and never had them if it is new. Members
// therefore pass them on in `lease-checkpoint` entries. An entry only states lower bounds, which stay true however late
// it is applied. It is not part of the replicated state, so members of earlier releases can ignore it.

import type { LeaseCheckpoint } from '../protocol/entry.js';
import type { EndedRetention } from './ended-retention.js';
import type { Session } from './sessions.js';

/** The entry at index `activity`, and hence every earlier one, was applied on some member no later than `sinceTick`. */
export interface IdleTimer {
  readonly activity: number;
  readonly sinceTick: number;
}

/** A checkpoint may understate an idle time by this fraction. Its size is then logarithmic in the longest idle time. */
const precision = 0.02;

/** Sorts timers from newest to oldest, and drops those that follow from another. */
function withoutImplied(timers: readonly IdleTimer[]): readonly IdleTimer[] {
  const kept: IdleTimer[] = [];
  for (const timer of timers.toSorted((a, b) => b.activity - a.activity || a.sinceTick - b.sinceTick))
    if (timer.sinceTick < (kept.at(-1)?.sinceTick ?? Infinity)) kept.push(timer);
  return kept;
}

/** Summarizes any number of timers in a few hundred. */
export function summarize(timers: Iterable<IdleTimer>, currentTick: number): readonly IdleTimer[] {
  const newestByTick = new Map<number, IdleTimer>();
  for (const timer of timers)
    if (timer.activity > (newestByTick.get(timer.sinceTick)?.activity ?? -1))
      newestByTick.set(timer.sinceTick, timer);
  const kept: IdleTimer[] = [];
  for (const timer of withoutImplied([...newestByTick.values()])) {
    const gain = (kept.at(-1)?.sinceTick ?? currentTick) - timer.sinceTick;
    if (gain > precision * (currentTick - timer.sinceTick)) kept.push(timer);
  }
  return kept;
}

/**
 * The earliest tick by which an entry is known to have been applied; Infinity if the timers do not cover it.
 *
 * @param timers as returned by `withoutImplied`
 */
export function appliedByTick(timers: readonly IdleTimer[], index: number): number {
  let [low, high] = [0, timers.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((timers[middle] as IdleTimer).activity >= index) low = middle + 1;
    else high = middle;
  }
  return timers[low - 1]?.sinceTick ?? Infinity;
}

/** One leadership, as this member saw it. Terms are compared by identity. */
interface Term {
  readonly sinceTick: number;
}

export interface CheckpointOptions {
  readonly sessions: ReadonlyMap<number, Pick<Session, 'activity'>>;
  /** This member's timers, by session. */
  readonly lastActivity: Map<number, IdleTimer>;
  readonly retention: EndedRetention;
  readonly tickMs: number;
  readonly snapshot: () => number;
  readonly term: Term;
}

export interface Checkpoints {
  /** Notes an applied checkpoint. */
  learn(checkpoint: LeaseCheckpoint, currentTick: number): void;
  /** Advances the timers that the noted checkpoints are ahead of. This visits every session. */
  adopt(currentTick: number): void;
  takeIfDue(currentTick: number, term: Term, isLeading: boolean): LeaseCheckpoint | undefined;
}

const intervalLimitsMs = { min: 1000, maxForOpen: 5000, maxForEnded: 60_000 } as const;

export function createCheckpoints(options: CheckpointOptions): Checkpoints {
  const { sessions, lastActivity, retention, tickMs, snapshot } = options;
  let learned: readonly IdleTimer[] = [];
  let last = { term: options.term, snapshot: snapshot(), tick: -Infinity };
  const isDue = (currentTick: number, term: Term, isLeading: boolean): boolean => {
    // A new leader may know less than this member, and a snapshot discards the checkpoints that precede it.
    const isUrgent = last.term !== term || last.snapshot !== snapshot();
    if (!isUrgent && !isLeading) return false;
    const { min, maxForOpen, maxForEnded } = intervalLimitsMs;
    // The interval is short early in a term, so that a cluster that keeps crashing still makes progress.
    const intervalMs = isUrgent ? min : Math.max(min, ((currentTick - term.sinceTick) * tickMs) / 2);
    const isUnrecorded = (sinceTick: number, maxMs: number): boolean =>
      (currentTick - Math.max(sinceTick, last.tick)) * tickMs >= Math.min(intervalMs, maxMs);
    if (!isUnrecorded(last.tick, maxForOpen)) return false;
    for (const { sinceTick } of lastActivity.values()) if (isUnrecorded(sinceTick, maxForOpen)) return true;
    return [...retention.samples.values()].some((sinceTick) => isUnrecorded(sinceTick, maxForEnded));
  };
  return {
    learn({ idle, ended }, currentTick) {
      // Count from the next tick, which may be imminent.
      const tickOf = (ms: number): number => currentTick + 1 - Math.floor(ms / tickMs);
      const timers = idle.map(([activity, ms]) => ({ activity, sinceTick: tickOf(ms) }));
      learned = withoutImplied([...learned, ...timers]);
      for (const [session, ms] of ended) retention.learn(session, tickOf(ms));
    },
    adopt(currentTick) {
      if (learned.length === 0) return;
      for (const [session, { activity }] of sessions) {
        const own = lastActivity.get(session);
        const sinceTick = appliedByTick(learned, activity);
        if (sinceTick < (own?.activity === activity ? own.sinceTick : currentTick))
          lastActivity.set(session, { activity, sinceTick });
      }
      learned = [];
    },
    takeIfDue(currentTick, term, isLeading) {
      if (!isDue(currentTick, term, isLeading)) return undefined;
      last = { term, snapshot: snapshot(), tick: currentTick };
      const msSince = (tick: number): number => (currentTick - tick) * tickMs;
      const timers = summarize(lastActivity.values(), currentTick);
      return {
        type: 'lease-checkpoint',
        idle: timers.map(({ activity, sinceTick }) => [activity, msSince(sinceTick)]),
        ended: Array.from(retention.samples, ([session, sinceTick]) => [session, msSince(sinceTick)]),
      };
    },
  };
}
