import { TupleTable } from '@synod/spec/internal';
import { once, renewalOf } from '@synod/state-space/core/internal';
import { InputError } from '@synod/tla';
import { inStoredOrder, type PartialOrder } from '../../order.js';
import { Matcher } from '../matcher.js';
import {
  type Attempt,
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
} from '../search.js';
import { TotalOrderSearch } from '../total/total-order.js';
import { AccessIndex } from './access-index.js';
import { commutativity, enumeratedDependence } from './commutativity.js';
import { searchInCone } from './cone-of-influence.js';
import { searchDepthFirst, searchRunDepthFirst } from './depth-first.js';
import { searchByLevels } from './levels.js';
import { isNeverExtended } from './never-enabled.js';
import { PartialOrderSuccessors, type SearchProgress } from './partial-order-successors.js';
import { type Dependence, footprintDependence, racesOf } from './stubborn-sets.js';

/** The number of lookups that are spent on commutativity before the search is known to need it. */
const quickLookups = 20_000;

/** The share of the patience that is spent before footprints are consulted. */
const quickShare = 1 / 40;

/**
 * Matches a partially ordered trace by searching over (cut, state) pairs, where a cut is the number of matched events
 * per process.
 *
 * @param from the events already matched; none by default
 * @throws InputError `limit` if a limit is reached
 */
export function searchPartial(
  progress: SearchProgress,
  starts: readonly number[],
  options: SearchOptions = {},
  from: Cut = progress.events.kinds.map(() => 0),
): PartialResult {
  const { matcher, order } = progress.events;
  const { enforced = () => [] } = renewalOf(matcher.space);
  const search = (): PartialResult => {
    const run = new PartialOrderSearch(progress, starts, options, from);
    const result = run.decide();
    // A check that has excluded no step cannot have ended a path. One that first did so during the reduction may have.
    const isStale = run.respected !== undefined && run.respected !== enforced()?.length;
    return result.end === undefined && isStale ? search() : result;
  };
  return withLimitLocation(order.event(0, 0)?.place, () => progress.furthest?.size ?? 0, search);
}

/** Tries strategies in the order of their cost. All that decide find the same maximal cuts. */
export class PartialOrderSearch {
  /** The number of enforced checks that the footprints cover, once they are in use. */
  respected: number | undefined;
  readonly #progress: SearchProgress;
  readonly #starts: readonly number[];
  readonly #options: SearchOptions;
  readonly #from: Cut;
  readonly #pairs: readonly Int32Array[];
  readonly #patience: number;
  /** The dead ends of the latest depth-first search, which know their paths. */
  #guessed: readonly SearchNode[] = [];

  constructor(progress: SearchProgress, starts: readonly number[], options: SearchOptions, from: Cut) {
    const { patience = defaultStrategyThreshold, maxFrontier = defaultMaxFrontier } = options;
    this.#progress = progress;
    this.#starts = starts;
    this.#options = options;
    this.#from = from;
    this.#pairs = starts.map((state) => Int32Array.from([...from, state]));
    this.#patience = Math.min(patience, maxFrontier);
  }

  decide(): PartialResult {
    const { matcher, order, checkpoint, isArchived } = this.#progress.events;
    let quick: PartialResult | undefined;
    if (renewalOf(matcher.space).footprints !== undefined) {
      const guess = this.#depthFirst(this.#patience * quickShare);
      if (guess.isDecided) return guess;
      // A short run can afford to look for all states of its maximal cuts.
      quick = this.#byFootprints(guess, this.#patience / (cutSize(order.counts) < 1000 ? 1 : 10));
      // The invariants of a conforming run are checked along the path of a depth-first search.
      if (quick !== undefined && (quick.end === undefined || isArchived === true)) return quick;
    }
    const fromStart = (): PartialResult | undefined =>
      checkpoint && this.#settled(this.#depthFirst(this.#patience, this.#pairs));
    return this.#settled(this.#depthFirst(this.#patience)) ?? quick ?? fromStart() ?? this.#breadthFirst();
  }

