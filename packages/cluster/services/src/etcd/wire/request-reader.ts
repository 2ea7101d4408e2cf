import { Call, type Listener, type Responder } from './call.js';
import type { Connection } from './connections.js';
import { EtcdError } from './errors.js';
import type { Receiver } from './exchange.js';
import { isClientStreaming, isOpenEnded, type Method, type StartHandler } from './methods.js';
import { RequestCharge } from './request-budget.js';

/** Splits a request body into messages. Each method may throw an EtcdError. */
export interface Framing {
  /**
   * Finds the length of the first message. Until that message is decoded, each invocation receives the previous bytes plus any new ones.
   *
   * @returns its length, which may exceed the bytes received; infinity if that is not known yet
   */
  lengthOf(bytes: Buffer): number;
  /** @returns undefined for padding between messages */
  decode(message: Buffer): object | undefined;
  /** Handles the bytes that remain at the end of the body. @returns the final request, if these bytes represent one */
  finish(rest: Buffer): object | undefined;
}

/** The parameters of a call, parsed from the request headers by the gRPC or gateway handler. */
export interface CallRequest {
  readonly method: Method;
  readonly needsLeader: boolean;
  readonly timeoutMs: number;
  readonly responder: Responder;
  readonly framing: Framing;
}

/** Starts a call. @returns the receiver for its request body */
export function startCall(connection: Connection, begin: StartHandler, request: CallRequest): Receiver {
  const { method, needsLeader, timeoutMs, responder } = request;
  const call = new Call(responder, needsLeader, { timeoutMs, responses: connection.responses });
  return new RequestReader(connection, call, request, begin(method, call));
}

const empty = Buffer.alloc(0);

/** Each time this many bytes arrive, the receive timeout starts again. */
const progressBytes = 16_384;

/** Limits the frames per message: each costs microseconds, so a large message in one-byte frames would block the event loop. */
const maxFragments = { base: 16_384, perByte: 1 / 16 };

/** The maximum size of a stream's queue of complete requests, which grows if the client sends faster than it is served. */
const maxBacklogBytes = 16_777_216;

/**
 * Buffers the body of a call, and passes its requests on as fast as the call accepts them.
 *
 * The HTTP stream is never paused, because Node would keep an object for each frame in the flow-control window.
 */
class RequestReader implements Receiver {
  readonly #connection: Connection;
  readonly #call: Call;
  readonly #method: Method;
  readonly #framing: Framing;
  readonly #listener: Listener<object>;
  /** This call's share of the memory budget for requests. */
  readonly #charge: RequestCharge;
  /** The bytes that have not been delivered yet. Between reads, this is a view of `#storage` that ends at `#usedBytes`. */
  #pending: Buffer = empty;
  #storage: Buffer = empty;
  #usedBytes = 0;
  #expectedLength = Number.POSITIVE_INFINITY;
  #state: 'reading' | 'ended' | 'done' = 'reading';
  #stalledMs = 0;
  #receivedBytes = 0;
  #fragments = 0;

