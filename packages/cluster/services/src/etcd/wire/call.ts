import { runInSlices, type Steps, schedule } from '../time-slices.js';
import { asEtcdError, EtcdError, etcdError } from './etcd-errors.js';
import { type Chunks, weightOf } from './message-pages.js';
import type { ResponseShare } from './response-budget.js';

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

/** A streamed response keeps about one page in memory, so that many of them leave their connection room for small reads. */
const maxStreamedWaiting = 65_536;

/** Longer delays overflow a timer, which then fires immediately. */
const maxTimerMs = 2 ** 31 - 1;

export interface CallOptions {
  /** The client's `grpc-timeout`. */
  readonly timeoutMs?: number;
  /** The response budget of the connection. */
  readonly responses?: ResponseShare;
}

/** One call of a client. Its answers go out in their order, also where one is so long that it is written in steps. */
export class Call<Response extends object = object> {
  /** Whether the client wants an error where there is no leader, instead of waiting for one. */
  readonly needsLeader: boolean;
  /** Nothing more can be sent: it has ended, or its client is gone. */
  isOver = false;
  /** While `stream` waits for the client to read: the time at which it began to wait. */
  stalledSince: number | undefined;
  /** Called when requests are no longer paused. */
  onResume: (() => void) | undefined;
  /**
   * Whether a backlog may exceed the limit of the connection, as a watch needs: it cannot split a revision. The excess is encoded
   * at the client's pace and does not count as unread, so it neither blocks other connections nor gets this one closed.
   */
  allowsExcess = false;
  /** Shared by all calls of the connection. */
  readonly responses: ResponseShare | undefined;
  readonly #line: Line;
  readonly #deadline: number;
  #maxWaiting = mostWaiting;
  #isPaused = false;
  #cancelRoomWait: (() => void) | undefined;
  /** The backlog: the bytes of messages that are not encoded yet, and of those not sent yet. */
  #queuedBytes = 0;
  #heldBytes = 0;
  #chargedBytes = 0;
  #excessBytes = 0;
  #isWritePaused = false;
  readonly #unwritten: Chunks[] = [];
  #ending: { readonly error: EtcdError | undefined } | undefined;
  readonly #whenOver = new Set<() => void>();
  readonly #whenFree: (() => void)[] = [];

  constructor(line: Line, needsLeader: boolean, options: CallOptions = {}) {
    const { timeoutMs = Number.POSITIVE_INFINITY } = options;
    this.#line = line;
    this.needsLeader = needsLeader;
    this.responses = options.responses;
    this.#deadline = performance.now() + timeoutMs;
    if (timeoutMs > maxTimerMs) return;
    const timer = setTimeout(() => this.abort(deadlineExceeded()), Math.ceil(timeoutMs));
    this.whenOver(() => clearTimeout(timer));
  }

  /** Whether so much waits for the client that nothing more should be sent before `whenFree`. */
  get isCongested(): boolean {
    return (
      this.#unwritten.length > 0 || this.#line.waiting > this.#maxWaiting || this.responses?.isFull === true
    );
  }

  /** Unlike `isCongested`, this does not wait for other calls to drain, because leases must still be renewed. */
  get acceptsRequests(): boolean {
    const maxWaiting = this.responses?.isFull === true ? 0 : mostWaiting;
    return !this.#isPaused && this.#unwritten.length === 0 && this.#line.waiting <= maxWaiting;
  }

  /** Whether the client still waits for the result. A deadline counts even if its timer has not fired yet. */
  get isActive(): boolean {
    return !this.isOver && performance.now() < this.#deadline;
  }

  /** @throws EtcdError if the call was cancelled or its deadline has passed */
  checkActive(): void {
    if (!this.isActive) throw deadlineExceeded();
  }

