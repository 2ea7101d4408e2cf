import { IntList, TupleTable } from '@synod/spec';
import { getOrCreate, isStressTest, renewalOf } from '@synod/state-space/core/internal';
import type { EventOrder } from '../order.js';
import type { TraceEvent } from '../trace.js';
import { searchByLevels } from './levels.js';
import { checkSearchOptions } from './options.js';
import { type PartiallyOrderedEvents, PartialOrderSuccessors } from './partial-order-successors.js';
import {
  type Cut,
  cutSize,
  defaultMaxFrontier,
  defaultStrategyThreshold,
  type MaximalCut,
  type PartialResult,
  type SearchNode,
  type SearchOptions,
  timeoutError,
  type Walk,
  withLimitLocation,
} from './search.js';
import { commutativity, stubbornSets } from './stubborn-sets.js';

/** The states of a longer trace would bloat the caches of the model's own space, which outlives the search. */
const maxCachedEvents = isStressTest ? 4 : 10_000;

/** The number of lookups that are spent on commutativity before the search is known to need it. */
const quickLookups = 20_000;

/**
 * Matches a partially ordered trace by searching over (cut, state) pairs, where a cut is the number of matched events
 * per process. The search starts depth first, which is fast if the trace conforms. If that gets stuck, it switches
 * to breadth-first search with stubborn sets, so that commuting events are tried in only one order. The breadth-first
 * search runs first as a beam search around the estimated event order, and then exhaustively.
 *
 * @param from the events already matched; none by default
 * @throws InputError `limit` if a limit is reached
 */
export function searchPartial(
  events: PartiallyOrderedEvents,
  starts: readonly number[],
  options: SearchOptions = {},
  from: Cut = events.kinds.map(() => 0),
): PartialResult {
  const { matcher, order, kinds } = events;
  const { patience: strategyThreshold = defaultStrategyThreshold, maxFrontier = defaultMaxFrontier } =
    options;
  const pairs = starts.map((state) => Int32Array.from([...from, state]));
  const successors = new PartialOrderSuccessors(events);
  const search = (): PartialResult => {
    const depthFirst = successors.eventCount > maxCachedEvents ? searchInNewSpace : searchDepthFirst;
    const depthFirstResult = depthFirst(successors, pairs, Math.min(strategyThreshold, maxFrontier));
    if (depthFirstResult !== undefined) return depthFirstResult;
    const distinct = [...new Set(kinds.flat())];
    let commute =
      distinct.length > quickLookups / 10
        ? undefined
        : commutativity(matcher, starts, distinct, quickLookups);
    if (commute === undefined) {
      // Finding out which events commute takes longer than trying every order of a trace with little concurrency.
      const narrow = narrowLevels(strategyThreshold, maxFrontier);
      const result = searchByLevels(successors, pairs, { ...options, maxFrontier: Infinity }, narrow);
      if (result.isDecided) return result;
      commute = commutativity(matcher, starts, distinct);
    }
    const reduced = new PartialOrderSuccessors(events, commute && stubbornSets(events, commute));
    const beamResult = searchByLevels(reduced, pairs, options, createBeamFilter(order));
    return beamResult.isDecided ? beamResult : searchByLevels(reduced, pairs, options);
  };
  return withLimitLocation(order.logs[0]?.[0]?.place, () => successors.maxCutSize, search);
}

/**
 * Returns the maximal cuts among the dead-end pairs, each with all of its states.
 *
 * @throws InputError as {@link maximalAmong} does
 */
export function maximalCuts(
  deadEnds: readonly SearchNode[],
  options: Pick<SearchOptions, 'expired'> = {},
): readonly MaximalCut[] {
  const byCut = new Map<string, { readonly cut: Cut; readonly states: Set<number> }>();
  for (const { cut, state } of deadEnds) {
    getOrCreate(byCut, cut.join(' '), () => ({ cut, states: new Set() })).states.add(state);
  }
  const cuts = maximalAmong(
    Array.from(byCut.values(), ({ cut }) => cut),
    options,
  );
  return cuts.map((cut) => ({ cut, states: [...(byCut.get(cut.join(' '))?.states ?? [])] }));
}

