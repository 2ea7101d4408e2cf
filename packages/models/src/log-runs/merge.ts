import { logPositions, madeOnce } from '@synod/conformance/internal';
import type { LogEvent, Problem } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import type { LoggedEvent } from './read.js';

/** The events of one process that have been read so far. */
interface Lane {
  readonly process: string;
  /** Events in order. Those from `at` on are pending; some earlier ones are kept for the report. */
  events: LoggedEvent[];
  at: number;
  /** Events that were read before their predecessors, by `seq`. */
  readonly early: Map<number, LoggedEvent>;
  /** The `seq` that follows the last of `events`. */
  next: number;
  /** The process's own clock entry in the last event taken. */
  own: number;
}

/** A candidate for the next event, and the reason why it is disabled. */
export interface DisabledEvent {
  readonly event: LoggedEvent;
  readonly problem: Problem;
}

/** The events of a process around the point of divergence. */
export interface LaneExcerpt {
  readonly process: string;
  /** The number of events taken, and how many of them are omitted from `near`. */
  readonly taken: number;
  readonly earlier: number;
  readonly near: readonly LoggedEvent[];
  /** The number of events read after `near`. */
  readonly later: number;
}

/** The number of events reported on each side of the divergence. */
const contextEvents = 20;

/**
 * Merges the events of several processes into an order that their vector clocks allow, and checks each event.
 *
 * Checking one order suffices, because the guards of ReplicatedLog.tla are of two kinds. The first kind reads only the state of
 * the acceptor `a` that takes the step: `b > maxBal[a]`, `s > base[a]`, `s = Len(done[a]) + 1`. The process of `a` logs every
 * step that changes this state, and these events are totally ordered; runs that break this rule are rejected. The second kind
 * tests membership in `msgs`, which only grows, so such a guard stays true once it holds. `Allows(b, Q, s, v)` is of this kind,
 * because an acceptor answers each ballot only once. The one negative guard is `~ Named(b, s)`. A ballot has a single leader, and
 * if two processes propose for the same slot in it, every order rejects one of them.
 *
 * An enabled event therefore stays enabled, and taking it disables no other. A disabled event waits while others are taken. If
 * events remain at the end, no order can take them all.
 */
export class Merge {
  readonly #apply: (event: LogEvent) => Problem | undefined;
  readonly #isOpen: (process: string) => boolean;
  readonly #positions = logPositions('clock');
  readonly #lanes = new Map<string, Lane>();
  /** For each acceptor, the process that logged its last step, and that process's clock entry at the time. */
  readonly #loggers = new Map<string, { process: string; own: number }>();
  /** The numbers of taken and pending events. */
  taken = 0;
  waiting = 0;

  /**
   * @param apply applies an event, or returns why it is disabled and changes nothing
   * @param isOpen whether a process may have more events
   */
  constructor(apply: (event: LogEvent) => Problem | undefined, isOpen: (process: string) => boolean) {
    this.#apply = apply;
    this.#isOpen = isOpen;
  }

  /**
   * Adds an event that was read.
   *
   * @throws InputError if a `seq` is duplicated or a clock does not increase
   */
  add(event: LoggedEvent): void {
    const { process, seq, clock } = event;
    this.#positions.add({ process, seq, clock: new Map([[process, clock[process] ?? 0]]), place: event });
    const fresh = (): Lane => ({ process, events: [], at: 0, early: new Map(), next: 0, own: 0 });
    const lane = madeOnce(this.#lanes, process, fresh);
    this.waiting += 1;
    if (seq > lane.next) {
      lane.early.set(seq, event);
      return;
    }
    for (let next: LoggedEvent | undefined = event; next !== undefined; next = lane.early.get(lane.next)) {
      lane.early.delete(lane.next);
      lane.events.push(next);
      lane.next += 1;
    }
  }

  /**
   * Takes all enabled events in order of weight, which keeps the slot window small.
   *
   * @param weight heavier events wait, because their predecessors may not have been read yet
   * @throws InputError if an event's clock refers to events that are in no file
   */
  take(weight: number): void {
    while (this.#takeLightest(weight) || this.#takeAny(weight)) this.taken += 1;
  }

  /** Fast path: the lightest event is usually enabled. */
  #takeLightest(weight: number): boolean {
    let [lightest, least]: [Lane | undefined, number] = [undefined, weight];
    for (const lane of this.#lanes.values()) {
      const head = lane.events[lane.at];
      if (head === undefined || head.weight > least) continue;
      lightest = lane;
      least = head.weight;
    }
    return lightest !== undefined && this.#takeFrom(lightest);
  }

  #takeAny(weight: number): boolean {
    const lanes = [...this.#lanes.values()].flatMap((lane) => {
      const head = lane.events[lane.at];
      return head === undefined || head.weight > weight ? [] : [{ lane, head }];
    });
    return lanes
      .toSorted((one, other) => one.head.weight - other.head.weight)
      .some(({ lane }) => this.#takeFrom(lane));
  }

