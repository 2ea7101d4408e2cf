import { IntList, TupleTable } from '@synod/spec';
import { madeOnce } from '../once.js';
import type { EventOrder } from './order.js';
import { commuting, type PartialEvents, PartialMoves, stubbornSets } from './partial-moves.js';
import {
  type Cut,
  cutSize,
  defaultMaxFrontier,
  defaultPatience,
  type Found,
  limitedAt,
  limitReached,
  type MaximalCut,
  outOfTime,
  type PartialResult,
  type SearchOptions,
  type Walk,
} from './search-options.js';
import type { TraceEvent } from './trace.js';

/**
 * Follows a partial order over pairs of a cut and a state. First depth first, which is quick where a behaviour takes
 * every event. If that takes long, level by level with stubborn sets, so that events which commute are taken in one
 * order only: near the order in which things seem to have happened, and if no behaviour is found there, wholly.
 *
 * @param from the events already taken; none unless given
 * @throws InputError with the code `limit` if it may not go on
 */
export function searchPartial(
  events: PartialEvents,
  starts: readonly number[],
  options: SearchOptions = {},
  from: Cut = events.kinds.map(() => 0),
): PartialResult {
  const { matcher, order, kinds } = events;
  const { patience = defaultPatience, maxFrontier = defaultMaxFrontier } = options;
  const pairs = starts.map((state) => Int32Array.from([...from, state]));
  const moves = new PartialMoves(events);
  const search = (): PartialResult => {
    const found = searchDepthFirst(moves, pairs, Math.min(patience, maxFrontier));
    if (found !== undefined) return found;
    const commute = commuting(matcher, starts, [...new Set(kinds.flat())]);
    const reduced = new PartialMoves(events, commute && stubbornSets(events, commute));
    const narrow = searchByLevels(reduced, pairs, options, nearestIn(order));
    return narrow.end === undefined ? searchByLevels(reduced, pairs, options) : narrow;
  };
  return limitedAt(order.logs[0]?.[0]?.place, () => moves.furthest, search);
}

/** The maximal cuts among those of pairs that nothing follows, with all states of each. @throws InputError as {@link maximalAmong} does */
export function maximalCuts(
  stuck: readonly Found[],
  options: Pick<SearchOptions, 'expired'> = {},
): readonly MaximalCut[] {
  const byCut = new Map<string, { readonly cut: Cut; readonly states: Set<number> }>();
  for (const { cut, state } of stuck) {
    madeOnce(byCut, cut.join(' '), () => ({ cut, states: new Set() })).states.add(state);
  }
  const cuts = maximalAmong(
    Array.from(byCut.values(), ({ cut }) => cut),
    options,
  );
  return cuts.map((cut) => ({ cut, states: [...(byCut.get(cut.join(' '))?.states ?? [])] }));
}

/**
 * Those of some different cuts that are within no other; those with most events first, and of as many, those that have fewer of
 * the first process.
 *
 * @throws InputError with the code `limit` if the time is over
 */
export function maximalAmong(
  reached: Iterable<Cut>,
  { expired }: Pick<SearchOptions, 'expired'> = {},
): readonly Cut[] {
  const sorted = [...reached].toSorted((one, other) => {
    const index = one.findIndex((count, process) => count !== other[process]);
    return cutSize(other) - cutSize(one) || (one[index] ?? 0) - (other[index] ?? 0);
  });
  const maximal: Cut[] = [];
  for (const cut of sorted) {
    if (expired?.() === true) throw outOfTime(cutSize(sorted[0] ?? cut), undefined);
    const isWithin = maximal.some((larger) => larger.every((count, i) => count >= (cut[i] as number)));
    if (!isWithin) maximal.push(cut);
  }
  return maximal;
}

/** A pair, and what has not been tried from it. */
interface Branch {
  readonly id: number;
  readonly untried: number[];
  /** Whether something follows it. */
  goesOn: boolean;
}

/**
 * Searches depth first, each pair once, and stops at the first behaviour that takes every event: quick where there is
 * one and the order of the lines is nearly its own.
 *
 * @param most how many pairs may be looked at
 * @returns nothing if there are more
 */
