import type { Matcher } from './matcher.js';
import type { EventOrder } from './order.js';

/** The events of a partial order, and where they lead. */
export interface PartialEvents {
  readonly matcher: Matcher;
  readonly order: EventOrder;
  /** The kind of each event, by process. */
  readonly kinds: readonly (readonly number[])[];
}

/** Which of the next events are enough to go on with: processes, of those whose next event can be taken after a cut. */
type Chooser = (cut: ArrayLike<number>, enabled: readonly number[]) => readonly number[];

/** How a search goes on from a pair of a cut and a state: an array with the cut, and the state in its last place. */
export class PartialMoves {
  readonly order: EventOrder;
  readonly #matcher: Matcher;
  readonly #kinds: PartialEvents['kinds'];
  readonly #chooser: Chooser | undefined;
  /** How many processes there are. */
  readonly width: number;
  /** How many events there are. */
  readonly events: number;
  /** The most events that a pair had which was looked at. */
  furthest = 0;

  /** @param chooser leaves out events that need not be tried; every one is tried without */
  constructor({ matcher, order, kinds }: PartialEvents, chooser?: Chooser) {
    this.#matcher = matcher;
    this.order = order;
    this.#kinds = kinds;
    this.#chooser = chooser;
    this.width = kinds.length;
    this.events = kinds.reduce((sum, log) => sum + log.length, 0);
  }

