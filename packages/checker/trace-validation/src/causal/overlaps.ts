// A pass tries two concurrent events in both orders, but perhaps with the end of a critical section between them. So this
// search stops a process after an event, lets its rivals go on until they hear of that event, and then resumes it.
import type { SearchOptions } from '../search/search.js';
import { precedes } from '../stamps.js';
import type { BlockMatcher } from '../stream/block-matcher.js';
import type { Checkpoint } from '../stream/checkpoint.js';
import { blockEvents, maxKeptEvents } from '../stream/sizes.js';
import { TakenSteps } from '../stream/taken-steps.js';
import type { TraceEvent } from '../trace.js';
import { type Detour, type Logs, legOf } from './passes.js';
import type { ProcessLogs } from './process-logs.js';
import { Races } from './races.js';
import { advance } from './screen.js';

/** If no overlap fails: whether all were tried, or all with one stop, or not even those. */
export type OverlapsTried = 'all' | 'pairs' | 'some';

/** Turns an order that has failed in the search into a result, or returns undefined if it conforms after all. */
type Confirm<Failure> = (detour: Detour) => Failure | undefined;

type Leg = Detour[number];

/** Processes that race for long without communicating have quadratically many overlaps. */
const [pairSteps, pairStepsPerPassStep] = [2_000_000, 64];
/** Those with a further stop are exponentially many. Each stop adds steps, for the end of a long run. */
const [deepSteps, deepStepsPerStop] = [2000, 4];
/** A stopped process resumes up to its second next stop. The overlaps of those stops cover what comes later. */
const resumedStops = 2;
/** A process that hears nothing often repeats itself. After an overlap of this length, it pays to recognize that. */
const minStepsToRemember = 500;

interface Stop {
  readonly seq: number;
  /** They go on in one order: an event that has not heard of the start of a section does not end it. */
  readonly rivals: readonly string[];
}

export function findOverlap<Failure extends object>(
  run: ProcessLogs,
  matcher: BlockMatcher,
  options: SearchOptions,
  confirm: Confirm<Failure>,
): Failure | OverlapsTried {
  if (matcher.start === undefined) return 'some';
  const search = new OverlapSearch(run, matcher, options, confirm);
  for (const process of run.processes) {
    const failure = search.stopAnywhere(process, { ...matcher.start, taken: new TakenSteps() });
    if (failure !== undefined) return failure;
  }
  return search.tried;
}

/** An order that is being tried. Its events are matched in blocks. */
interface Order {
  readonly observer: null;
  readonly earlier: Order | undefined;
  readonly legs: Leg[];
  readonly block: TraceEvent[];
  checkpoint: Checkpoint;
  hasFailed: boolean;
}

const orderFrom = (checkpoint: Checkpoint, earlier?: Order): Order => ({
  observer: null,
  earlier,
  legs: [],
  block: [],
  checkpoint,
  hasFailed: false,
});

const detourOf = (order: Order | undefined): Detour =>
  order === undefined ? [] : [...detourOf(order.earlier), ...order.legs];

class OverlapSearch<Failure> {
  tried: OverlapsTried = 'all';
  readonly #run: ProcessLogs;
  readonly #matcher: BlockMatcher;
  readonly #options: SearchOptions;
  readonly #confirm: Confirm<Failure>;
  readonly #races: Races;
  /** By the number of stops. They read far apart, so each has its own buffers. */
  readonly #logs: Logs[] = [];
  /** The steps that are left. An overlap that has begun is finished, so they may be negative. */
  readonly #steps: { pairs: number; deep: number };
  #taken = 0;

