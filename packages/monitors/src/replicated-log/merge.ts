import type { LogEvent, Problem } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import { createSequenceChecker } from '@synod/trace-validation/internal';
import type { RecordedEvent } from './read.js';

/** The events of one process that have been read so far. */
interface ProcessQueue {
  readonly process: string;
  /** Events in order. Those from `cursor` on are pending; some earlier ones are kept for the report. */
  events: RecordedEvent[];
  cursor: number;
  /** Events that were read before their predecessors, by `seq`. */
  readonly outOfOrder: Map<number, RecordedEvent>;
  /** The `seq` that follows the last of `events`. */
  nextSeq: number;
  /** The process's own clock entry in the last applied event. */
  ownClock: number;
}

/** A candidate for the next event, and the reason why it is disabled. */
export interface DisabledEvent {
  readonly event: RecordedEvent;
  readonly problem: Problem;
}

/** The events of a process around the point of divergence. */
export interface ProcessExcerpt {
  readonly process: string;
  /** The number of applied events. */
  readonly appliedCount: number;
  /** The number of events that precede those in `context`. */
  readonly earlier: number;
  readonly context: readonly RecordedEvent[];
  /** The number of events read that follow those in `context`. */
  readonly later: number;
}

/** The number of events reported on each side of the divergence. */
const contextEvents = 20;

/**
 * Merges the events of several processes into an order that their vector clocks allow, and checks each event.
 *
 * Checking one order suffices, because the guards of ReplicatedLog.tla are of two kinds. The first kind reads only the state of
 * the acceptor `a` that takes the step: `b > maxBal[a]`, `s > base[a]`, `s = Len(done[a]) + 1`. The process of `a` records every
 * step that changes this state, and these events are totally ordered; runs that break this rule are rejected. The second kind
 * tests membership in `msgs`, which only grows, so such a guard stays true once it holds. `Allows(b, Q, s, v)` (the promises of
 * quorum `Q` permit proposing `v`) is of this kind, because an acceptor promises each ballot only once. The one negative guard is
 * `~ Named(b, s)` (ballot `b` has no proposal for slot `s` yet). A ballot has a single leader, and if two processes propose for the
 * same slot and ballot, every order rejects one of them.
 *
 * An enabled event therefore stays enabled, and applying it disables no other. A disabled event waits while others are applied. If
 * events remain at the end, no order can apply them all.
 */