/**
 * Returns the maximal elements of a set of distinct cuts, largest first. Ties go to the cut with fewer events of the
 * first process for which the two differ.
 *
 * @throws InputError `limit` if time runs out
 */
export function maximalAmong(
  reached: Iterable<Cut>,
  options: Pick<SearchOptions, 'expired'> = {},
): readonly Cut[] {
  checkSearchOptions(options, 'maximalAmong');
  const { expired } = options;
  const sorted = [...reached].toSorted((a, b) => {
    const index = a.findIndex((count, process) => count !== b[process]);
    return cutSize(b) - cutSize(a) || (a[index] ?? 0) - (b[index] ?? 0);
  });
  const maximal: Cut[] = [];
  for (const cut of sorted) {
    if (expired?.() === true) throw timeoutError(cutSize(sorted[0] ?? cut), undefined);
    const isDominated = maximal.some((larger) => larger.every((count, i) => count >= (cut[i] as number)));
    if (!isDominated) maximal.push(cut);
  }
  return maximal;
}

/** A (cut, state) pair on the search stack, and the processes whose next event has not yet been tried from it. */
interface StackFrame {
  readonly id: number;
  readonly untried: number[];
  hasSuccessor: boolean;
}

/**
 * Searches depth first, visiting each pair once, and stops at the first behaviour that matches every event. This is
 * fast if such a behaviour exists and its events are roughly in the order of the trace's lines.
 *
 * @param goal the number of events to match
 * @returns undefined if it visits more than `maxPairs` pairs without getting further, or as many for every 200 events
 */
export function searchDepthFirst(
  successors: PartialOrderSuccessors,
  starts: readonly Int32Array[],
  maxPairs: number,
  goal: number = successors.eventCount,
): PartialResult | undefined {
  const { processCount: width } = successors;
  const pairs = new TupleTable(width + 1);
  const parents = new IntList();
  const deadEnds: number[] = [];
  const stack: StackFrame[] = [];
  const priorities = prioritiesOf(successors.order);
  let end: number | undefined;
  let [furthest, limit] = [0, maxPairs];
  /** Adds a pair if it is new. A cut that contains every event ends the search. */
  const add = (pair: Int32Array, parent: number): void => {
    const before = pairs.size;
    const id = pairs.add(pair);
    if (pairs.size === before) return;
    parents.push(parent);
    const size = successors.size(pair);
    if (size > furthest) [furthest, limit] = [size, maxPairs + Math.min(pairs.size, (maxPairs * size) / 200)];
    if (size === goal) {
      end = id;
      return;
    }
    const priority = (process: number): number =>
      (priorities[process] as readonly number[])[pair[process] as number] as number;
    // The last entry is tried first, so it is the event that seems to have happened first.
    const untried = successors.candidates(pair).toSorted((a, b) => priority(b) - priority(a));
    stack.push({ id, untried, hasSuccessor: false });
  };
  const nodeAt = (id: number): SearchNode => ({
    cut: Array.from({ length: width }, (_, process) => pairs.at(id, process)),
    state: pairs.at(id, width),
    walk: (maxSteps) => walkTo(pairs, parents, id, maxSteps),
  });

  for (const start of starts) add(start, -1);
  const pair = new Int32Array(width + 1);
  // Successors are generated one event at a time, because the first one usually succeeds.
  for (let frame = stack.at(-1); frame !== undefined; frame = stack.at(-1)) {
    if (pairs.size > limit) return undefined;
    const { id } = frame;
    const process = frame.untried.pop();
    if (process === undefined) {
      stack.pop();
      if (!frame.hasSuccessor) deadEnds.push(id);
      continue;
    }
    for (let i = 0; i < pair.length; i++) pair[i] = pairs.at(id, i);
    const next: Int32Array[] = [];
    successors.forEachSuccessor(pair, process, (target) => next.push(target.slice()));
    // Add them in reverse, so that the first successor ends up on top of the stack. This favours stuttering steps.
    for (const target of next.toReversed()) add(target, id);
    if (end !== undefined) break;
    frame.hasSuccessor ||= next.length > 0;
  }
  return end === undefined
    ? { end, deadEnds: deadEnds.map(nodeAt), visited: pairs.size }
    : { end: nodeAt(end), deadEnds: [], visited: pairs.size };
}

