import type { LogMove, LogRun } from '../log/run.js';
import { replayLog } from '../log/world.js';
import type { Move, Run, Schedule } from '../paxos/run.js';
import { replay, type WorldOptions } from '../paxos/world.js';
import type { LogProtocol } from './protocols.js';

export interface ShrinkOptions extends WorldOptions {
  /** The maximum number of replays. Default: 10,000. */
  readonly replays?: number | undefined;
}

/** The shrunk schedule, its run, and the number of replays used. */
export interface ShrinkResult {
  readonly schedule: Schedule;
  readonly run: Run;
  readonly replays: number;
}

/**
 * Shrinks a failing run. Unless the replay limit is reached, the result is 1-minimal: removing or simplifying any
 * single move (scheduled event) makes the failure disappear. Shrinking is deterministic.
 *
 * @param fails whether a run shows the failure; it must be a pure function of the run
 */
export function shrinkSchedule(
  run: Run,
  fails: (run: Run) => boolean,
  { replays = 10_000, ...options }: ShrinkOptions = {},
): ShrinkResult {
  const { cluster } = run.schedule;
  const rerun = (moves: readonly Move[]): Run => replay({ cluster, moves }, options);
  const shrunk = shrinkMoves(run, { fails, rerun, limit: replays });
  return { schedule: shrunk.run.schedule, ...shrunk };
}

/** Like {@link shrinkSchedule}, for a run of the replicated log. The default limit is 3,000 replays. */
export function shrinkLog(
  run: LogRun,
  fails: (run: LogRun) => boolean,
  {
    replays = 3000,
    ...options
  }: { readonly replays?: number; readonly protocol?: LogProtocol | undefined } = {},
): { readonly run: LogRun; readonly replays: number } {
  const { cluster, timing, limits } = run.schedule;
  const rerun = (moves: readonly LogMove[]): LogRun => replayLog({ cluster, timing, limits, moves }, options);
  return shrinkMoves(run, { fails, rerun, limit: replays });
}

/** A run of single-decree Paxos or of the replicated log. */
interface Shrinkable<M> {
  readonly schedule: { readonly moves: readonly M[] };
}

/**
 * Alternates between removing and simplifying moves until neither makes progress.
 *
 * @param options `rerun` replays a list of moves, and is called at most `limit` times
 */
function shrinkMoves<M extends { readonly move: string }, R extends Shrinkable<M>>(
  run: R,
  options: {
    readonly fails: (run: R) => boolean;
    readonly rerun: (moves: readonly M[]) => R;
    readonly limit: number;
  },
): { readonly run: R; readonly replays: number } {
  const { fails, rerun, limit } = options;
  let replays = 0;
  let best = run;
  const attempt = (moves: readonly M[]): readonly M[] | undefined => {
    if (replays >= limit) return undefined;
    replays += 1;
    const candidate = rerun(moves);
    if (!fails(candidate)) return undefined;
    best = candidate;
    return candidate.schedule.moves;
  };
  for (;;) {
    const before = best;
    reduce(best.schedule.moves, attempt);
    simplify(() => best.schedule.moves, attempt);
    if (best === before || replays >= limit) break;
  }
  return { run: best, replays };
}

/** Tries to replace each move with a simpler variant. */
function simplify<M extends { readonly move: string }>(
  current: () => readonly M[],
  attempt: (moves: readonly M[]) => unknown,
): void {
  for (let index = 0; index < current().length; index += 1) {
    const moves = current();
    const move = moves[index];
    for (const variant of move === undefined ? [] : simplerVariants(move)) {
      if (attempt(moves.with(index, variant)) !== undefined) break;
    }
  }
}

/**
 * The simpler variants of a move, simplest first. They omit its optional details: a random draw (`chance`), the
 * crash point (`between`), the bytes that survive a torn write (`kept`), or a failed sync (`sync`).
 */
function simplerVariants<M extends { readonly move: string }>(move: M): readonly M[] {
  const { chance, kept, between, sync, ...plain } = move as M & Partial<Crash> & { readonly chance?: number };
  const bare = plain as unknown as M;
  const isBare = [chance, kept, between, sync].every((detail) => detail === undefined);
  if (isBare) return [];
  const isTornCrashAfterSync = kept !== undefined && between !== undefined && sync === undefined;
  return isTornCrashAfterSync ? [bare, { ...bare, between }] : [bare];
}

type Crash = Move & { readonly move: 'crash' };

/** Returns a copy without the `count` items that start at `index`. */
export function without<T>(items: readonly T[], index: number, count: number): readonly T[] {
  return [...items.slice(0, index), ...items.slice(index + count)];
}

/**
 * Delta debugging: removes halves of the list, then ever smaller ranges, until no single item can be removed.
 *
 * Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input" (2002), with complements only.
 *
 * @param attempt receives a shorter list. If the failure still occurs, `attempt` returns that list, possibly shortened
 * further. It returns undefined if the failure disappears or no attempts are left.
 */
export function reduce<T>(
  items: readonly T[],
  attempt: (shorter: readonly T[]) => readonly T[] | undefined,
): readonly T[] {
  let remaining = items;
  let size = Math.max(1, Math.floor(remaining.length / 2));
  for (;;) {
    let removed = false;
    // Start at the end, because later items depend on earlier ones.
    for (let end = remaining.length; end > 0; end -= size) {
      const index = Math.max(0, end - size);
      const failing = attempt(without(remaining, index, Math.min(size, remaining.length - index)));
      if (failing === undefined) continue;
      remaining = failing;
      removed = true;
      end = Math.min(end, remaining.length + size);
    }
    if (size > 1) size = Math.min(Math.floor(size / 2), Math.max(1, remaining.length));
    else if (!removed) return remaining;
  }
}
