import { logPositions, madeOnce } from '@synod/conformance/internal';
import type { LogEvent, Problem } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import type { LoggedEvent } from './read-log.js';

/** The log of a process, as far as it was read. */
interface Lane {
  readonly process: string;
  /** Its events in their order: those from `at` on are still to be taken, and some before were. */
  events: LoggedEvent[];
  at: number;
  /** Events that others come before, by `seq`: their lines stand in another order. */
  readonly early: Map<number, LoggedEvent>;
  /** The `seq` that comes behind `events`. */
  next: number;
  /** The own entry in the clock of the last event that was taken. */
  own: number;
}

/** An event that could be the next one, and why it is not. */
export interface Refused {
  readonly event: LoggedEvent;
  readonly problem: Problem;
}

/** The events of a process on both sides of the place where a run stops. */
export interface LaneStop {
  readonly process: string;
  /** So many events were taken, and so many of them are left out of `near`. */
  readonly taken: number;
  readonly earlier: number;
  readonly near: readonly LoggedEvent[];
  /** So many events behind those were read. */
  readonly later: number;
}

/** So many events are told of on either side of that place. */
const shown = 20;

/**
 * Brings the events of several processes into an order that their clocks allow, and has each judged.
 *
 * One order is enough, because a guard of ReplicatedLog.tla is of one of two kinds. Some guards look only at the state of the
 * acceptor `a` that takes the step: `b > maxBal[a]`, `s > base[a]`, `s = Len(done[a]) + 1`. The process of `a` logs
 * every step that changes this state, and its events have one order: runs where that is not so are refused. The other guards ask whether something is in
 * `msgs`, which only grows: once true, they stay true. `Allows(b, Q, s, v)` is of this kind, because an acceptor
 * answers a ballot only once. One guard forbids a message, `~ Named(b, s)`: a ballot has one leader, and if two
 * processes name something in it for one slot, every order refuses one of them.
 *
 * So an event that is possible stays possible, and to take it harms no other. An event that is refused waits while others
 * are taken. If some are left in the end, no order takes all of them.
 */
export class Merge {
  readonly #judge: (event: LogEvent) => Problem | undefined;
  readonly #isOpen: (process: string) => boolean;
  readonly #positions = logPositions('clock');
  readonly #lanes = new Map<string, Lane>();
  /** For each acceptor, who logged its last step, and that event's own entry in the clock. */
  readonly #loggers = new Map<string, { process: string; own: number }>();
  /** The numbers of events that were taken, and that wait. */
  taken = 0;
  waiting = 0;

  /**
   * @param judge takes an event, or says why it isn't possible now and changes nothing
   * @param isOpen whether more events of a process may come
   */
  constructor(judge: (event: LogEvent) => Problem | undefined, isOpen: (process: string) => boolean) {
    this.#judge = judge;
    this.#isOpen = isOpen;
  }

  /**
   * Adds an event that was read.
   *
   * @throws InputError for a `seq` that is there twice, and for a clock that doesn't rise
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
   * Takes what can be taken, in the order of weights, which keeps the window of slots small.
   *
   * @param weight events with a larger one wait: others that come before them may not have been read yet
   * @throws InputError for an event that knows of others which are in no file
   */
  take(weight: number): void {
    while (this.#takeLightest(weight) || this.#takeAny(weight)) this.taken += 1;
  }

  /** Most often the lightest event is possible. */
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
    if (this.#judge(event.event) !== undefined) return false;
    lane.at += 1;
    lane.own = event.clock[lane.process] ?? 0;
    if (logger !== undefined) {
      logger.process = lane.process;
      logger.own = lane.own;
    }
    this.waiting -= 1;
    if (lane.at > 4096) {
      lane.events = lane.events.slice(lane.at - shown);
      lane.at = shown;
    }
    return true;
  }

  /** Refuses steps of one acceptor that have no order. */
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
    const message = `params.a: ${logger.process} logs steps of ${params.a} too, and the clocks don't say which came first: the steps of a member are logged by its own process.`;
    throw new InputError('window', message, { file, line });
  }

  /** The process that an event waits for, because it knows of an event of it that was not taken. */
  #awaited({ process, clock, file, line }: LoggedEvent): string | undefined {
    for (const other in clock) {
      const known = clock[other] as number;
      const lane = this.#lanes.get(other);
      if (other === process || known <= (lane?.own ?? 0)) continue;
      const head = lane?.events[lane.at];
      if (head !== undefined && (head.clock[other] ?? 0) > known) continue;
      if (head !== undefined || this.#isOpen(other)) return other;
      if ((lane?.early.size ?? 0) > 0) this.finish();
      const has = lane === undefined ? 'there is none of them' : `the last one here is ${lane.own}`;
      const message = `clock: this event knows of event ${known} of ${other}, and ${has}: a file was cut, or is missing (--together takes all files of a run).`;
      throw new InputError('missing-events', message, { file, line });
    }
    return undefined;
  }

  /**
   * The events that could be next and are refused, by the names of their processes.
   *
   * @throws InputError for a `seq` that is missing, and for events that wait for each other
   */
  refused(): readonly Refused[] {
    const heads = this.#sorted().flatMap((lane) => lane.events[lane.at] ?? []);
    const next = heads.flatMap((event): readonly Refused[] => {
      const problem = this.#awaited(event) === undefined ? this.#judge(event.event) : undefined;
      return problem === undefined ? [] : [{ event, problem }];
    });
    const [first] = heads;
    if (next.length > 0 || first === undefined) return next;
    const message = `this event and one of ${this.#awaited(first)} each come before the other, by what clock and seq say: correct them.`;
    throw new InputError('trace-order', message, first);
  }

  /**
   * Says that all events were added.
   *
   * @throws InputError for a `seq` that is missing
   */
  finish(): void {
    this.#positions.finish();
  }

  /** The processes of which an event may come that would change what is refused. */
  awaited(): readonly string[] {
    return this.#sorted().flatMap(({ process, events, at }) =>
      events[at] === undefined && this.#isOpen(process) ? [process] : [],
    );
  }

  /** The logs of all processes near the place that was reached, by their names. */
  lanes(): readonly LaneStop[] {
    return this.#sorted().map(({ process, events, at, next, early }) => {
      const [from, to] = [Math.max(0, at - shown), Math.min(events.length, at + shown)];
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
