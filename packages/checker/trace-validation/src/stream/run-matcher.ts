import {
  type Deadline,
  interruptible,
  type Model,
  memoize,
  onDemandOf,
  type Vocabulary,
} from '@synod/state-space/internal';
import { InputError, type Place } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { isTruncated } from '../coarse-times.js';
import { traceOf } from '../events.js';
import { LineOrderChecker } from '../line-order.js';
import { orderWarnings } from '../order.js';
import { earlierLoss } from '../report/losses.js';
import { Activity } from '../run/activity.js';
import { canStream } from '../run/plan.js';
import { type ReportOptions, type TraceValidator } from '../run/report-run.js';
import type { RunSummary } from '../run/run.js';
import { assertSameSpec } from '../run/validate.js';
import { locatedLimit, timeoutError } from '../search/search.js';
import type { Trace, TraceEvent } from '../trace.js';
import { type BlockFailure, BlockMatcher } from './block-matcher.js';
import { CausalBuffer } from './causal-order.js';
import { arrayArchive, type EventArchive, History, type Stretch } from './history.js';
import { RunSearch } from './run-search.js';
import { sharesStates } from './shared-states.js';
import {
  blockEvents,
  lookaheadEvents,
  maxExplainedEvents,
  maxKeptEvents,
  maxWaitingEvents,
  maxWholeEvents,
  windowEvents,
} from './sizes.js';

/** What to validate a run against, and how. */
export interface RunRequest {
  /** The run without its events. Its fields are read again as it grows. */
  readonly log: Pick<Trace, 'header' | 'warnings' | 'leftOut' | 'records'>;
  readonly model: Model<Vocabulary> | TraceValidator;
  readonly files: readonly string[];
  readonly options: ReportOptions;
  /** By default, archived events stay as they are. */
  readonly createArchive?: (() => EventArchive) | undefined;
  /** Whether the caller displays the states of the run. */
  readonly showsStates?: boolean | undefined;
  /** Whether totally ordered events are matched at once, and the run ends with the first one that fails. */
  readonly isFollowed?: boolean | undefined;
  /** Receives the reason if a long run stops being validated as it is read. */
  readonly onWarning?: ((message: string) => void) | undefined;
}

/**
 * The share of a time limit that the blocks of a short run may take. They evaluate the invariants as they go, and a slow
 * one must not hide a later divergence. Validating the run whole matches it first.
 */
const shareOfBlocks = 0.1;

/** Replaces the events that have matched by a checkpoint. Events that no checkpoint can stand for are kept. */
export class RunMatcher {
  /** The number of events so far. */
  events = 0;
  protected readonly request: RunRequest;
  readonly #lineOrder: LineOrderChecker;
  /** Undefined for a total order. */
  protected readonly causal: CausalBuffer | undefined;
  protected readonly explainsAll: boolean;
  /** The events that have not been matched. */
  protected readonly queue: TraceEvent[] = [];
  /** Unmatched events before the queue, once no order of them was found. */
  protected readonly unmatched: EventArchive;
  /** All events of a totally ordered run that is not followed, while a report on a problem would list them. */
  protected kept: TraceEvent[] | undefined;
  protected firstGap: Place | undefined;
  /** Why the run is no longer validated as it is read. */
  #setback: string | undefined;
  readonly #warnOnce = memoize((message: string) => this.request.onWarning?.(message));
  readonly #activity = new Activity();
  /** For each restriction that no behaviour obeys any more, the last events at that time, to explain it later. */
  protected readonly violatingWindows: Map<string, Stretch> = new Map();
  #matcher: BlockMatcher | undefined;
  readonly #blocksEnd: number;
  #prefersWhole = false;
  protected search: RunSearch | undefined;
  /** Why matching has stopped. */
  protected failure: BlockFailure | 'violated' | InputError | undefined;

