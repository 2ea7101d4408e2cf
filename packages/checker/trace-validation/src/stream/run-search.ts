import type { TraceHeader } from '@synod/state-space/internal';
import { InputError, type Place } from '@synod/tla';
import type { TraceEvent } from '../trace.js';
import type { BlockFailure, BlockMatcher, Guess } from './block-matcher.js';
import { extendPast } from './causal-order.js';
import { type Checkpoint, violationOf } from './checkpoint.js';
import type { History, Mark, Stretch } from './history.js';
import { blockEvents, lookaheadEvents, windowEvents } from './sizes.js';

/** Blocks get shorter if they generate more transitions, since nothing is reclaimed within one. */
const maxBlockCost = 20_000;

/** The number of states that hidden steps may reach at one event: after a guess, and when the window is searched again. */
const [maxGuessedStates, maxRevisedStates] = [2000, 100_000];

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

  constructor(header: TraceHeader, matcher: BlockMatcher, history: History) {
    this.#header = header;
    this.matcher = matcher;
    this.history = history;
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

  /** Matches and removes `count` events of a partially ordered queue. The others serve as a lookahead. */
  takeInAnyOrder(queue: TraceEvent[], count: number): BlockFailure | undefined {
    const { head } = this.history;
    const recorded = orUndecided(() => this.#try(head, queue.slice(0, count)));
    if (typeof recorded !== 'string') {
      this.history.append(head, queue.splice(0, count), recorded.to);
      return undefined;
    }
    for (const from of [{ ...head, events: [] }, this.history.recent()]) {
      const next = queue.slice(0, count + blockEvents);
      const order = this.#reorder(from, next, count);
      if (order === undefined || !this.#rewrite(from, order)) continue;
      const taken = new Set(order);
      queue.splice(0, next.length, ...[...from.events, ...next].filter((event) => !taken.has(event)));
      return undefined;
    }
    return 'undecided';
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

  #try(from: Mark, events: readonly TraceEvent[], guess?: Partial<Guess>): Continuation | BlockFailure {
    const maxStates = from.checkpoint.isExhaustive ? Infinity : maxGuessedStates;
    const past = extendPast(from.past, events, this.#header);
    if (past === undefined) return 'undecided';
    const checkpoint = this.matcher.advance(from.checkpoint, events, { lookahead: [], maxStates, ...guess });
    return typeof checkpoint === 'string' ? checkpoint : { from, events, to: { checkpoint, past } };
  }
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