/** Searches depth first in a renewal of the state space, and brings back only the states that are asked for. */
function searchInNewSpace(
  successors: PartialOrderSuccessors,
  starts: readonly Int32Array[],
  maxPairs: number,
): PartialResult | undefined {
  const { matcher } = successors;
  const outer = renewalOf(matcher.space);
  successors.matcher = matcher.restricted(outer.renew());
  const inner = renewalOf(successors.matcher.space);
  const moved = starts.map((pair) =>
    pair.with(successors.processCount, inner.load(outer.save(pair.at(-1) as number))),
  );
  const result = searchDepthFirst(successors, moved, maxPairs);
  successors.matcher = matcher;
  const back = (state: number): number => outer.load(inner.save(state));
  const restored = (node: SearchNode): SearchNode => ({
    cut: node.cut,
    state: back(node.state),
    walk(maxSteps) {
      const { start, steps } = node.walk(maxSteps) as Walk;
      return {
        start: back(start),
        steps: steps.map(({ process, state }) => ({ process, state: back(state) })),
      };
    },
  });
  return (
    result && { ...result, end: result.end && restored(result.end), deadEnds: result.deadEnds.map(restored) }
  );
}

function walkTo(
  pairs: TupleTable,
  parents: IntList,
  last: number,
  maxSteps: number = Number.POSITIVE_INFINITY,
): Walk {
  const stateColumn = pairs.width - 1;
  const steps: { process: number; state: number }[] = [];
  for (let id = last; ; ) {
    const parent = parents.at(id);
    if (parent < 0 || steps.length >= maxSteps)
      return { start: pairs.at(id, stateColumn), steps: steps.toReversed() };
    let process = 0;
    while (pairs.at(id, process) === pairs.at(parent, process)) process++;
    steps.push({ process, state: pairs.at(id, stateColumn) });
    id = parent;
  }
}

/** Estimates when each event happened. The estimate affects only speed. */
function prioritiesOf({ logs }: EventOrder): readonly (readonly number[])[] {
  const files = new Set(logs.flatMap((log) => log.map(({ place }) => place.file)));
  return logs.map((log) =>
    log.map((event) => (files.size === 1 ? (event.place.line ?? 0) : estimatedTime(event))),
  );
}

function estimatedTime({ start, clock }: TraceEvent): number {
  if (start !== undefined) return start;
  let sum = 0;
  for (const entry of clock?.values() ?? []) sum += entry;
  return sum;
}

/** The number of pairs per level that the beam search keeps. */
const beamWidth = 300;

/**
 * Returns a beam filter that keeps the cuts closest to the estimated event order. A search with it can find a
 * behaviour, but cannot prove that there is none.
 */
function createBeamFilter(order: EventOrder): (level: TupleTable) => TupleTable {
  const priorities = prioritiesOf(order);
  const sorted = priorities.flat().toSorted((a, b) => a - b);
  const ranks = new Map(sorted.map((priority, rank) => [priority, rank]));
  // For each process, the prefix sums of its events' ranks.
  const sums = priorities.map((log) => {
    const prefixSums = [0];
    for (const priority of log)
      prefixSums.push((prefixSums.at(-1) as number) + (ranks.get(priority) as number));
    return prefixSums;
  });
  return (level) => {
    if (level.size <= beamWidth) return level;
    const scores = Float64Array.from({ length: level.size }, (_, row) =>
      sums.reduce((sum, prefixSums, process) => sum + (prefixSums[level.at(row, process)] as number), 0),
    );
    const best = Array.from(scores.keys()).toSorted((a, b) => (scores[a] as number) - (scores[b] as number));
    const beam = new TupleTable(level.width);
    for (const row of best.slice(0, beamWidth))
      beam.add(Int32Array.from({ length: level.width }, (_, column) => level.at(row, column)));
    return beam;
  };
}

/** Returns a filter that ends a search once it costs more than a beam search would. */
function narrowLevels(allowance: number, maxSize: number): (level: TupleTable) => TupleTable {
  let remaining = allowance;
  return (level) => {
    remaining += beamWidth - level.size;
    return remaining < 0 || level.size > maxSize ? new TupleTable(level.width) : level;
  };
}
