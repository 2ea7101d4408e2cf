import type { TraceHeader } from '@synod/state-space/internal';
import { InputError, type Place } from '@synod/tla';
import type { TraceEvent } from '../trace.js';
import type { BlockFailure, BlockMatcher, Guess } from './block-matcher.js';
import { extendPast } from './causal-order.js';
import { type Checkpoint, violationOf } from './checkpoint.js';
import type { History, Mark, Stretch } from './history.js';
import { blockEvents, lookaheadEvents, windowEvents } from './sizes.js';

/** Blocks get shorter if they generate more transitions, since nothing is reclaimed within one. */
export const maxBlockCost = 20_000;

/** The number of states that hidden steps may reach at one event: after a guess, and when the window is searched again. */
export const maxGuessedStates = 2000;
const maxRevisedStates = 100_000;

/** A way to continue a run. */
interface Continuation {
  readonly from: Mark;
  readonly events: readonly TraceEvent[];
  readonly to: Mark;
}

/** Moves events from a queue to a run's history: in their recorded order if they match in it, or else in one nearby. */
export class RunSearch {
  readonly matcher: BlockMatcher;
  readonly history: History;
  readonly #header: TraceHeader;
  #blockLength = Math.min(16, blockEvents);

  /** For each process that the specification has just made wait, the number of its events in the queue. */
  #backlogs: ReadonlyMap<string, number> = new Map();
  /** Whether to search for an order before a process is made to wait. */
  #backtracks: boolean;
  /** Where that search has last failed, and the length of the queue from which it is tried again. */
  #failedSearch = { position: -1, retryLength: 0 };

  /** @param isMerged whether the order of the queue is only that in which several files were read */
  constructor(header: TraceHeader, matcher: BlockMatcher, history: History, isMerged: boolean) {
    this.#backtracks = !isMerged;
    this.#header = header;
    this.matcher = matcher;
    this.history = history;
  }

