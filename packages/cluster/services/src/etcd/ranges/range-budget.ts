import { RuntimeError } from '@synod/runtime';
import { formatValue } from '@synod/runtime/internal';
import { bytesUpTo, changeAfter } from '../../store/history.js';
import type { State } from '../../store/state.js';
import type { Call } from '../wire/call.js';
import { EtcdError } from '../wire/errors.js';

const mebibyte = 1024 * 1024;

/** The fixed memory cost of a large response: the page that is being encoded, and the bytes that the client has not read. */
const bufferBytes = 2 * mebibyte;

/** A queued call fails if no large response makes progress for this long. */
const maxWaitMs = 10_000;

/** How long a client may stop reading from its connection while other calls are queued. */
const maxStallMs = 5000;

/**
 * How long one response may stall while the client still reads other responses on the same connection. The limit is
 * high, because many responses may share a slow link.
 */
const maxCallStallMs = 60_000;

const checkIntervalMs = 100;

/** Keeps the key-value pairs of a revision in memory for the duration of a call, even if the store is compacted. */
export interface Pin {
  readonly state: State;
  /** The index of the first history entry that must not be freed. */
  readonly change: number;
  /** The byte offset in the history from which compacted entries count against the budget. */
  chargedFrom: number;
}

interface Reservation {
  readonly bytes: number;
  readonly queuedAt: number;
  readonly wake: () => void;
  readonly share: Share;
  pin?: Pin;
}

/** The part of the budget that one connection holds, and its waiting calls in order. */
interface Share {
  bytes: number;
  readonly waiting: Map<Call, Reservation>;
}

function exhausted(reason: string): EtcdError {
  return new EtcdError(
    'exhausted',
    `synod: ${reason}. Set a limit and paginate, or raise maxRangeMemoryBytes.`,
  );
}

/** The memory budget shared by a member's large responses. A call holds its reservation until it ends. */
export class RangeBudget {
  readonly maxBytes: number;
  #freeBytes: number;
  #lastProgressAt = 0;
  readonly #shares = new WeakMap<object, Share>();
  /** The shares with waiting calls, in round-robin order. */
  readonly #roundRobin = new Set<Share>();
  readonly #waiting = new Map<Call, Reservation>();
  readonly #holders = new Map<Call, Reservation>();
  readonly #currentState: () => State | undefined;
  #timer: NodeJS.Timeout | undefined;

  /** @throws RuntimeError `bad-option` */
  constructor(currentState: () => State | undefined, maxBytes: number = 256 * mebibyte) {
    const [min, max] = [4 * mebibyte, 1024 ** 4];
    if (!Number.isInteger(maxBytes) || maxBytes < min || maxBytes > max) {
      const message = `maxRangeMemoryBytes must be an integer from ${min} to ${max}, got ${formatValue(maxBytes)}.`;
      throw new RuntimeError('bad-option', message);
    }
    this.#currentState = currentState;
    this.maxBytes = maxBytes;
    this.#freeBytes = maxBytes;
  }

  /**
   * Waits until the budget has space for a response. Each call may reserve only once.
   *
   * @param indexBytes the memory that the call needs besides its buffers
   * @throws EtcdError if the response can never fit, or the call ends while it waits
   */
  async reserve(call: Call, indexBytes: number): Promise<void> {
    const bytes = bufferBytes + indexBytes;
    if (bytes > this.maxBytes) throw exhausted('the request covers too many keys');
    const connection = call.responses ?? call;
    const share = this.#shares.get(connection) ?? { bytes: 0, waiting: new Map() };
    this.#shares.set(connection, share);
    await new Promise<void>((wake) => {
      const reservation = { bytes, queuedAt: performance.now(), wake, share };
      this.#waiting.set(call, reservation);
      share.waiting.set(call, reservation);
      this.#roundRobin.add(share);
      this.#timer ??= setInterval(() => this.#enforceLimits(), checkIntervalMs).unref();
      call.onEnd(() => this.#release(call));
      this.#admit();
    });
    call.checkActive();
  }

  /** Pins a revision and all later ones. The revision must not be compacted yet. @throws EtcdError if the call has ended */
  pin(call: Call, state: State, revision: number): Pin {
    call.checkActive();
    const change = changeAfter(state.history, revision);
    const pin = { state, change, chargedFrom: bytesUpTo(state.history, revision) };
    (this.#holders.get(call) as Reservation).pin = pin;
    state.history.pins.add(pin);
    return pin;
  }

  /**
   * Admits the calls of each connection in order, and serves connections round-robin. A connection gets more memory only
   * if at least as much as it already holds remains free. A connection that holds no memory stays at the head of the queue
   * until its call fits, so that no call starves.
   */
  #admit(): void {
    for (const share of this.#roundRobin) {
      const [call, reservation] = share.waiting.entries().next().value as [Call, Reservation];
      if (share.bytes + reservation.bytes > this.#freeBytes) {
        if (share.bytes === 0) return;
        continue;
      }
      this.#freeBytes -= reservation.bytes;
      share.bytes += reservation.bytes;
      this.#holders.set(call, reservation);
      this.#stopWaiting(call);
      if (this.#roundRobin.delete(share)) this.#roundRobin.add(share);
    }
  }

  #stopWaiting(call: Call): void {
    const reservation = this.#waiting.get(call);
    if (reservation === undefined) return;
    const { share, wake } = reservation;
    this.#waiting.delete(call);
    share.waiting.delete(call);
    if (share.waiting.size === 0) this.#roundRobin.delete(share);
    wake();
  }

  #release(call: Call): void {
    const { bytes = 0, pin, share } = this.#holders.get(call) ?? {};
    this.#stopWaiting(call);
    this.#holders.delete(call);
    pin?.state.history.pins.delete(pin);
    this.#freeBytes += bytes;
    if (share !== undefined) share.bytes -= bytes;
    if (bytes > 0 && call.stalledSince === undefined) this.#lastProgressAt = performance.now();
    this.#admit();
    if (this.#holders.size + this.#waiting.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #enforceLimits(): void {
    const now = performance.now();
    for (const [call, { pin }] of this.#holders) {
      const progressedAt = call.responses?.progressedAt ?? Number.NEGATIVE_INFINITY;
      this.#lastProgressAt = Math.max(this.#lastProgressAt, progressedAt);
      const stalledMs = now - (call.stalledSince ?? now);
      const isStalled = stalledMs >= (now - progressedAt >= maxStallMs ? maxStallMs : maxCallStallMs);
      // After a snapshot from the leader has replaced the state, a pin keeps the entire old state in memory.
      const isObsolete = pin !== undefined && pin.state !== this.#currentState();
      if (isStalled && (this.#waiting.size > 0 || isObsolete))
        call.fail(exhausted('the client stopped reading a large response, and its memory is needed'));
      else if (pin !== undefined && pin.state.history.compactedBytes - pin.chargedFrom > this.maxBytes)
        call.fail(
          exhausted('too much of the store was overwritten and compacted while the response was sent'),
        );
    }
    for (const [call, { queuedAt }] of this.#waiting) {
      if (now - Math.max(queuedAt, this.#lastProgressAt) < maxWaitMs) return;
      call.fail(exhausted('too many large responses are in progress'));
    }
  }
}
