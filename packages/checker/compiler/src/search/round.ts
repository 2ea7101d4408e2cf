import { allocateSharedLists, type SharedListsMemory } from '../memo/shared-lists.js';
import { isStressTest } from '../platform.js';

/** What the threads of a search share, besides its seen set and its values. */
export interface RoundMemory {
  readonly control: Int32Array;
  /** One region for each chunk. See {@link chunkField}. */
  readonly chunks: Int32Array;
  /** A hash table of the states that the round has found. An entry is `Plan.base` plus an offset in `chunks`. */
  readonly slots: Int32Array;
  readonly lists: SharedListsMemory;
}

/** A range of rows (state indices in the seen set), which the threads claim in chunks of equal size. */
export interface Plan {
  readonly from: number;
  readonly end: number;
  readonly chunkRows: number;
  /** The size of a chunk's region. With 0, the rows are not expanded, but entered into a hash table that has grown. */
  readonly chunkWords: number;
  /** The size of the seen set at the start of the round. */
  readonly rows: number;
  /** Smaller entries of `RoundMemory.slots` are from earlier rounds, and count as empty. */
  readonly base: number;
  readonly mask: number;
}

const planFields = ['from', 'end', 'chunkRows', 'chunkWords', 'rows', 'base', 'mask'] as const;

/**
 * The header of a chunk's region. The action counts follow, and then the new states, in the layout of `batchEntry`.
 * The steps of the graph grow down from the end of the region: a source row, and then a target. See {@link stepTo}.
 */
export const chunkField = { status: 0, generated: 1, statesEnd: 2, stepsStart: 3, actionSteps: 4 } as const;

/** The main thread expands a chunk again unless it is `done`. */
export const chunkStatus = { running: 0, done: 1, failed: 2, full: 3 } as const;

/** Converts the offset of a new state to the target of a step, and back. Other targets are rows, or -1 if excluded. */
export const stepTo = (offset: number): number => -2 - offset;

/** The counters that change often have a cache line each. */
const at = {
  claimed: 0,
  offered: 32,
  finished: 64,
  busy: 96,
  isStopped: 97,
  workers: 98,
  expanded: 128,
  firstTicket: 160,
  plan: 161,
} as const;

const wordsPerThread = isStressTest ? 2 ** 9 : 2 ** 20;

const sharedWords = (length: number): Int32Array => new Int32Array(new SharedArrayBuffer(4 * length));

export function allocateRounds(threads: number): RoundMemory {
  const shares = 2 ** Math.ceil(Math.log2(threads));
  const words = wordsPerThread * shares;
  const control = sharedWords(at.plan + planFields.length);
  return {
    control,
    chunks: sharedWords(words),
    slots: sharedWords(words / 2),
    lists: allocateSharedLists(shares),
  };
}

/**
 * Hands out the chunks of each round. Tickets number the chunks of all rounds.
 *
 * Invariant: the plan changes only while every claimed chunk is finished. So it may be read plainly, like the seen
 * set's first `Plan.rows` rows, by a thread that holds a ticket.
 */
export class Tickets {
  readonly #control: Int32Array;

  constructor({ control }: RoundMemory) {
    this.#control = control;
  }

  /** The workers that take chunks. */
  get workers(): number {
    return Atomics.load(this.#control, at.workers);
  }

  /** The rows below this one have been expanded. */
  get expanded(): number {
    return Atomics.load(this.#control, at.expanded);
  }

  set expanded(row: number) {
    Atomics.store(this.#control, at.expanded, row);
  }

  get finished(): number {
    return Atomics.load(this.#control, at.finished);
  }

  get isRoundOver(): boolean {
    return this.finished === Atomics.load(this.#control, at.offered);
  }

  offer(plan: Plan): void {
    const control = this.#control;
    control[at.firstTicket] = control[at.offered] as number;
    for (const [i, field] of planFields.entries()) control[at.plan + i] = plan[field];
    Atomics.add(control, at.offered, Math.ceil((plan.end - plan.from) / plan.chunkRows));
    Atomics.notify(control, at.offered);
  }

  /** Withdraws the chunks that no thread has claimed. */
  withdraw(): void {
    const offered = Atomics.load(this.#control, at.offered);
    Atomics.add(this.#control, at.finished, offered - Atomics.exchange(this.#control, at.claimed, offered));
  }

  /** Runs the next chunk. @returns false if there is none */
  take(run: (plan: Plan, chunk: number) => void): boolean {
    const control = this.#control;
    let ticket: number;
    do {
      ticket = Atomics.load(control, at.claimed);
      if (ticket >= Atomics.load(control, at.offered)) return false;
    } while (Atomics.compareExchange(control, at.claimed, ticket, ticket + 1) !== ticket);
    const plan = {} as Record<keyof Plan, number>;
    for (const [i, field] of planFields.entries()) plan[field] = control[at.plan + i] as number;
    try {
      run(plan, ticket - (control[at.firstTicket] as number));
    } finally {
      Atomics.add(control, at.finished, 1);
      Atomics.notify(control, at.finished);
    }
    return true;
  }

  /** Waits until another chunk is finished. @param finished what the caller has read before it decided to wait */
  waitForChunk(finished: number, timeoutMs: number): void {
    Atomics.wait(this.#control, at.finished, finished, timeoutMs);
  }

  /** @returns false if the time is up before the round is over */
  waitForRound(timeoutMs: number): boolean {
    const deadline = performance.now() + timeoutMs;
    for (let { finished } = this; !this.isRoundOver; { finished } = this) {
      if (performance.now() > deadline) return false;
      this.waitForChunk(finished, deadline - performance.now());
    }
    return true;
  }

  /** In a worker that has entered: runs chunks until the search stops, or one of them throws. */
  serve(run: (plan: Plan, chunk: number) => void): void {
    const control = this.#control;
    Atomics.add(control, at.workers, 1);
    try {
      do {
        const offered = Atomics.load(control, at.offered);
        while (this.take(run));
        this.leave();
        Atomics.wait(control, at.offered, offered);
      } while (this.enter());
    } finally {
      Atomics.sub(control, at.workers, 1);
    }
  }

  /** A worker is at work from here until {@link leave}. @returns false if the search has stopped */
  enter(): boolean {
    Atomics.add(this.#control, at.busy, 1);
    return Atomics.load(this.#control, at.isStopped) === 0;
  }

  leave(): void {
    Atomics.sub(this.#control, at.busy, 1);
  }

  /** Ends the workers' part in the search. @returns whether none of them is still at work */
  stop(): boolean {
    this.withdraw();
    Atomics.store(this.#control, at.isStopped, 1);
    return Atomics.load(this.#control, at.busy) === 0;
  }
}