  /** Leaves further requests in the call's buffer until `resume`. */
  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.onResume?.();
  }

  /** Whether `roomToRespond` would wait. */
  get lacksRoom(): boolean {
    return this.responses?.hasRoom === false;
  }

  /**
   * Waits until the connection has room for a large response. Call it just before the response is built.
   *
   * @throws EtcdError if the call is over by then
   */
  async roomToRespond(): Promise<void> {
    const responses = this.responses;
    this.checkActive();
    if (responses === undefined) return;
    if (responses.hasRoom) return void this.whenOver(responses.reserve());
    await new Promise<void>((resolve) => {
      this.whenOver(resolve);
      this.whenOver(responses.whenRoom(() => resolve(void this.whenOver(responses.reserve()))));
    });
    this.checkActive();
  }

  /** The same for a write that returns values. Call it before the write is proposed. */
  async roomToWrite(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.whenOver(resolve);
      if (this.responses === undefined) resolve();
      else this.whenOver(this.responses.whenWriteSlot(resolve));
    });
    if (this.responses?.isFull === true) await this.roomToRespond();
  }

  /** Limits a wait that ends with the call, such as `roomToWrite`. @throws EtcdError if the call is over by then */
  async within(timeoutMs: number, wait: Promise<void>): Promise<void> {
    const timer = setTimeout(() => this.abort(etcdError('timed-out')), timeoutMs);
    try {
      await wait;
    } finally {
      clearTimeout(timer);
    }
    this.checkActive();
  }

  /** Whether a backlog of this size must wait for `whenRoomForExcess`. */
  lacksRoomFor(bytes: number): boolean {
    return this.responses?.hasRoomForExcess === false && bytes > this.responses.maxUnread;
  }

  /** Runs `work` when other calls have sent their excess, unless this call is over first. */
  whenRoomForExcess(work: () => void): void {
    const cancel = this.responses?.whenRoomForExcess(() => {
      forget();
      work();
    });
    const forget = this.whenOver(() => cancel?.());
  }

  send(message: Response): void {
    if (this.isOver) return;
    if (this.#unwritten.push(this.#line.encode(message)) === 1) this.#write();
    if (this.#unwritten.length === 0) return;
    // A lazy list is weighed as infinite, but takes no memory.
    const weight = weightOf(message, Number.POSITIVE_INFINITY);
    if (Number.isFinite(weight)) this.#setQueued(this.#queuedBytes + weight);
  }

  /** Sets the bytes that the handler has collected for later messages. They count as unread. */
  hold(bytes: number): void {
    this.#heldBytes = this.isOver ? 0 : bytes;
    this.#charge();
  }

  #setQueued(bytes: number): void {
    this.#queuedBytes = bytes;
    this.#charge();
  }

  #charge(): void {
    const { responses } = this;
    if (responses === undefined) return;
    const backlog = this.#queuedBytes + this.#heldBytes;
    const charged = this.allowsExcess ? Math.min(backlog, responses.maxUnread) : backlog;
    // A message stays in memory until all of it is encoded, so the excess does not shrink gradually.
    const excess = backlog === charged ? 0 : Math.max(this.#excessBytes, backlog - charged);
    responses.addUnread(charged - this.#chargedBytes);
    responses.addExcess(excess - this.#excessBytes);
    this.#chargedBytes = charged;
    this.#excessBytes = excess;
  }

  /** Sends the only response of a call, encoding it no faster than the client reads. Resolves early if the call ends. */
  async stream(message: Response): Promise<void> {
    const chunks = this.#line.encode(message);
    this.#maxWaiting = maxStreamedWaiting;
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

  /** Ends the call immediately, and drops the messages that are not written yet. */
  abort(error: EtcdError): void {
    if (this.isOver) return;
    this.#line.finish(error);
    this.closed();
  }

  /** @returns a function after which the work is not done */
  whenOver(work: () => void): () => void {
    if (this.isOver) work();
    else this.#whenOver.add(work);
    return () => void this.#whenOver.delete(work);
  }

  /** Does something once, when the call is not congested any more, or is over. */
  whenFree(work: () => void): void {
    if (!this.isCongested || this.isOver) return queueMicrotask(work);
    this.#whenFree.push(work);
    this.#awaitRoom();
  }

  /** The line says so when the client has taken everything. */
  drained(): void {
    if (this.#isWritePaused) schedule(() => this.#write());
    this.#isWritePaused = false;
    if (this.#whenFree.length === 0) return;
    if (this.isCongested && !this.isOver) return this.#awaitRoom();
    for (const work of this.#whenFree.splice(0)) work();
  }

  /** The line says so when the client is gone. */
  closed(): void {
    this.#unwritten.length = 0;
    this.#setQueued(0);
    this.#cancelRoomWait?.();
    this.#over();
  }

  /** Continues when other calls have drained, if they are what holds this one up. */
  #awaitRoom(): void {
    if (this.responses?.isFull !== true) return;
    this.#cancelRoomWait ??= this.responses.whenRoom(() => {
      this.#cancelRoomWait = undefined;
      this.drained();
    });
  }

  #over(): void {
    this.isOver = true;
    this.hold(0);
    for (const work of this.#whenOver) work();
    this.#whenOver.clear();
    this.drained();
  }

  #write(): void {
    for (let first = this.#unwritten[0]; first !== undefined; first = this.#unwritten[0]) {
      this.#isWritePaused = this.#excessBytes > 0 && this.#line.waiting > mostWaiting;
      if (this.#isWritePaused) return;
      let step: ReturnType<typeof first.next>;
      try {
        step = first.next();
      } catch (error) {
        // Such as an answer that no memory holds.
        this.#line.finish(asEtcdError(error));
        return this.closed();
      }
      if (step.done === true) this.#unwritten.shift();
      const left = this.#unwritten.length === 0 ? 0 : this.#queuedBytes - (step.value?.length ?? 0);
      this.#setQueued(Math.max(0, left));
      if (step.value !== undefined) this.#line.write(step.value);
      if (step.done !== true) return schedule(() => this.#write());
      if (this.#ending !== undefined && this.#unwritten.length === 0) this.#line.finish(this.#ending.error);
    }
    // Whoever has sent this may be in the middle of a command.
    if (this.#whenFree.length > 0) queueMicrotask(() => this.drained());
  }
}

function deadlineExceeded(): EtcdError {
  return new EtcdError('deadline', 'context deadline exceeded');
}

/** Takes the requests of a call. */
export interface Listener<Request> {
  take(request: Request): void;
  /** The client sends no more. */
  end?(): void;
}