export class EventMerger {
  readonly #apply: (event: LogEvent) => Problem | undefined;
  readonly #isOpen: (process: string) => boolean;
  readonly #sequenceChecker = createSequenceChecker('clock');
  readonly #queues = new Map<string, ProcessQueue>();
  /** For each acceptor, the process that recorded its last step, and that process's clock entry at the time. */
  readonly #recorders = new Map<string, { process: string; ownClock: number }>();
  /** The numbers of applied and pending events. */
  appliedCount = 0;
  pendingCount = 0;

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
  add(event: RecordedEvent): void {
    const { process, seq, clock } = event;
    this.#sequenceChecker.add({
      process,
      seq,
      clock: new Map([[process, clock[process] ?? 0]]),
      place: event,
    });
    const newQueue = (): ProcessQueue => ({
      process,
      events: [],
      cursor: 0,
      outOfOrder: new Map(),
      nextSeq: 0,
      ownClock: 0,
    });
    const queue = this.#queues.getOrInsertComputed(process, newQueue);
    this.pendingCount += 1;
    if (seq > queue.nextSeq) {
      queue.outOfOrder.set(seq, event);
      return;
    }
    for (
      let next: RecordedEvent | undefined = event;
      next !== undefined;
      next = queue.outOfOrder.get(queue.nextSeq)
    ) {
      queue.outOfOrder.delete(queue.nextSeq);
      queue.events.push(next);
      queue.nextSeq += 1;
    }
  }

  /**
   * Applies all enabled events in order of the sum of their vector clock entries, which keeps the validator's sliding
   * window of slots small.
   *
   * @param maxClockSum events with a higher clock sum wait, because their predecessors may not have been read yet
   * @throws InputError if an event's clock refers to events that are missing from all files
   */
  applyEnabled(maxClockSum: number): void {
    while (this.#applyEarliest(maxClockSum) || this.#applyAny(maxClockSum)) this.appliedCount += 1;
  }

  /** Fast path: the event with the lowest clock sum is usually enabled. */
  #applyEarliest(maxClockSum: number): boolean {
    let [earliest, minClockSum]: [ProcessQueue | undefined, number] = [undefined, maxClockSum];
    for (const queue of this.#queues.values()) {
      const head = queue.events[queue.cursor];
      if (head === undefined || head.clockSum > minClockSum) continue;
      earliest = queue;
      minClockSum = head.clockSum;
    }
    return earliest !== undefined && this.#applyHead(earliest);
  }

  #applyAny(maxClockSum: number): boolean {
    const queues = [...this.#queues.values()].flatMap((queue) => {
      const head = queue.events[queue.cursor];
      return head === undefined || head.clockSum > maxClockSum ? [] : [{ queue, head }];
    });
    return queues
      .toSorted((one, other) => one.head.clockSum - other.head.clockSum)
      .some(({ queue }) => this.#applyHead(queue));
  }

  #applyHead(queue: ProcessQueue): boolean {
    const event = queue.events[queue.cursor] as RecordedEvent;
    if (this.#awaitedProcess(event) !== undefined) return false;
    const recorder = this.#recorderOf(event);
    if (this.#apply(event.event) !== undefined) return false;
    queue.cursor += 1;
    queue.ownClock = event.clock[queue.process] ?? 0;
    if (recorder !== undefined) {
      recorder.process = queue.process;
      recorder.ownClock = queue.ownClock;
    }
    this.pendingCount -= 1;
    if (queue.cursor > 4096) {
      queue.events = queue.events.slice(queue.cursor - contextEvents);
      queue.cursor = contextEvents;
    }
    return true;
  }

  /** Returns the entry of `#recorders` for the event's acceptor. Rejects concurrent steps of the same acceptor. */
  #recorderOf({
    event: { params },
    process,
    clock,
    file,
    line,
  }: RecordedEvent): { process: string; ownClock: number } | undefined {
    if (!('a' in params)) return undefined;
    const recorder = this.#recorders.getOrInsertComputed(params.a, () => ({ process, ownClock: 0 }));
    if (recorder.process === process || (clock[recorder.process] ?? 0) >= recorder.ownClock) return recorder;
    const message = `params.a: ${recorder.process} also records steps of ${params.a}, and the clocks do not order them: each member's steps must be recorded by its own process.`;
    throw new InputError('window', message, { file, line });
  }

  /** The process that an event must wait for, because the event causally depends on an unapplied event of that process. */
  #awaitedProcess({ process, clock, file, line }: RecordedEvent): string | undefined {
    for (const other in clock) {
      const required = clock[other] as number;
      const queue = this.#queues.get(other);
      if (other === process || required <= (queue?.ownClock ?? 0)) continue;
      const head = queue?.events[queue.cursor];
      if (head !== undefined && (head.clock[other] ?? 0) > required) continue;
      if (head !== undefined || this.#isOpen(other)) return other;
      if ((queue?.outOfOrder.size ?? 0) > 0) this.finish();
      const detail =
        queue === undefined ? 'that process has no events' : `its last recorded event is ${queue.ownClock}`;
      const message = `clock: this event depends on event ${required} of ${other}, but ${detail}: a file is truncated or missing (pass all files of the run to --together).`;
      throw new InputError('missing-events', message, { file, line });
    }
    return undefined;
  }

  /**
   * The disabled candidates for the next event, sorted by process name.
   *
   * @throws InputError if a `seq` is missing or events depend on each other
   */
  disabledEvents(): readonly DisabledEvent[] {
    const heads = this.#sortedQueues().flatMap((queue) => queue.events[queue.cursor] ?? []);
    const next = heads.flatMap((event): readonly DisabledEvent[] => {
      const problem = this.#awaitedProcess(event) === undefined ? this.#apply(event.event) : undefined;
      return problem === undefined ? [] : [{ event, problem }];
    });
    const [first] = heads;
    if (next.length > 0 || first === undefined) return next;
    const message = `this event and an event of ${this.#awaitedProcess(first)} form a causal cycle: correct their clock and seq fields.`;
    throw new InputError('trace-order', message, first);
  }

  /**
   * Signals that all events have been added.
   *
   * @throws InputError if a `seq` is missing
   */
  finish(): void {
    this.#sequenceChecker.finish();
  }

  /** The processes whose unread events could still change the result. */
  awaitedProcesses(): readonly string[] {
    return this.#sortedQueues().flatMap(({ process, events, cursor }) =>
      events[cursor] === undefined && this.#isOpen(process) ? [process] : [],
    );
  }

  /** The events of each process around the current position, sorted by process name. */
  lanes(): readonly ProcessExcerpt[] {
    return this.#sortedQueues().map(({ process, events, cursor, nextSeq, outOfOrder }) => {
      const [from, to] = [
        Math.max(0, cursor - contextEvents),
        Math.min(events.length, cursor + contextEvents),
      ];
      const appliedCount = nextSeq - (events.length - cursor);
      return {
        process,
        appliedCount,
        earlier: appliedCount - (cursor - from),
        context: events.slice(from, to),
        later: events.length - to + outOfOrder.size,
      };
    });
  }

  #sortedQueues(): readonly ProcessQueue[] {
    return [...this.#queues.values()].toSorted((one, other) => (one.process < other.process ? -1 : 1));
  }
}