  /** The processes whose next events are to be tried; none if none can be taken. */
  choose(pair: Int32Array): readonly number[] {
    const enabled = this.candidates(pair).filter((process) => this.#targets(pair, process).length > 0);
    return enabled.length > 1 && this.#chooser !== undefined ? this.#chooser(pair, enabled) : enabled;
  }

  /** The processes whose next events may come, by their order: all that they need is in the cut. */
  candidates(pair: Int32Array): readonly number[] {
    const candidates: number[] = [];
    for (let process = 0; process < this.width; process++) {
      const { length } = this.#kinds[process] as readonly number[];
      if ((pair[process] as number) < length && this.#mayCome(process, pair)) candidates.push(process);
    }
    return candidates;
  }

  /** Visits the pairs after a process's next event, one after the other in the same array. @returns how many there are */
  take(pair: Int32Array, process: number, visit: (next: Int32Array) => void): number {
    const state = pair[this.width] as number;
    const targets = this.#targets(pair, process);
    const index = pair[process] as number;
    pair[process] = index + 1;
    for (const next of targets) {
      pair[this.width] = next;
      visit(pair);
    }
    pair[process] = index;
    pair[this.width] = state;
    return targets.length;
  }

  /** How many events the cut of a pair has that is looked at. */
  size(pair: Int32Array): number {
    let size = 0;
    for (let process = 0; process < this.width; process++) size += pair[process] as number;
    if (size > this.furthest) this.furthest = size;
    return size;
  }

  /** The states after a process's next event. */
  #targets(pair: Int32Array, process: number): readonly number[] {
    const kind = (this.#kinds[process] as readonly number[])[pair[process] as number] as number;
    return this.#matcher.after(kind, pair[this.width] as number);
  }

  #mayCome(process: number, pair: Int32Array): boolean {
    const needs = this.order.needs(process, pair[process] as number);
    for (let other = 0; other < this.width; other++) {
      if ((needs[other] as number) > (pair[other] as number)) return false;
    }
    return true;
  }
}

/** How many answers of a kind in a state may be needed to find out which events commute. */
const largestRegion = 5_000_000;

/** How many pairs of a kind and a state may be looked at before two kinds count as dependent unseen. */
const mostLooks = 50_000_000;

/** Whether two kinds of events commute, as far as can be told. */
type Commute = (one: number, other: number) => boolean;

/**
 * Which kinds of events commute: wherever both can be taken, each leaves the other possible, and both orders lead to
 * the same states; and neither makes the other possible. Looked at in every state that events lead to, in any order,
 * so that it holds whatever happens before.
 *
 * @returns nothing if these states are too many to look at
 */
export function commuting(
  matcher: Matcher,
  starts: readonly number[],
  kinds: readonly number[],
): Commute | undefined {
  const region = new Set(starts);
  for (const state of region) {
    for (const kind of kinds) for (const next of matcher.after(kind, state)) region.add(next);
    if (region.size > Math.ceil(largestRegion / kinds.length)) return undefined;
  }
  const states = [...region];
  const width = Math.max(...kinds) + 1;
  const known = new Map<number, boolean>();
  let looks = 0;
  /** The states after two events, of which the second was possible before the first or not; nothing if it no longer is. */
  const afterBoth = (firsts: readonly number[], second: number, was: boolean): Set<number> | undefined => {
    const reached = new Set<number>();
    for (const next of firsts) {
      const found = matcher.after(second, next);
      if (was && found.length === 0) return undefined;
      for (const last of found) reached.add(last);
    }
    return reached;
  };
  const commuteIn = (state: number, one: number, other: number): boolean => {
    const [ones, others] = [matcher.after(one, state), matcher.after(other, state)];
    looks += 2 + ones.length + others.length;
    if (ones.length === 0 && others.length === 0) return true;
    const oneFirst = afterBoth(ones, other, others.length > 0);
    const otherFirst = oneFirst && afterBoth(others, one, ones.length > 0);
    if (otherFirst === undefined || oneFirst?.size !== otherFirst.size) return false;
    for (const last of oneFirst) if (!otherFirst.has(last)) return false;
    return true;
  };
  return (one, other) => {
    const pair = one < other ? one * width + other : other * width + one;
    let answer = known.get(pair);
    if (answer !== undefined) return answer;
    if (looks >= mostLooks) return false;
    answer = states.every((state) => looks < mostLooks && commuteIn(state, one, other));
    known.set(pair, answer);
    return answer;
  };
}

/** How many numbers are kept to find dependent events by: 100 MB. */
const mostKept = 25_000_000;

/**
 * Which of the next events are enough to go on with, so that every cut where all searching ends is still found: a
 * stubborn set (Valmari 1989). Together with an event come all that do not commute with it and may come before it, and
 * with an event that cannot be taken yet what could make it possible.
 */
export function stubbornSets({ order, kinds }: PartialEvents, commute: Commute): Chooser {
  /** For a kind and a process: at each index, the first index from there on that does not commute with the kind. */
  const dependents = new Map<number, Int32Array>();
  let kept = 0;
  /** Nothing where too much is kept already: then every event counts as one that does not commute. */
  const dependentsOf = (kind: number, process: number): Int32Array | undefined => {
    const name = kind * kinds.length + process;
    const known = dependents.get(name);
    if (known !== undefined) return known;
    const log = kinds[process] as readonly number[];
    if (kept + log.length > mostKept) return undefined;
    kept += log.length + 1;
    const next = new Int32Array(log.length + 1).fill(log.length);
    for (let i = log.length - 1; i >= 0; i--) {
      next[i] = commute(kind, log[i] as number) ? (next[i + 1] as number) : i;
    }
    dependents.set(name, next);
    return next;
  };
  /** Whether an event of another process, from some index on, may come before this one and does not commute with it. */
  const mayDisturb = (process: number, index: number, other: number, from: number): boolean => {
    const kind = (kinds[process] as readonly number[])[index] as number;
    const disturber = dependentsOf(kind, other)?.[from] ?? from;
    if (disturber >= (kinds[other] as readonly number[]).length) return false;
    return (order.needs(other, disturber)[process] as number) <= index;
  };
  const close = (cut: ArrayLike<number>, seed: number): ReadonlySet<number> => {
    const chosen = new Set([seed]);
    for (const process of chosen) {
      const index = cut[process] as number;
      const needs = order.needs(process, index);
      for (const [other, log] of kinds.entries()) {
        const next = cut[other] as number;
        if (chosen.has(other) || next >= log.length) continue;
        if ((needs[other] as number) > next || mayDisturb(process, index, other, next)) chosen.add(other);
      }
    }
    return chosen;
  };
  return (cut, enabled) => {
    let best = enabled;
    for (const seed of enabled) {
      const chosen = close(cut, seed);
      const taken = enabled.filter((process) => chosen.has(process));
      if (taken.length < best.length) best = taken;
      if (best.length === 1) break;
    }
    return best;
  };
}
