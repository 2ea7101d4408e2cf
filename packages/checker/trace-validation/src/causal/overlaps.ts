// A pass tries two concurrent events in both orders, but perhaps with the end of a critical section between them. So this
// search stops a process after an event, and lets the processes that the event races with go on until they hear of it.
import type { SearchOptions } from '../search/search.js';
import { precedes } from '../stamps.js';
import type { BlockMatcher } from '../stream/block-matcher.js';
import type { Checkpoint } from '../stream/checkpoint.js';
import { blockEvents, maxKeptEvents } from '../stream/sizes.js';
import { TakenSteps } from '../stream/taken-steps.js';
import type { TraceEvent } from '../trace.js';
import { type Detour, type Logs, legOf } from './passes.js';
import type { ProcessLogs } from './process-logs.js';
import { type Races, racesIn } from './races.js';
import { advance } from './screen.js';

/** If no overlap fails: whether all were tried, or all of two processes, or not even those. */
export type OverlapsTried = 'all' | 'pairs' | 'some';

/** Turns an order that has failed in the search into a result, or returns undefined if it conforms after all. */
type Confirm<Failure> = (detour: Detour) => Failure | undefined;

/** The steps that are left for one kind of overlap. An overlap that has begun is finished, so this may be negative. */
interface Ration {
  steps: number;
}

/** Processes that race for long without communicating have quadratically many overlaps. */
const [pairSteps, pairStepsPerPassStep] = [2_000_000, 64];
/** Those of three or more processes are exponentially many. Each event adds a step, for the end of a long run. */
const deepSteps = 2000;

/** Some processes go on, one after the other, while others are stopped. */
interface Overlap {
  readonly stops: readonly TraceEvent[];
  /** The order up to the last stop. */
  readonly route: () => Detour;
  readonly from: Checkpoint;
  /** The processes that go on. They share one order: an event that has not heard of a section's start does not end it. */
  readonly lanes: readonly number[];
  readonly ration: Ration;
}

export function findOverlap<Failure extends object>(
  run: ProcessLogs,
  matcher: BlockMatcher,
  options: SearchOptions,
  confirm: Confirm<Failure>,
): Failure | OverlapsTried {
  if (matcher.start === undefined) return 'some';
  const search = new OverlapSearch(run, matcher, options, confirm);
  const start = { stops: [], route: () => [], from: { ...matcher.start, taken: new TakenSteps() } };
  for (const lane of run.processes.keys()) {
    const failure = search.walk({ ...start, lanes: [lane], ration: { steps: Infinity } });
    if (failure !== undefined) return failure;
  }
  return search.tried;
}

class OverlapSearch<Failure> {
  tried: OverlapsTried = 'all';
  readonly #run: ProcessLogs;
  readonly #processes: readonly string[];
  readonly #matcher: BlockMatcher;
  readonly #options: SearchOptions;
  readonly #confirm: Confirm<Failure>;
  readonly #races: Races;
  /** By the number of stops. They read far apart, so each has its own buffers. */
  readonly #logs: Logs[] = [];
  readonly #scanned: Logs;
  readonly #cut = new Map<string, number>();
  /** For each process, a number of events that are known not to have heard of the first stop. */
  #unaware: number[] = [];
  #taken = 0;
  readonly #pairs: Ration;
  readonly #deep: Ration = { steps: deepSteps };

  constructor(run: ProcessLogs, matcher: BlockMatcher, options: SearchOptions, confirm: Confirm<Failure>) {
    this.#run = run;
    this.#processes = run.processes;
    this.#matcher = matcher;
    this.#options = options;
    this.#confirm = confirm;
    this.#scanned = run.open();
    this.#races = racesIn(run.open(), matcher);
    this.#pairs = { steps: pairSteps + pairStepsPerPassStep * run.length * run.processes.length };
  }