  constructor(request: RunRequest) {
    const { log, model, options, showsStates, createArchive = arrayArchive } = request;
    const { header } = log;
    this.request = request;
    this.unmatched = createArchive();
    this.#lineOrder = new LineOrderChecker(header);
    this.causal = header.order === 'total' ? undefined : new CausalBuffer(header);
    this.kept = header.order === 'total' && request.isFollowed !== true ? [] : undefined;
    const now = performance.now();
    const at = (options.expired as Partial<Deadline> | undefined)?.at ?? Infinity;
    this.#blocksEnd = now + shareOfBlocks * (at - now);
    this.explainsAll = [showsStates, options.shrink, options.suggestHidden].includes(true);
    this.guarded(() => {
      this.failure = canStream(model) ? this.#open(model) : 'undecided';
    });
  }

  /** Whether a followed run has failed, whatever comes next. */
  get isOver(): boolean {
    return this.failure !== undefined && this.failure !== 'undecided' && this.events > 0;
  }

  /** Names the formula that makes the run slow, if there is one. */
  get slowFormula(): string | undefined {
    return this.#matcher?.slowFormula(this.#position, this.request.options.expired?.())[0];
  }

  /** Whether the specification has made a process wait, so that other logs should be read first. */
  isAhead(process: string): boolean {
    return this.failure === undefined && this.search?.isAhead(process) === true;
  }

