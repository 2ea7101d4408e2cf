import { runInSlices, schedule, type YieldingTask } from '../../util/time-slices.js';
import { asEtcdError, EtcdError, etcdError } from './errors.js';
import { type Chunks, encodingCost } from './message-pages.js';
import type { ConnectionBudget } from './response-budget.js';

/** Writes the responses of a call, over gRPC or the JSON gateway. */
export interface Responder {
  encode(message: object): Chunks;
  write(bytes: Uint8Array): void;
  finish(error: EtcdError | undefined): void;
  /** The response bytes that the client has not read yet. */
  readonly unreadBytes: number;
}

/** Above this backlog, no new responses are produced. */
const maxUnreadBytes = 1_048_576;

/**
 * A streamed response buffers only about one encoded chunk, so that small reads still fit in the connection's budget
 * when many responses are streamed.
 */
const maxStreamedUnreadBytes = 65_536;

/** Longer delays overflow a timer, which then fires immediately. */
const maxTimerMs = 2 ** 31 - 1;

export interface CallOptions {
  /** The client's `grpc-timeout`. */
  readonly timeoutMs?: number;
  /** The response budget of the connection. */
  readonly responses?: ConnectionBudget;
}

/** One RPC. Its responses are sent in order, even if one is so large that it is written incrementally. */
export class Call<Response extends object = object> {
  /** Whether the call should fail if there is no leader, instead of waiting for one (etcd's `hasleader` metadata). */
  readonly needsLeader: boolean;
  /** Nothing more can be sent: the call has ended, or its client has disconnected. */
  hasEnded = false;
  /** The call's final gRPC status. It remains CANCELLED if the client ends the call. */
  statusCode = 1;
  /** While `stream` waits for the client to read: the time at which it began to wait. */
  stalledSince: number | undefined;
  /** Called when requests are no longer paused. */
  onResume: (() => void) | undefined;
  /**
   * Whether the backlog may exceed the per-connection limit. Watches need this, because they cannot split a revision. The
   * excess is encoded at the client's pace and does not count as unread, so it neither blocks other connections nor
   * causes this connection to be closed.
   */
  allowsExcess = false;
  /** Shared by all calls of the connection. */
  readonly responses: ConnectionBudget | undefined;
  readonly #responder: Responder;
  readonly #deadline: number;
  #maxUnreadBytes = maxUnreadBytes;
  #isPaused = false;
  #cancelCapacityWait: (() => void) | undefined;
  /** The backlog consists of queued bytes (passed to `send`, but not encoded yet) and buffered bytes (see `setBufferedBytes`). */
  #queuedBytes = 0;
  #bufferedBytes = 0;
  #chargedBytes = 0;
  #excessBytes = 0;
  #isWritePaused = false;
  readonly #unwritten: Chunks[] = [];
  #ending: { readonly error: EtcdError | undefined } | undefined;
  readonly #endListeners = new Set<() => void>();
  readonly #writableListeners: (() => void)[] = [];

  constructor(responder: Responder, needsLeader: boolean, options: CallOptions = {}) {
    const { timeoutMs = Number.POSITIVE_INFINITY } = options;
    this.#responder = responder;
    this.needsLeader = needsLeader;
    this.responses = options.responses;
    this.#deadline = performance.now() + timeoutMs;
    if (timeoutMs > maxTimerMs) return;
    const timer = setTimeout(() => this.abort(deadlineExceeded()), Math.ceil(timeoutMs));
    this.onEnd(() => clearTimeout(timer));
  }

  /** Whether the backlog is so large that the sender should wait for `whenWritable` before it sends more. */
  get isCongested(): boolean {
    return (
      this.#unwritten.length > 0 ||
      this.#responder.unreadBytes > this.#maxUnreadBytes ||
      this.responses?.isFull === true
    );
  }

  /**
   * Whether the call can take another request. Unlike `isCongested`, this does not depend on other calls draining,
   * because lease keep-alives must still be served.
   */
  get acceptsRequests(): boolean {
    const limitBytes = this.responses?.isFull === true ? 0 : maxUnreadBytes;
    return !this.#isPaused && this.#unwritten.length === 0 && this.#responder.unreadBytes <= limitBytes;
  }

