import { runInSlices, type Steps, schedule } from '../time-slices.js';
import { asEtcdError, type EtcdError } from './etcd-errors.js';
import type { Exchange, Receiver } from './exchange.js';
import type { Chunks } from './message-pages.js';

/** The way back to a client: gRPC, or the JSON gateway. */
export interface Line {
  encode(message: object): Chunks;
  write(bytes: Uint8Array): void;
  finish(error: EtcdError | undefined): void;
  /** The bytes that the client has not taken yet. */
  readonly waiting: number;
}

/** The bytes of answers that may wait for a client. With more, nobody makes new ones. */
const mostWaiting = 1_048_576;

/** The longest request: 1.5 MiB, and some room for what is around it, as in etcd. */
export const longestMessage: number = 2 * 1024 * 1024;

/** One call of a client. Its answers go out in their order, also where one is so long that it is written in steps. */
export class Call<Response extends object = object> {
  /** Whether the client wants an error where there is no leader, instead of waiting for one. */
  readonly needsLeader: boolean;
  /** Nothing more can be sent: it has ended, or its client is gone. */
  isOver = false;
  /** While `stream` waits for the client to read: the time at which it began to wait. */
  stalledSince: number | undefined;
  readonly #line: Line;
  readonly #unwritten: Chunks[] = [];
  #ending: { readonly error: EtcdError | undefined } | undefined;
  readonly #whenOver = new Set<() => void>();
  readonly #whenFree: (() => void)[] = [];

  constructor(line: Line, needsLeader: boolean) {
    this.#line = line;
    this.needsLeader = needsLeader;
  }

  /** Whether so much waits for the client that nothing more should be sent before `whenFree`. */
  get isCongested(): boolean {
    return this.#unwritten.length > 0 || this.#line.waiting > mostWaiting;
  }

  send(message: Response): void {
    if (!this.isOver && this.#unwritten.push(this.#line.encode(message)) === 1) this.#write();
  }

  /** Sends the only response of a call, encoding it no faster than the client reads. Resolves early if the call ends. */
  async stream(message: Response): Promise<void> {
    const chunks = this.#line.encode(message);
    while (!(await runInSlices(this.#writeUntilCongested(chunks)))) {
      this.stalledSince = performance.now();
      await new Promise<void>((resolve) => this.whenFree(resolve));
      this.stalledSince = undefined;
    }
  }

  /** @returns whether nothing is left to write */
  *#writeUntilCongested(chunks: Chunks): Steps<boolean> {
    while (!this.isOver && !this.isCongested) {
      const { value, done } = chunks.next();
      if (value !== undefined) this.#line.write(value);
      if (done === true) return true;
      yield;
    }
    return this.isOver;
  }

  /** Ends the call, after the answers that were sent. */
  end(error?: EtcdError): void {
    if (this.isOver) return;
    this.#ending = { error };
    if (this.#unwritten.length === 0) this.#line.finish(error);
    this.#over();
  }

  fail(error: unknown): void {
    this.end(asEtcdError(error));
  }

  /** @returns a function after which the work is not done */
  whenOver(work: () => void): () => void {
    if (this.isOver) work();
    else this.#whenOver.add(work);
    return () => void this.#whenOver.delete(work);
  }

  /** Does something once, when the call is not congested any more, or is over. */
  whenFree(work: () => void): void {
    if (this.isCongested && !this.isOver) this.#whenFree.push(work);
    else queueMicrotask(work);
  }

  /** The line says so when the client has taken everything. */
  drained(): void {
    if (this.isCongested && !this.isOver) return;
    for (const work of this.#whenFree.splice(0)) work();
  }

  /** The line says so when the client is gone. */
  closed(): void {
    this.#unwritten.length = 0;
    this.#over();
  }

  #over(): void {
    this.isOver = true;
    for (const work of this.#whenOver) work();
    this.#whenOver.clear();
    this.drained();
  }

  #write(): void {
    for (let first = this.#unwritten[0]; first !== undefined; first = this.#unwritten[0]) {
      let step: ReturnType<typeof first.next>;
      try {
        step = first.next();
      } catch (error) {
        // Such as an answer that no memory holds.
        this.#line.finish(asEtcdError(error));
        return this.closed();
      }
      if (step.done === true) this.#unwritten.shift();
      if (step.value !== undefined) this.#line.write(step.value);
      if (step.done !== true) return schedule(() => this.#write());
      if (this.#ending !== undefined && this.#unwritten.length === 0) this.#line.finish(this.#ending.error);
    }
    // Whoever has sent this may be in the middle of a command.
    if (this.#whenFree.length > 0) queueMicrotask(() => this.drained());
  }
}

/** Takes the requests of a call. */
export interface Listener<Request> {
  take(request: Request): void;
  /** The client sends no more. */
  end?(): void;
}

/** Passes the requests of a call on. @param requestsIn finds those that are whole with the next bytes, or at the end */
export function receiverOf(
  exchange: Exchange,
  call: Call,
  listener: Listener<object>,
  requestsIn: (data: Buffer | undefined) => readonly object[],
): Receiver {
  let isPaused = false;
  const take = (data?: Buffer): void => {
    try {
      for (const request of call.isOver ? [] : requestsIn(data)) if (!call.isOver) listener.take(request);
    } catch (error) {
      call.fail(error);
    }
  };
  return {
    data(bytes) {
      take(bytes);
      if (isPaused || !call.isCongested) return;
      // Who takes no answers gets no more of them.
      isPaused = true;
      exchange.pause(true);
      call.whenFree(() => {
        isPaused = false;
        exchange.pause(false);
      });
    },
    end() {
      take();
      listener.end?.();
    },
    drained: () => call.drained(),
    closed: () => call.closed(),
  };
}