  /** Whether reading more events of a process would only lengthen the queue. */
  isAhead(process: string): boolean {
    return (this.#backlogs.get(process) ?? 0) > blockEvents / 4;
  }

  /** Set once every behaviour has violated an invariant or an enforced property. */
  get violatedAt(): Place | undefined {
    return violationIn(this.history.head.checkpoint);
  }

  /**
   * Matches and removes the first few events of a totally ordered queue.
   *
   * @param isPrecise whether a failure must be that of the first event, and a violation that of the last removed one
   * @throws InputError
   */
  takeInOrder(queue: TraceEvent[], isPrecise: boolean): BlockFailure | undefined {
    const { head } = this.history;
    const events = queue.slice(0, this.#blockLength);
    const mayRetry = isPrecise && events.length > 1 && head.checkpoint.isExhaustive;
    // An error in a later event must not hide the failure of this one.
    const lookahead =
      isPrecise && head.checkpoint.isExhaustive
        ? []
        : queue.slice(events.length, events.length + lookaheadEvents);
    const attempt = (): Continuation | BlockFailure => this.#try(head, events, { lookahead });
    const found = mayRetry || !head.checkpoint.isExhaustive ? orUndecided(attempt) : attempt();
    if (mayRetry && (typeof found === 'string' || (violationIn(found.to.checkpoint) && !this.violatedAt))) {
      this.#blockLength = 1;
      return undefined;
    }
    if (typeof found !== 'string') this.history.append(head, events, found.to);
    else if (head.checkpoint.isExhaustive) return found;
    else {
      const recent = this.history.recent();
      if (!this.#rewrite(recent, [...recent.events, ...events])) return 'undecided';
    }
    queue.splice(0, events.length);
    const factor = typeof found !== 'string' && this.matcher.cost > maxBlockCost ? 0.5 : 2;
    this.#blockLength = Math.min(blockEvents, Math.ceil(this.#blockLength * factor));
    return undefined;
  }

  /**
   * Matches and removes some events of a partially ordered queue. The others serve as a lookahead.
   *
   * @param isComplete whether no more events will come
   * @returns whether it removed any
   */
  takeInAnyOrder(queue: TraceEvent[], isComplete: boolean): boolean {
    if (this.#backlogs.size === 0 && this.#takeAsRecorded(queue)) return true;
    const maySearch = (): boolean => queue.length > this.#failedSearch.retryLength;
    if (this.#backtracks && maySearch() && this.#takeBySearch(queue)) return true;
    if (this.#takeGreedily(queue)) return true;
    // The missing event may still be unread.
    const isOverdue = maySearch() && queue.length > 2 * windowEvents;
    return (isComplete || isOverdue) && this.#takeBySearch(queue);
  }

  #takeAsRecorded(queue: TraceEvent[]): boolean {
    const { head } = this.history;
    const found = orUndecided(() => this.#try(head, queue.slice(0, blockOf(queue))));
    if (typeof found === 'string') return false;
    this.history.append(head, queue.splice(0, found.events.length), found.to);
    return true;
  }

  #takeGreedily(queue: TraceEvent[]): boolean {
    const { head } = this.history;
    const found = orUndecided(() => {
      const { events, backlogs, checkpoint } = this.matcher.choose(head.checkpoint, queue, blockOf(queue));
      this.#backlogs = backlogs;
      return events.length === 0 ? 'undecided' : this.#try(head, events, {}, checkpoint);
    });
    if (typeof found === 'string') return false;
    this.history.append(head, found.events, found.to);
    remove(queue, found.events);
    return true;
  }

  #takeBySearch(queue: TraceEvent[]): boolean {
    const { head } = this.history;
    const { position, findings } = head.checkpoint;
    const heedsChecks = findings.failedNames.size > 0;
    if (position === this.#failedSearch.position) return false;
    const count = blockOf(queue);
    for (const from of [{ ...head, events: [] }, this.history.recent()]) {
      const order = this.#reorder(from, queue.slice(0, count + blockEvents), count);
      if (order === undefined || !this.#rewrite(from, order)) continue;
      queue.unshift(...from.events);
      remove(queue, order);
      this.#backtracks = true;
      this.#failedSearch.retryLength = 0;
      this.#backlogs = new Map();
      return true;
    }
    // The order that was found may have been the first to violate a check.
    if (!heedsChecks && findings.failedNames.size > 0) return this.#takeBySearch(queue);
    this.#failedSearch = { position, retryLength: 2 * queue.length };
    return false;
  }

  /** Whether partially ordered events are known to match after the history, which stays as it is. */
  admits(events: readonly TraceEvent[]): boolean {
    const { head } = this.history;
    const matches = (order: readonly TraceEvent[] | undefined): boolean =>
      order !== undefined && typeof orUndecided(() => this.#try(head, order)) !== 'string';
    return matches(events) || matches(this.#reorder({ ...head, events: [] }, events, events.length));
  }

  /** Replaces the history after a mark, if the events match from there. A checkpoint among them lets the window move on. */
  #rewrite(from: Mark, events: readonly TraceEvent[]): boolean {
    const [older, newer] = [events.slice(0, -windowEvents), events.slice(-windowEvents)];
    const blocks: Continuation[] = [];
    for (const block of older.length > 0 ? [older, newer] : [newer]) {
      const guess = { lookahead: block === older ? newer : [], maxStates: maxRevisedStates };
      const found = orUndecided(() => this.#try(blocks[0]?.to ?? from, block, guess));
      if (typeof found === 'string') return false;
      blocks.push(found);
    }
    for (const block of blocks) this.history.append(block.from, block.events, block.to);
    return true;
  }

  #reorder(from: Stretch, next: readonly TraceEvent[], count: number): readonly TraceEvent[] | undefined {
    const length = from.events.length + count;
    // An order that also leads through half the lookahead is unlikely to be a dead end. The rest may need unread events.
    const goal = length + Math.floor((next.length - count) / 2);
    const order = orUndecided(() => this.matcher.reorder(from.checkpoint, [...from.events, ...next], goal));
    return order === 'undecided' ? undefined : order?.slice(0, length);
  }

  #try(
    from: Mark,
    events: readonly TraceEvent[],
    guess?: Partial<Guess>,
    known?: Checkpoint | BlockFailure,
  ): Continuation | BlockFailure {
    const maxStates = from.checkpoint.isExhaustive ? Infinity : maxGuessedStates;
    const past = extendPast(from.past, events, this.#header);
    if (past === undefined) return 'undecided';
    const checkpoint =
      known ?? this.matcher.advance(from.checkpoint, events, { lookahead: [], maxStates, ...guess });
    return typeof checkpoint === 'string' ? checkpoint : { from, events, to: { checkpoint, past } };
  }
}

/** The number of partially ordered events to match next. */
function blockOf({ length }: readonly TraceEvent[]): number {
  return length > 2 * blockEvents ? blockEvents : length;
}

function remove(queue: TraceEvent[], events: readonly TraceEvent[]): void {
  const removed = new Set(events);
  let length = 0;
  for (const event of queue) if (!removed.has(event)) queue[length++] = event;
  queue.length = length;
}

function violationIn({ restricted }: Checkpoint): Place | undefined {
  const unviolated = restricted.get(violationOf().key) ?? [];
  return 'event' in unviolated ? (unviolated.event?.place ?? {}) : undefined;
}

/** An error in a guess need not be one of the run. If it is, the exhaustive search meets it again. */
function orUndecided<T>(guess: () => T): T | 'undecided' {
  try {
    return guess();
  } catch (error) {
    if (error instanceof InputError) return 'undecided';
    throw error;
  }
}