  #stopStreaming(event: TraceEvent | undefined, reason: string): void {
    if (this.failure !== undefined) return;
    this.failure = 'undecided';
    this.#setback = `${event?.place.file}:${event?.place.line}: streaming stops here, because ${reason}; the verdict needs the whole run`;
  }

  protected warnOfSetback(): string | undefined {
    const setback = this.events > maxKeptEvents ? this.#setback : undefined;
    if (setback !== undefined) this.#warnOnce(setback);
    return setback;
  }

  /** Throws the error that has ended the validation, if there is one. */
  throwIfFailed(): void {
    if (this.failure instanceof InputError) throw this.failure;
  }

  /** Adds the next events. An error in one of them becomes the report. */
  push(events: readonly TraceEvent[]): void {
    this.events += events.length;
    if (this.events > maxKeptEvents) this.kept = undefined;
    this.kept?.push(...events);
    this.#activity.add(events);
    this.guarded(() => {
      // The queue is kept short, because removing from its front moves the rest.
      for (let from = 0; from < events.length; from += blockEvents)
        this.#add(events.slice(from, from + blockEvents));
    });
    this.warnOfSetback();
    if (this.request.isFollowed !== true || !this.isOver) return;
    this.queue.splice(this.failure === 'violated' ? 0 : 1);
    this.events = this.#position + this.queue.length;
  }

  get #position(): number {
    return this.search?.history.head.checkpoint.position ?? 0;
  }

  /** Whether further blocks would be wasted, unless the run turns out to be too long to keep. */
  get #needsWholeRun(): boolean {
    const hasFinding = this.search?.history.head.checkpoint.findings.failedNames.size !== 0;
    const isLate = performance.now() > this.#blocksEnd;
    return this.kept !== undefined && (hasFinding || isLate || this.#prefersWhole);
  }

  #open(model: Model<Vocabulary>): BlockFailure | undefined {
    const { log, options, createArchive, files, showsStates } = this.request;
    const { space } = onDemandOf(model) ?? model;
    model.checkHeader?.(log);
    assertSameSpec(log, space);
    this.#prefersWhole = showsStates === true || sharesStates(model);
    this.#matcher = new BlockMatcher(log.header, space, options);
    if (this.#matcher.start === undefined) return this.causal ? 'undecided' : 'rejected';
    this.search = new RunSearch(
      log.header,
      this.#matcher,
      new History(this.#matcher.start, this.explainsAll, createArchive),
      files.length > 1,
    );
    return undefined;
  }

  /** Runs work until the deadline, and records its error. An interrupted engine is thus never used again. */
  protected guarded(work: () => void): void {
    if (this.failure instanceof InputError) return;
    try {
      interruptible(this.request.options.expired, work);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      this.failure = locatedLimit(error, this.queue[0]?.place, this.#position) as InputError;
    }
  }

  #add(events: readonly TraceEvent[]): void {
    const { log, isFollowed } = this.request;
    const { queue, causal } = this;
    if (isFollowed === true && this.isOver && queue.length > 0) return;
    for (const event of events) this.#lineOrder.add(event);
    if (this.failure === 'rejected') {
      this.#matcher?.checkNames(events);
      const limit = this.explainsAll ? maxExplainedEvents : maxKeptEvents;
      if (queue.length >= Math.max(blockEvents + windowEvents, limit - this.#position)) return;
    }
    if (causal === undefined) queue.push(...events);
    else {
      // Whether the verdict rests on truncated timestamps is found by a second search of the whole run.
      if (log.header.byTime === true && events.some(isTruncated))
        this.#stopStreaming(events[0], 'its timestamps are truncated to milliseconds');
      this.firstGap ??= events.find(({ midRun }) => midRun)?.place;
      for (const event of events) causal.add(event, queue);
      if (causal.size > maxKeptEvents) causal.release(queue, log.header.loggedClocks);
    }
    if (causal === undefined) return this.match(isFollowed === true ? 0 : blockEvents + lookaheadEvents);
    if (causal.size > maxWaitingEvents)
      this.#warnOnce(
        `${this.request.files[0]}: over ${thousands(maxWaitingEvents)} events are kept in memory, because their predecessors have not been read. Pass the log of each process as its own file, with --together`,
      );
    this.match(2 * blockEvents);
    if (this.failure !== 'undecided' || this.search === undefined) return;
    while (queue.length > 0) this.unmatched.add(queue.splice(0, blockEvents));
  }

  /** Matches the queue, until at most `reserve` events are left. */
  protected match(reserve: number): void {
    const { log, options, isFollowed = false } = this.request;
    const { search, queue } = this;
    if (search === undefined) return;
    search.matcher.isLong = !isFollowed || this.events > maxWholeEvents(log.header);
    while (this.failure === undefined && queue.length > reserve && !this.#needsWholeRun) {
      if (this.causal === undefined) {
        const failure = search.takeInOrder(queue, isFollowed);
        if (failure === 'undecided')
          this.#stopStreaming(queue[0], 'the next events fail after the hidden steps that were tried');
        else this.failure = failure;
      } else if (!search.takeInAnyOrder(queue, reserve === 0)) {
        if (reserve > 0 && queue.length <= maxWaitingEvents) return;
        const failed = [...search.history.head.checkpoint.findings.failedNames];
        const checks = failed.length === 0 ? '' : ` and satisfies ${failed.join(', ')}`;
        this.#stopStreaming(queue[0], `no order of the nearby events matches${checks}`);
      }
      for (const [key, end] of search.history.head.checkpoint.restricted)
        if ('event' in end && !this.violatingWindows.has(key))
          this.violatingWindows.set(key, search.history.recent());
      // A lost record makes a violation inconclusive, so there is more to learn from the later events.
      const mayEnd = isFollowed && this.causal === undefined;
      if (mayEnd && search.violatedAt && earlierLoss(log.leftOut ?? [], search.violatedAt) === undefined)
        this.failure ??= 'violated';
      if (this.#setback !== undefined && options.expired?.() === true)
        throw timeoutError(this.#position, queue[0]?.place);
    }
  }

  protected summary(): RunSummary {
    return {
      events: this.events,
      order: this.request.log.header.order,
      activity: this.#activity,
      uncompared: this.#matcher?.warnings ?? [],
      orderWarnings: [...orderWarnings(traceOf(this.request.log, [])), ...this.#lineOrder.warnings],
    };
  }
}