  walk({ stops, route, from, lanes, ration }: Overlap): Failure | undefined {
    const logs = (this.#logs[stops.length] ??= this.#run.open());
    const before = new Map(this.#cut);
    const legs: Detour[number][] = [];
    const order = (): Detour => [...route(), ...legs];
    const pass = { observer: null, checkpoint: from, isLost: false };
    const block: TraceEvent[] = [];
    let failure: Failure | undefined;
    const flush = (): void => {
      const events = block.splice(0);
      if (pass.isLost || events.length === 0) return;
      pass.isLost = advance(pass, events, this.#matcher, this.#options) !== undefined;
      ration.steps -= pass.isLost ? this.#run.length : events.length;
      this.#matcher.isLong ||= (this.#taken += events.length) > maxKeptEvents;
    };
    if (stops.length === 0) this.#unaware = this.#processes.map(() => 0);
    for (const lane of lanes)
      for (const event of legOf(logs, this.#processes[lane] as string, this.#cut)) {
        const { process = '', seq = 0 } = event;
        if (failure !== undefined || stops.some((stop) => precedes(stop, event, 'causal'))) {
          this.#cut.set(process, seq);
          break;
        }
        block.push(event);
        if (legs.at(-1)?.process === process) legs.pop();
        legs.push({ process, seq });
        const next = (stops.length > 0 || process === this.#processes[lane]) && this.#overlapAt(stops, event);
        if (next || block.length >= blockEvents) flush();
        if (!next) continue;
        // After a wrong guess of hidden steps, no state is left to go on from.
        if (pass.isLost) this.#skip(next.ration);
        else failure = this.walk({ ...next, stops: [...stops, event], route: order, from: pass.checkpoint });
      }
    // Without a stop, this order is a pass.
    if (stops.length > 0 && failure === undefined) flush();
    this.#cut.clear();
    for (const [process, count] of before) this.#cut.set(process, count);
    return failure ?? (pass.isLost ? this.#confirm(order()) : undefined);
  }

  /** The processes that go on if this event is a further stop, unless it has no race or its ration is used up. */
  #overlapAt(stops: readonly TraceEvent[], event: TraceEvent): Pick<Overlap, 'lanes' | 'ration'> | undefined {
    const ration = stops.length === 0 ? this.#pairs : this.#deep;
    if (stops.length === 0) this.#deep.steps += 1;
    if (this.tried === 'some' || (ration === this.#deep && ration.steps <= 0 && this.tried !== 'all'))
      return undefined;
    const lanes = this.#rivals(stops, event);
    if (lanes.length === 0) return undefined;
    return ration.steps > 0 ? { lanes, ration } : this.#skip(ration);
  }

  #skip(ration: Ration): undefined {
    this.tried = ration === this.#pairs ? 'some' : 'pairs';
  }

  /** The other processes that have an event which races with this one, and is concurrent with the stops too. */
  #rivals(stops: readonly TraceEvent[], event: TraceEvent): readonly number[] {
    const processes = this.#processes;
    const [first = event] = stops;
    const cut = processes.map((process) => this.#cut.get(process) ?? 0);
    const firsts = this.#races(processes.indexOf(event.process ?? ''), event.seq ?? 0, cut);
    return [...processes.keys()].filter((lane) => {
      const [process, seq = Infinity] = [processes[lane] as string, firsts[lane]];
      if (process === event.process || !this.#isUnaware(first, lane, seq)) return false;
      const rival = first === event ? undefined : this.#scanned.get(process)?.at(seq);
      return rival === undefined || ![...stops, event].some((stop) => precedes(stop, rival, 'causal'));
    });
  }

  /** What has not heard of one event has not heard of the next, so this reads each log once for all stops of a process. */
  #isUnaware(stop: TraceEvent, lane: number, seq: number): boolean {
    const log = this.#scanned.get(this.#processes[lane] as string) ?? [];
    if (seq >= log.length) return false;
    let count = this.#unaware[lane] as number;
    while (count <= seq && !precedes(stop, log.at(count) as TraceEvent, 'causal')) count += 1;
    this.#unaware[lane] = count;
    return seq < count;
  }
}