  constructor(run: ProcessLogs, matcher: BlockMatcher, options: SearchOptions, confirm: Confirm<Failure>) {
    this.#run = run;
    this.#matcher = matcher;
    this.#options = options;
    this.#confirm = confirm;
    this.#races = new Races(run.open(), matcher);
    this.#steps = {
      pairs: pairSteps + pairStepsPerPassStep * run.length * run.processes.length,
      deep: deepSteps,
    };
  }

  /** Follows the pass of a process, and tries an overlap at each of its events that has rivals. */
  stopAnywhere(process: string, start: Checkpoint): Failure | undefined {
    const stops = this.tried === 'some' ? [] : this.#stopsOf(process);
    const order = orderFrom(start);
    const cut = new Map<string, number>();
    const tried = new Set<string>();
    let index = 0;
    let cost = 0;
    for (const event of this.#legOf(0, process, cut)) {
      const stop = stops[index];
      if (stop === undefined) break;
      this.#take(order, event);
      if (event.process !== process || event.seq !== stop.seq) continue;
      // After a wrong guess of hidden steps, no state is left to go on from.
      if (!this.#flush(order) || this.#steps.pairs <= 0) {
        this.tried = 'some';
        return order.hasFailed ? this.#confirm(order.legs) : undefined;
      }
      this.#steps.deep += deepStepsPerStop;
      const resumed = { process, seq: stops[index++ + resumedStops]?.seq ?? Infinity };
      const state = cost < minStepsToRemember ? undefined : this.#matcher.keyOf(order.checkpoint);
      const key = state && state + this.#races.keyOf(event, stop.rivals, cut, resumed.seq);
      if (key !== undefined && tried.has(key)) continue;
      if (key !== undefined) tried.add(key);
      const before = this.#taken;
      const failure = this.#overlap(order, new Map(cut), [event], stop.rivals, resumed);
      if (failure !== undefined) return failure;
      cost = this.#taken - before;
    }
    return undefined;
  }

  #stopsOf(process: string): readonly Stop[] {
    const stops: Stop[] = [];
    const cut = new Map<string, number>();
    for (const event of this.#legOf(0, process, cut)) {
      const rivals = event.process === process ? this.#races.rivals([], event, cut) : [];
      if (rivals.length > 0) stops.push({ seq: event.seq ?? 0, rivals });
    }
    return stops;
  }

  /** Lets the rivals go on, and stops them in turn where they have rivals of their own. That finds three sections, and two that only fail if they cross. */
  #overlap(
    earlier: Order,
    cut: Map<string, number>,
    stops: readonly TraceEvent[],
    rivals: readonly string[],
    resumed: Leg,
  ): Failure | undefined {
    const order = orderFrom(earlier.checkpoint, earlier);
    const ration = stops.length === 1 ? 'pairs' : 'deep';
    for (const rival of rivals)
      for (const event of this.#legOf(stops.length, rival, cut)) {
        if (order.hasFailed || stops.some((stop) => precedes(stop, event, 'causal'))) {
          cut.set(event.process ?? '', event.seq ?? 0);
          break;
        }
        this.#take(order, event, ration);
        const isKnownToBeCut = this.#steps.deep <= 0 && this.tried === 'pairs';
        const further = isKnownToBeCut ? [] : this.#races.rivals(stops, event, cut);
        if (further.length === 0) continue;
        if (this.#steps.deep <= 0) this.tried = 'pairs';
        else if (this.#flush(order)) {
          const failure = this.#overlap(order, new Map(cut), [...stops, event], further, resumed);
          if (failure !== undefined) return failure;
        }
      }
    for (const event of this.#legOf(stops.length, resumed.process, cut)) {
      this.#take(order, event, ration);
      if (order.hasFailed || (event.process === resumed.process && event.seq === resumed.seq)) break;
    }
    if (this.#flush(order)) return undefined;
    this.#steps[ration] -= this.#run.length;
    return this.#confirm(detourOf(order));
  }

  #legOf(stops: number, process: string, cut: Map<string, number>): Iterable<TraceEvent> {
    return legOf((this.#logs[stops] ??= this.#run.open()), process, cut);
  }

  #take(order: Order, event: TraceEvent, ration?: 'pairs' | 'deep'): void {
    const { process = '', seq = 0 } = event;
    if (ration !== undefined) this.#steps[ration] -= 1;
    if (++this.#taken > maxKeptEvents) this.#matcher.isLong = true;
    if (order.legs.at(-1)?.process === process) order.legs.pop();
    order.legs.push({ process, seq });
    if (order.block.push(event) >= blockEvents) this.#flush(order);
  }

  /** @returns whether the order still matches */
  #flush(order: Order): boolean {
    const block = order.block.splice(0);
    order.hasFailed ||= block.length > 0 && advance(order, block, this.#matcher, this.#options) !== undefined;
    return !order.hasFailed;
  }
}