  /** Whether the client still waits for the result. False after the deadline, even if the timer has not fired yet. */
  get isActive(): boolean {
    return !this.hasEnded && performance.now() < this.#deadline;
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

  /** Whether `waitToRespond` would wait. */
  get lacksCapacity(): boolean {
    return this.responses?.hasCapacity === false;
  }

  /**
   * Waits until the connection has capacity for a large response. Call it just before the response is built.
   *
   * @throws EtcdError if the call has ended by then
   */
  async waitToRespond(): Promise<void> {
    const responses = this.responses;
    this.checkActive();
    if (responses === undefined) return;
    if (responses.hasCapacity) return void this.onEnd(responses.reserve());
    await new Promise<void>((resolve) => {
      this.onEnd(resolve);
      this.onEnd(responses.whenCapacity(() => resolve(void this.onEnd(responses.reserve()))));
    });
    this.checkActive();
  }

  /**
   * Like `waitToRespond`, for a write that returns values. Each connection limits the number of such writes in flight,
   * and each holds a slot until its call ends. Call it before the write is proposed.
   */
  async waitForWriteSlot(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.onEnd(resolve);
      if (this.responses === undefined) resolve();
      else this.onEnd(this.responses.whenWriteSlot(resolve));
    });
    if (this.responses?.isFull === true) await this.waitToRespond();
  }

  /**
   * Aborts the call unless `wait` resolves in time. `wait` must settle when the call ends.
   *
   * @throws EtcdError if the call has ended
   */
  async withTimeout(timeoutMs: number, wait: Promise<void>): Promise<void> {
    const timer = setTimeout(() => this.abort(etcdError('timed-out')), timeoutMs);
    try {
      await wait;
    } finally {
      clearTimeout(timer);
    }
    this.checkActive();
  }

  /** Whether a backlog of this size must wait for `whenExcessAllowed`. */
  lacksCapacityFor(bytes: number): boolean {
    return this.responses?.allowsMoreExcess === false && bytes > this.responses.maxUnreadBytes;
  }

  /** Runs `work` when other calls have drained their excess backlog (see `allowsExcess`), unless this call ends first. */
  whenExcessAllowed(work: () => void): void {
    const cancel = this.responses?.whenExcessAllowed(() => {
      removeListener();
      work();
    });
    const removeListener = this.onEnd(() => cancel?.());
  }

  send(message: Response): void {
    if (this.hasEnded) return;
    if (this.#unwritten.push(this.#responder.encode(message)) === 1) this.#write();
    if (this.#unwritten.length === 0) return;
    // `encodingCost` returns infinity for a lazy list, which takes no memory.
    const costBytes = encodingCost(message, Number.POSITIVE_INFINITY);
    if (Number.isFinite(costBytes)) this.#setQueued(this.#queuedBytes + costBytes);
  }

  /** Sets the number of bytes that the handler has buffered for later messages. They count as unread. */
  setBufferedBytes(bytes: number): void {
    this.#bufferedBytes = this.hasEnded ? 0 : bytes;
    this.#charge();
  }

  #setQueued(bytes: number): void {
    this.#queuedBytes = bytes;
    this.#charge();
  }

  #charge(): void {
    const { responses } = this;
    if (responses === undefined) return;
    const backlog = this.#queuedBytes + this.#bufferedBytes;
    const charged = this.allowsExcess ? Math.min(backlog, responses.maxUnreadBytes) : backlog;
    // A message stays in memory until all of it is encoded, so the excess does not shrink gradually.
    const excess = backlog === charged ? 0 : Math.max(this.#excessBytes, backlog - charged);
    responses.addUnread(charged - this.#chargedBytes);
    responses.addExcess(excess - this.#excessBytes);
    this.#chargedBytes = charged;
    this.#excessBytes = excess;
  }

  /** Sends the only response of a call, encoding it no faster than the client reads. Resolves early if the call ends. */
  async stream(message: Response): Promise<void> {
    const chunks = this.#responder.encode(message);
    this.#maxUnreadBytes = maxStreamedUnreadBytes;
    while (!(await runInSlices(this.#writeUntilCongested(chunks)))) {
      this.stalledSince = performance.now();
      await new Promise<void>((resolve) => this.whenWritable(resolve));
      this.stalledSince = undefined;
    }
  }

  /** @returns whether nothing is left to write */
  *#writeUntilCongested(chunks: Chunks): YieldingTask<boolean> {
    while (!this.hasEnded && !this.isCongested) {
      const { value, done } = chunks.next();
      if (value !== undefined) this.#responder.write(value);
      if (done === true) return true;
      yield;
    }
    return this.hasEnded;
  }

  /** Ends the call after the responses that were already sent. */
  end(error?: EtcdError): void {
    if (this.hasEnded) return;
    this.#ending = { error };
    this.statusCode = error?.code ?? 0;
    if (this.#unwritten.length === 0) this.#responder.finish(error);
    this.#markEnded();
  }

  fail(error: unknown): void {
    this.end(asEtcdError(error));
  }

  /** Ends the call immediately, and drops the messages that are not written yet. */
  abort(error: EtcdError): void {
    if (this.hasEnded) return;
    this.statusCode = error.code;
    this.#responder.finish(error);
    this.onClose();
  }

  /** Runs `work` when the call ends. @returns a function that removes the listener */
  onEnd(work: () => void): () => void {
    if (this.hasEnded) work();
    else this.#endListeners.add(work);
    return () => void this.#endListeners.delete(work);
  }

  /** Runs `work` once, when the call is no longer congested or has ended. */
  whenWritable(work: () => void): void {
    if (!this.isCongested || this.hasEnded) return queueMicrotask(work);
    this.#writableListeners.push(work);
    this.#awaitCapacity();
  }

  /** Called by the transport when the client has read everything. */
  onDrain(): void {
    if (this.#isWritePaused) schedule(() => this.#write());
    this.#isWritePaused = false;
    if (this.#writableListeners.length === 0) return;
    if (this.isCongested && !this.hasEnded) return this.#awaitCapacity();
    for (const work of this.#writableListeners.splice(0)) work();
  }

  /** Called by the transport when the client has disconnected. */
  onClose(): void {
    this.#unwritten.length = 0;
    this.#setQueued(0);
    this.#cancelCapacityWait?.();
    this.#markEnded();
  }

  /** Waits for capacity if the backlog of other calls is blocking this one. */
  #awaitCapacity(): void {
    if (this.responses?.isFull !== true) return;
    this.#cancelCapacityWait ??= this.responses.whenCapacity(() => {
      this.#cancelCapacityWait = undefined;
      this.onDrain();
    });
  }

  #markEnded(): void {
    this.hasEnded = true;
    this.setBufferedBytes(0);
    for (const work of this.#endListeners) work();
    this.#endListeners.clear();
    this.onDrain();
  }

  #write(): void {
    for (let first = this.#unwritten[0]; first !== undefined; first = this.#unwritten[0]) {
      this.#isWritePaused = this.#excessBytes > 0 && this.#responder.unreadBytes > maxUnreadBytes;
      if (this.#isWritePaused) return;
      let step: ReturnType<typeof first.next>;
      try {
        step = first.next();
      } catch (error) {
        // For example, a response that does not fit in memory.
        const failure = asEtcdError(error);
        this.statusCode = failure.code;
        this.#responder.finish(failure);
        return this.onClose();
      }
      if (step.done === true) this.#unwritten.shift();
      const remainingBytes = this.#unwritten.length === 0 ? 0 : this.#queuedBytes - (step.value?.length ?? 0);
      this.#setQueued(Math.max(0, remainingBytes));
      if (step.value !== undefined) this.#responder.write(step.value);
      if (step.done !== true) return schedule(() => this.#write());
      if (this.#ending !== undefined && this.#unwritten.length === 0)
        this.#responder.finish(this.#ending.error);
    }
    // Defer this, because the sender may be in the middle of applying a command.
    if (this.#writableListeners.length > 0) queueMicrotask(() => this.onDrain());
  }
}

function deadlineExceeded(): EtcdError {
  return new EtcdError('deadline', 'context deadline exceeded');
}

/** Receives the requests of a call. */
export interface Listener<Request> {
  onRequest(request: Request): void;
  /** The client has finished sending. */
  end?(): void;
}