  constructor(connection: Connection, call: Call, request: CallRequest, listener: Listener<object>) {
    this.#connection = connection;
    this.#call = call;
    this.#method = request.method;
    this.#framing = request.framing;
    this.#listener = listener;
    this.#charge = new RequestCharge(connection.requests, call);
    call.onResume = () => this.#read(empty);
    call.onEnd(() => this.#stop(0));
  }

  onData(bytes: Buffer): void {
    this.#receivedBytes += bytes.length;
    this.#read(bytes);
  }

  end(): void {
    if (this.#state === 'reading') this.#state = 'ended';
    this.#read(empty);
  }

  onDrain(): void {
    // Read requests first: a busy watch would otherwise fill the stream again before its cancellation is read.
    this.#read(empty);
    this.#call.onDrain();
  }

  tick(elapsedMs: number): void {
    const expectsData = this.#pending.length > 0 || !isClientStreaming(this.#method);
    const isAwaitingData = this.#state === 'reading' && expectsData && this.#call.acceptsRequests;
    if (!isAwaitingData || this.#receivedBytes >= progressBytes) return this.#resetStallTimer();
    this.#stalledMs += elapsedMs;
    const { receiveTimeoutMs } = this.#connection.port.limits;
    if (this.#stalledMs <= receiveTimeoutMs) return;
    const message = `synod: the request is incomplete and has stalled for ${receiveTimeoutMs / 1000} s.`;
    this.#call.abort(new EtcdError('deadline', message));
  }

  onClose(): void {
    this.#call.onClose();
  }

  #resetStallTimer(): void {
    this.#stalledMs = 0;
    this.#receivedBytes = 0;
  }

  #read(bytes: Buffer): void {
    if (this.#state === 'done') return;
    try {
      if (this.#pending.length > 0) this.#append(bytes);
      else this.#pending = bytes;
      this.#deliver();
      // A view would keep the socket's whole read buffer alive.
      if (this.#pending.length > 0 && this.#storage === empty) this.#reallocate(this.#pending.length);
    } catch (error) {
      this.#call.fail(error);
    }
  }

  #append(bytes: Buffer): void {
    if (bytes.length === 0) return;
    const length = this.#pending.length + bytes.length;
    const limit = maxBacklogBytes + 2 * this.#connection.port.limits.maxMessageBytes;
    if (length > limit)
      throw new EtcdError('exhausted', `synod: the requests queued on this stream exceed ${limit} bytes.`);
    this.#fragments += 1;
    if (this.#fragments > maxFragments.base + maxFragments.perByte * length && this.#call.acceptsRequests)
      throw new EtcdError('exhausted', 'synod: the request is split into too many tiny frames.');
    if (this.#usedBytes + bytes.length > this.#storage.length) this.#reallocate(length);
    this.#usedBytes += bytes.copy(this.#storage, this.#usedBytes);
    this.#pending = this.#storage.subarray(this.#usedBytes - length, this.#usedBytes);
  }

  /** Never reuses the old buffer, because decoded requests point into it. */
  #reallocate(length: number): void {
    const capacity = this.#expectedLength < length ? 2 * length : Math.min(2 * length, this.#expectedLength);
    this.#charge.set(capacity, true);
    this.#storage = Buffer.allocUnsafeSlow(capacity);
    this.#usedBytes = this.#pending.copy(this.#storage);
    this.#pending = this.#storage.subarray(0, this.#usedBytes);
  }

  #deliver(): void {
    while (this.#pending.length > 0 && this.#call.acceptsRequests) {
      const length = this.#framing.lengthOf(this.#pending);
      this.#expectedLength = length;
      if (length > this.#pending.length) break;
      const message = this.#pending.subarray(0, length);
      this.#pending = length === this.#pending.length ? empty : this.#pending.subarray(length);
      this.#dispatch(this.#framing.decode(message), length);
    }
    if (this.#state !== 'done' && this.#pending.length === 0) this.#discard(0);
    if (this.#state !== 'ended' || !this.#call.acceptsRequests) return;
    this.#dispatch(this.#framing.finish(this.#pending), 0);
    this.#stop(0);
    this.#listener.end?.();
  }

  #dispatch(request: object | undefined, length: number): void {
    if (request === undefined) return;
    this.#call.checkActive();
    this.#resetStallTimer();
    this.#fragments = 0;
    // A unary request stays in memory until its call ends.
    if (!isClientStreaming(this.#method)) this.#stop(length);
    this.#listener.onRequest(request);
  }

  #stop(heldBytes: number): void {
    this.#state = 'done';
    this.#discard(heldBytes);
  }

  #discard(heldBytes: number): void {
    this.#pending = empty;
    this.#storage = empty;
    this.#charge.set(heldBytes, isOpenEnded(this.#method));
  }
}