function searchDepthFirst(
  moves: PartialMoves,
  starts: readonly Int32Array[],
  most: number,
): PartialResult | undefined {
  const { width } = moves;
  const pairs = new TupleTable(width + 1);
  const parents = new IntList();
  const stuck: number[] = [];
  const stack: Branch[] = [];
  const priorities = prioritiesOf(moves.order);
  let end: number | undefined;
  /** Adds a pair that is new. If its cut has every event, it is the end. */
  const add = (pair: Int32Array, parent: number): void => {
    const before = pairs.size;
    const id = pairs.add(pair);
    if (pairs.size === before) return;
    parents.push(parent);
    if (moves.size(pair) === moves.events) {
      end = id;
      return;
    }
    const priority = (process: number): number =>
      (priorities[process] as readonly number[])[pair[process] as number] as number;
    // The last one is tried first: the event that seems to have come first.
    const untried = moves.candidates(pair).toSorted((one, other) => priority(other) - priority(one));
    stack.push({ id, untried, goesOn: false });
  };
  const walkTo = (last: number, longest: number = Number.POSITIVE_INFINITY): Walk => {
    const steps: { process: number; state: number }[] = [];
    for (let id = last; ; ) {
      const parent = parents.at(id);
      if (parent < 0 || steps.length >= longest)
        return { start: pairs.at(id, width), steps: steps.toReversed() };
      let process = 0;
      while (pairs.at(id, process) === pairs.at(parent, process)) process++;
      steps.push({ process, state: pairs.at(id, width) });
      id = parent;
    }
  };
  const found = (id: number): Found => ({
    cut: Array.from({ length: width }, (_, process) => pairs.at(id, process)),
    state: pairs.at(id, width),
    walk: (longest) => walkTo(id, longest),
  });

  for (const start of starts) add(start, -1);
  const pair = new Int32Array(width + 1);
  // What follows a pair is found out one event at a time: mostly the first one will do.
  for (let branch = stack.at(-1); branch !== undefined; branch = stack.at(-1)) {
    if (pairs.size > most) return undefined;
    const { id } = branch;
    const process = branch.untried.pop();
    if (process === undefined) {
      stack.pop();
      if (!branch.goesOn) stuck.push(id);
      continue;
    }
    for (let i = 0; i < pair.length; i++) pair[i] = pairs.at(id, i);
    const next: Int32Array[] = [];
    moves.take(pair, process, (target) => next.push(target.slice()));
    // The last one added is tried first: if possible, the one in which nothing happened.
    for (const target of next.toReversed()) add(target, id);
    if (end !== undefined) break;
    branch.goesOn ||= next.length > 0;
  }
  return end === undefined
    ? { end, stuck: stuck.map(found), visited: pairs.size }
    : { end: found(end), stuck: [], visited: pairs.size };
}

/** For each event a number that is likely to be smaller if it happened earlier: a guess, which only speed depends on. */
function prioritiesOf({ logs }: EventOrder): readonly (readonly number[])[] {
  const files = new Set(logs.flatMap((log) => log.map(({ place }) => place.file)));
  return logs.map((log) => log.map((event) => (files.size === 1 ? (event.place.line ?? 0) : sumOf(event))));
}

function sumOf({ start, clock }: TraceEvent): number {
  if (start !== undefined) return start;
  let sum = 0;
  for (const entry of clock?.values() ?? []) sum += entry;
  return sum;
}

/** So many pairs of a level are kept where not all are. */
const narrow = 300;

/**
 * Leaves of a level that is too wide only the cuts that are nearest to the order in which things seem to have happened. So a search
 * can only find a behaviour, not that there is none.
 */
function nearestIn(order: EventOrder): (level: TupleTable) => TupleTable {
  const priorities = prioritiesOf(order);
  const sorted = priorities.flat().toSorted((one, other) => one - other);
  const ranks = new Map(sorted.map((priority, rank) => [priority, rank]));
  // For each process and number of events taken, the sum of the places that they have among all.
  const sums = priorities.map((log) => {
    const of = [0];
    for (const priority of log) of.push((of.at(-1) as number) + (ranks.get(priority) as number));
    return of;
  });
  return (level) => {
    if (level.size <= narrow) return level;
    const scores = Float64Array.from({ length: level.size }, (_, row) =>
      sums.reduce((sum, of, process) => sum + (of[level.at(row, process)] as number), 0),
    );
    const best = Array.from(scores.keys()).toSorted(
      (one, other) => (scores[one] as number) - (scores[other] as number),
    );
    const kept = new TupleTable(level.width);
    for (const row of best.slice(0, narrow))
      kept.add(Int32Array.from({ length: level.width }, (_, column) => level.at(row, column)));
    return kept;
  };
}

/**
 * Searches level by level: all cuts with one event, then all with two. Only two levels are kept, so that what it takes
 * depends on how much is concurrent and not on how long the logs are.
 *
 * @param keep what is kept of a level
 * @throws InputError with the code `limit` if a level is too large, or the time is over
 */
function searchByLevels(
  moves: PartialMoves,
  starts: readonly Int32Array[],
  options: SearchOptions,
  keep: (level: TupleTable) => TupleTable = (level) => level,
): PartialResult {
  const most = options.maxFrontier ?? defaultMaxFrontier;
  const place = moves.order.logs[0]?.[0]?.place;
  const pair = new Int32Array(moves.width + 1);
  const stuck: Found[] = [];
  let visited = 0;
  let level = new TupleTable(moves.width + 1);
  for (const start of starts) level.add(start);
  while (level.size > 0) {
    const next = new TupleTable(moves.width + 1);
    for (let row = 0; row < level.size; row++) {
      for (let i = 0; i < pair.length; i++) pair[i] = level.at(row, i);
      if ((++visited & 255) === 0 && options.expired?.() === true) throw outOfTime(moves.size(pair), place);
      const chosen = moves.choose(pair);
      for (const process of chosen) moves.take(pair, process, (reached) => next.add(reached));
      if (chosen.length > 0) continue;
      const cut = Array.from(pair.subarray(0, moves.width));
      const found = { cut, state: pair[moves.width] as number, walk: () => undefined };
      if (moves.size(pair) === moves.events) return { end: found, stuck: [], visited };
      stuck.push(found);
    }
    if (next.size > most) {
      const message = `more than ${most} pairs of a cut and a state are possible after ${moves.size(pair) + 1} of ${moves.events} events: give a greater --max-frontier, or log more of what happens.`;
      throw limitReached(message, place);
    }
    level = keep(next);
  }
  return { end: undefined, stuck, visited };
}