  #takeFrom(lane: Lane): boolean {
    const event = lane.events[lane.at] as LoggedEvent;
    if (this.#awaited(event) !== undefined) return false;
    const logger = this.#loggerOf(event);
    if (this.#apply(event.event) !== undefined) return false;
    lane.at += 1;
    lane.own = event.clock[lane.process] ?? 0;
    if (logger !== undefined) {
      logger.process = lane.process;
      logger.own = lane.own;
    }
    this.waiting -= 1;
    if (lane.at > 4096) {
      lane.events = lane.events.slice(lane.at - contextEvents);
      lane.at = contextEvents;
    }
    return true;
  }

  /** Rejects concurrent steps of the same acceptor. */
  #loggerOf({
    event: { params },
    process,
    clock,
    file,
    line,
  }: LoggedEvent): { process: string; own: number } | undefined {
    if (!('a' in params)) return undefined;
    const logger = madeOnce(this.#loggers, params.a, () => ({ process, own: 0 }));
    if (logger.process === process || (clock[logger.process] ?? 0) >= logger.own) return logger;
    const message = `params.a: ${logger.process} also records steps of ${params.a}, and the clocks do not order them: each member's steps must be recorded by its own process.`;
    throw new InputError('window', message, { file, line });
  }

  /** The process that an event waits for, because its clock covers a pending event of that process. */
  #awaited({ process, clock, file, line }: LoggedEvent): string | undefined {
    for (const other in clock) {
      const known = clock[other] as number;
      const lane = this.#lanes.get(other);
      if (other === process || known <= (lane?.own ?? 0)) continue;
      const head = lane?.events[lane.at];
      if (head !== undefined && (head.clock[other] ?? 0) > known) continue;
      if (head !== undefined || this.#isOpen(other)) return other;
      if ((lane?.early.size ?? 0) > 0) this.finish();
      const detail =
        lane === undefined ? 'that process has no events' : `its last recorded event is ${lane.own}`;
      const message = `clock: this event depends on event ${known} of ${other}, but ${detail}: a file is truncated or missing (pass all files of the run to --together).`;
      throw new InputError('missing-events', message, { file, line });
    }
    return undefined;
  }

  /**
   * The disabled candidates for the next event, sorted by process name.
   *
   * @throws InputError if a `seq` is missing or events depend on each other
   */
  refused(): readonly DisabledEvent[] {
    const heads = this.#sorted().flatMap((lane) => lane.events[lane.at] ?? []);
    const next = heads.flatMap((event): readonly DisabledEvent[] => {
      const problem = this.#awaited(event) === undefined ? this.#apply(event.event) : undefined;
      return problem === undefined ? [] : [{ event, problem }];
    });
    const [first] = heads;
    if (next.length > 0 || first === undefined) return next;
    const message = `this event and an event of ${this.#awaited(first)} form a causal cycle: correct their clock and seq fields.`;
    throw new InputError('trace-order', message, first);
  }

  /**
   * Signals that all events have been added.
   *
   * @throws InputError if a `seq` is missing
   */
  finish(): void {
    this.#positions.finish();
  }

  /** The processes whose unread events could still change the result. */
  awaited(): readonly string[] {
    return this.#sorted().flatMap(({ process, events, at }) =>
      events[at] === undefined && this.#isOpen(process) ? [process] : [],
    );
  }

  /** The events of each process around the current position, sorted by process name. */
  lanes(): readonly LaneExcerpt[] {
    return this.#sorted().map(({ process, events, at, next, early }) => {
      const [from, to] = [Math.max(0, at - contextEvents), Math.min(events.length, at + contextEvents)];
      const taken = next - (events.length - at);
      return {
        process,
        taken,
        earlier: taken - (at - from),
        near: events.slice(from, to),
        later: events.length - to + early.size,
      };
    });
  }

  #sorted(): readonly Lane[] {
    return [...this.#lanes.values()].toSorted((one, other) => (one.process < other.process ? -1 : 1));
  }
}
