import type { LogMove, LogRun } from '../log/log-run.js';
import { replayLog } from '../log/log-world.js';
import type { Move, Run, Schedule } from '../paxos/paxos-run.js';
import { replay, type WorldOptions } from '../paxos/paxos-world.js';
import type { LogProtocol } from './deployed-protocols.js';

export interface ShrinkOptions extends WorldOptions {
  /** The largest number of replays. Default: 10,000. */
  readonly replays?: number | undefined;
}

/** The schedule that is left, its run, and the number of replays. */
export interface Shrunk {
  readonly schedule: Schedule;
  readonly run: Run;
  readonly replays: number;
}

/**
 * Removes from a failing run the moves that do not matter. No single move of the result can be left out or
 * made simpler without the failure going away, unless the limit of replays was reached before. The same run
 * gives the same result.
 *
 * @param fails whether a run has the failure in question. It must depend on the run alone.
 */
export function shrinkSchedule(
  run: Run,
  fails: (run: Run) => boolean,
  { replays = 10_000, ...options }: ShrinkOptions = {},
): Shrunk {
  const { cluster } = run.schedule;
  const again = (moves: readonly Move[]): Run => replay({ cluster, moves }, options);
  const shrunk = shrinkMoves(run, { fails, again, limit: replays });
  return { schedule: shrunk.run.schedule, ...shrunk };
}

/** Removes from a failing run the moves that do not matter, as `shrinkSchedule` does. */
export function shrinkLog(
  run: LogRun,
  fails: (run: LogRun) => boolean,
  {
    replays = 3000,
    ...options
  }: { readonly replays?: number; readonly protocol?: LogProtocol | undefined } = {},
): { readonly run: LogRun; readonly replays: number } {
  const { cluster, timing, limits } = run.schedule;
  const again = (moves: readonly LogMove[]): LogRun => replayLog({ cluster, timing, limits, moves }, options);
  return shrinkMoves(run, { fails, again, limit: replays });
}

/** A run of any kind of cluster. */
interface Shrinkable<M> {
  readonly schedule: { readonly moves: readonly M[] };
}

/**
 * Does the same for any kind of run.
 *
 * @param how `again` repeats moves, at most `limit` times
 */
function shrinkMoves<M extends { readonly move: string }, R extends Shrinkable<M>>(
  run: R,
  how: {
    readonly fails: (run: R) => boolean;
    readonly again: (moves: readonly M[]) => R;
    readonly limit: number;
  },
): { readonly run: R; readonly replays: number } {
  const { fails, again, limit } = how;
  let replays = 0;
  let best = run;
  const attempt = (moves: readonly M[]): readonly M[] | undefined => {
    if (replays >= limit) return undefined;
    replays += 1;
    const tried = again(moves);
    if (!fails(tried)) return undefined;
    best = tried;
    return tried.schedule.moves;
  };
  for (;;) {
    const before = best;
    reduce(best.schedule.moves, attempt);
    simplify(() => best.schedule.moves, attempt);
    if (best === before || replays >= limit) break;
  }
  return { run: best, replays };
}

/** Tries each move in simpler forms. */
function simplify<M extends { readonly move: string }>(
  current: () => readonly M[],
  attempt: (moves: readonly M[]) => unknown,
): void {
  for (let at = 0; at < current().length; at += 1) {
    const moves = current();
    const move = moves[at];
    for (const less of move === undefined ? [] : simpler(move)) {
      if (attempt(moves.with(at, less)) !== undefined) break;
    }
  }
}

/** Simpler forms of a move, the simplest first. */
function simpler<M extends { readonly move: string }>(move: M): readonly M[] {
  const { chance, kept, between, sync, ...plain } = move as M & Partial<Crash> & { readonly chance?: number };
  const bare = plain as unknown as M;
  const isBare = [chance, kept, between, sync].every((detail) => detail === undefined);
  if (isBare) return [];
  const isTornBetween = kept !== undefined && between !== undefined && sync === undefined;
  return isTornBetween ? [bare, { ...bare, between }] : [bare];
}

type Crash = Move & { readonly move: 'crash' };

/** The list without `count` of its items from `at` on. */
export function without<T>(items: readonly T[], at: number, count: number): readonly T[] {
  return [...items.slice(0, at), ...items.slice(at + count)];
}

/**
 * Leaves out parts of a list: first halves, then ever smaller parts, down to single items, until no single
 * item can be left out.
 *
 * Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input" (2002), with complements only.
 *
 * @param attempt is given a shorter list. It returns what is left of it if that still fails; undefined if it
 * does not, or if no more should be tried
 */
export function reduce<T>(
  items: readonly T[],
  attempt: (fewer: readonly T[]) => readonly T[] | undefined,
): readonly T[] {
  let left = items;
  let size = Math.max(1, Math.floor(left.length / 2));
  for (;;) {
    let removed = false;
    // Begin at the end, because later items depend on earlier ones.
    for (let end = left.length; end > 0; end -= size) {
      const at = Math.max(0, end - size);
      const failing = attempt(without(left, at, Math.min(size, left.length - at)));
      if (failing === undefined) continue;
      left = failing;
      removed = true;
      end = Math.min(end, left.length + size);
    }
    if (size > 1) size = Math.min(Math.floor(size / 2), Math.max(1, left.length));
    else if (!removed) return left;
  }
}