  /**
   * Searches, within a budget, for a behaviour that matches this many of the events.
   *
   * @param isLikely whether there probably is one, so that an attempt to prove the opposite would be wasted
   */
  findPrefix(size: number, isLikely: boolean): SearchNode | undefined {
    const search = (maxPairs: number): Attempt =>
      searchDepthFirst(new PartialOrderSuccessors(this.#progress), this.#pairs, maxPairs, size);
    const guess = search(this.#patience * (isLikely ? 1 : quickShare));
    if (guess.isDecided || isLikely) return guess.end;
    const { end, deadEnds } = this.#byFootprints(guess, this.#patience / 10) ?? {};
    const isHopeless = end === undefined && deadEnds?.every(({ cut }) => cutSize(cut) < size) === true;
    return isHopeless ? undefined : search(this.#patience).end;
  }

  /** Decides if that takes a few pairs per event, beyond an allowance. */
  #byFootprints(guess: Attempt, allowance: number): PartialResult | undefined {
    const { events } = this.#progress;
    const accesses = this.#accesses();
    if (accesses === undefined) return undefined;
    const { matcher } = events;
    // In an order that a conforming run does not need, a step may be undefined, or hidden steps endless.
    const limits = { ...this.#options, maxFrontier: this.#patience };
    const bounded = new Matcher(matcher.space, { at: (id) => matcher.kind(id) }, matcher.hidden, limits);
    const search = (dependence: Dependence): Attempt => this.#narrow([dependence], allowance, 4, bounded);
    const reduce = (): Attempt | undefined => {
      const result = search(footprintDependence(accesses));
      return result.isDecided ? result : undefined;
    };
    // An invariant such as a lock's leaves about one order per process. Trying those is cheaper than any reduction.
    const exhaust = (): Attempt | undefined => {
      if ((this.respected ?? 0) === 0) return undefined;
      const result = this.#narrow([], allowance, 2 * events.kinds.length, bounded);
      return result.isDecided ? result : undefined;
    };
    const isolate = (): PartialResult | undefined =>
      this.#settled(guess) ?? exhaust() ?? searchInCone(events, accesses, search);
    try {
      // Only a reduction finds every state of a maximal cut, but that is not worth reading an archive again.
      return events.isArchived === true ? (isolate() ?? reduce()) : (reduce() ?? isolate());
    } catch (error) {
      if (error instanceof InputError && this.#options.expired?.() !== true) return this.#settled(guess);
      throw error;
    }
  }

  /** With stubborn sets: first as a beam search around the estimated order of the events, and then exhaustively. */
  #breadthFirst(): PartialResult {
    const { events } = this.#progress;
    const accesses = this.#accesses();
    const dependences = accesses ? [footprintDependence(accesses)] : [];
    const distinct = [...new Set(events.kinds.flat())];
    const canEnumerate = distinct.every((kind) => kind >= 0);
    const enumerate = (budget?: number): ReturnType<typeof commutativity> =>
      canEnumerate ? commutativity(events.matcher, this.#starts, distinct, budget) : undefined;
    let commute = distinct.length > quickLookups / 10 ? undefined : enumerate(quickLookups);
    if (commute === undefined) {
      // Enumerating states takes longer than trying every order of a trace with few races.
      const result = this.#narrow(dependences, this.#options.patience ?? defaultStrategyThreshold, beamWidth);
      if (result.isDecided) return result;
      commute = enumerate();
    }
    if (commute !== undefined) dependences.push(enumeratedDependence(events, commute));
    const beam = this.#levels(dependences, this.#options, createBeamFilter(events.order as PartialOrder));
    return this.#settled(beam) ?? this.#levels(dependences, this.#options);
  }

  #depthFirst(maxPairs: number, pairs = this.#checkpointPairs()): Attempt {
    const result = searchRunDepthFirst(new PartialOrderSuccessors(this.#progress), pairs, maxPairs);
    this.#guessed = result.deadEnds;
    return result;
  }

  /** A search that gives up once its levels exceed an average width by more than an allowance. */
  #narrow(dependences: readonly Dependence[], allowance: number, width: number, matcher?: Matcher): Attempt {
    const { maxFrontier = defaultMaxFrontier } = this.#options;
    let remaining = allowance;
    const filter = (level: TupleTable): TupleTable => {
      remaining += width - level.size;
      return remaining < 0 || level.size > maxFrontier ? new TupleTable(level.width) : level;
    };
    return this.#levels(dependences, { ...this.#options, maxFrontier: Infinity }, filter, matcher);
  }

  #levels(
    dependences: readonly Dependence[],
    options: SearchOptions,
    filter?: (level: TupleTable) => TupleTable,
    matcher = this.#progress.events.matcher,
  ): Attempt {
    const successors = new PartialOrderSuccessors(this.#progress, dependences);
    successors.matcher = matcher;
    const result = searchByLevels(successors, this.#exhaustivePairs(dependences[0]), options, filter);
    const deadEnds = result.deadEnds.map((node): SearchNode => {
      const twin = once(() => this.#withPath(node));
      return {
        ...node,
        walk: (maxSteps) => twin()?.walk(maxSteps) ?? this.#replay(node, maxSteps, node.state),
      };
    });
    const { end } = result;
    if (end === undefined) return { ...result, deadEnds: [...this.#guessed, ...deadEnds] };
    return { ...result, end: { ...end, walk: (maxSteps) => this.#replay(end, maxSteps) } };
  }

  /** Recovers the states along a node's trail. */
  #replay({ cut, trail }: SearchNode, maxSteps?: number, end?: number): Walk | undefined {
    const { matcher, kinds } = this.#progress.events;
    const processes: number[] = [];
    for (let link = trail; link !== undefined; link = link.previous) processes.push(link.process);
    if (processes.length < cutSize(cut)) return undefined;
    const search = new TotalOrderSearch(matcher, this.#starts, this.#options);
    const lanes = kinds.map((lane) => lane.values());
    for (const process of processes.toReversed())
      if (!search.push(lanes[process]?.next().value as number, { place: {} })) return undefined;
    if (end !== undefined && !search.states.includes(end)) return undefined;
    const { start, steps } = search.walk(maxSteps, end) as Walk;
    return {
      start,
      steps: steps.map(({ state }, i) => ({ process: processes[steps.length - 1 - i] as number, state })),
    };
  }

  /** A breadth-first search keeps no paths, so this looks for one among the events of the node's cut. */
  #withPath({ cut, state }: SearchNode): SearchNode | undefined {
    const { events } = this.#progress;
    const kinds = events.kinds.map((lane, process) => lane.slice(0, cut[process]));
    const isInCut = (pair: Int32Array): boolean =>
      cut.every((count, process) => (pair[process] as number) <= count);
    const pairs = this.#checkpointPairs().filter(isInCut);
    const successors = new PartialOrderSuccessors({ events: { ...events, kinds } });
    const { end } = searchRunDepthFirst(successors, pairs, this.#patience * quickShare);
    return end?.state === state ? end : undefined;
  }

  /** The result of an attempt, if it is decided or no order gets past its furthest cut. */
  #settled(attempt: Attempt): PartialResult | undefined {
    if (attempt.isDecided) return attempt;
    const accesses = this.#accesses();
    const cut = attempt.deadEnds.toSorted((a, b) => cutSize(b.cut) - cutSize(a.cut))[0]?.cut;
    if (accesses === undefined || cut === undefined) return undefined;
    const prefix = { ...this.#progress.events, accesses, starts: this.#starts, from: this.#from, cut };
    return isNeverExtended(prefix) ? attempt : undefined;
  }

  readonly #accesses = once((): AccessIndex | undefined => {
    const {
      matcher,
      order,
      kinds,
      accesses: indexed,
      indexes = new Map<string, AccessIndex>(),
    } = this.#progress.events;
    const accesses = indexed ?? AccessIndex.of(matcher);
    if (accesses === undefined || accesses === indexed) return accesses;
    const enforced = renewalOf(matcher.space).enforced?.();
    this.respected = enforced?.length;
    return indexes.getOrInsertComputed(JSON.stringify([enforced, matcher.hidden]), () => {
      for (const { process, index } of inStoredOrder(
        order,
        kinds.map((lane) => lane.keys()),
      ))
        accesses.add(process, kinds[process]?.[index] as number);
      return accesses;
    });
  });

  /** A checkpoint stands for every order if each event before it was a stubborn set by itself. */
  #exhaustivePairs(dependence: Dependence | undefined): readonly Int32Array[] {
    const { order, checkpoint } = this.#progress.events;
    const hasOneBehaviour = this.#accesses()?.isDeterministic === true && this.#starts.length === 1;
    if (checkpoint === undefined || dependence === undefined || !hasOneBehaviour) return this.#pairs;
    const cut = [...this.#from];
    for (const process of checkpoint.schedule) {
      if (racesOf(order, dependence, cut, process).size > 0) return this.#pairs;
      cut[process] = (cut[process] as number) + 1;
    }
    return this.#checkpointPairs();
  }

  #checkpointPairs(): readonly Int32Array[] {
    const { matcher, checkpoint } = this.#progress.events;
    const { load } = renewalOf(matcher.space);
    return (
      checkpoint?.states.map((state) => Int32Array.from([...checkpoint.cut, load(state)])) ?? this.#pairs
    );
  }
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
    byCut.getOrInsertComputed(cut.join(' '), () => ({ cut, states: new Set() })).states.add(state);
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

/** The number of pairs per level that the beam search keeps. */
const beamWidth = 300;

/**
 * Returns a beam filter that keeps the cuts closest to the estimated event order. A search with it can find a
 * behaviour, but cannot prove that there is none.
 */
function createBeamFilter({ priorities }: PartialOrder): (level: TupleTable) => TupleTable {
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
