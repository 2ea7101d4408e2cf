import { RuntimeError } from '@synod/runtime';
import { shown } from '@synod/runtime/internal';
import { bytesUpTo, changeAfter } from '../../store/store-history.js';
import type { State } from '../../store/store-state.js';
import type { Call } from '../wire/call.js';
import { EtcdError } from '../wire/etcd-errors.js';

const mebibyte = 1024 * 1024;

/** The cost of any large response: the page that is being encoded, and what waits for the client. */
const bufferBytes = 2 * mebibyte;

/** How long a call waits while no large response finishes, and how long a client may read nothing while others wait. */
const maxWaitMs = 10_000;
const maxStallMs = 5000;

const checkIntervalMs = 100;

/** Keeps the items of a revision in memory until its call ends, even if the store is compacted. */
export interface Pin {
  readonly state: State;
  /** The first change in the history that must not be freed. */
  readonly change: number;
  /** Compacted history counts against the budget from this position on, in bytes. */
  chargedFrom: number;
}

interface Reservation {
  readonly bytes: number;
  readonly since: number;
  readonly wake: () => void;
  pin?: Pin;
}

function exhausted(reason: string): EtcdError {
  return new EtcdError(
    'exhausted',
    `synod: ${reason}. Set a limit and paginate, or raise maxRangeMemoryBytes.`,
  );
}

/** The memory that all large responses of a member share. A call holds its part until it ends. */
export class RangeBudget {
  readonly maxBytes: number;
  #freeBytes: number;
  #lastFinished = 0;
  readonly #waiting = new Map<Call, Reservation>();
  readonly #holders = new Map<Call, Reservation>();
  readonly #currentState: () => State | undefined;
  #timer: NodeJS.Timeout | undefined;

  /** @throws RuntimeError `bad-option` */
  constructor(currentState: () => State | undefined, maxBytes: number = 256 * mebibyte) {
    const [min, max] = [4 * mebibyte, 1024 ** 4];
    if (!Number.isInteger(maxBytes) || maxBytes < min || maxBytes > max) {
      const message = `maxRangeMemoryBytes must be an integer from ${min} to ${max}, but is ${shown(maxBytes)}.`;
      throw new RuntimeError('bad-option', message);
    }
    this.#currentState = currentState;
    this.maxBytes = maxBytes;
    this.#freeBytes = maxBytes;
  }

  /**
   * Waits until there is room for a response. A call reserves once.
   *
   * @param indexBytes the memory that the call needs besides its buffers
   * @throws EtcdError if there can be no room, or the call ends while it waits
   */
  async reserve(call: Call, indexBytes: number): Promise<void> {
    const bytes = bufferBytes + indexBytes;
    if (bytes > this.maxBytes) throw exhausted('the request covers too many keys');
    await new Promise<void>((wake) => {
      this.#waiting.set(call, { bytes, since: performance.now(), wake });
      this.#timer ??= setInterval(() => this.#check(), checkIntervalMs).unref();
      call.whenOver(() => this.#release(call));
      this.#admit();
    });
    call.checkActive();
  }

  /** Pins a revision that is not compacted, and all later ones. @throws EtcdError if the call has ended */
  pin(call: Call, state: State, revision: number): Pin {
    call.checkActive();
    const change = changeAfter(state.history, revision);
    const pin = { state, change, chargedFrom: bytesUpTo(state.history, revision) };
    (this.#holders.get(call) as Reservation).pin = pin;
    state.history.pins.add(pin);
    return pin;
  }

  /** Admits calls in their order, so that none starves. */
  #admit(): void {
    for (const [call, reservation] of this.#waiting) {
      if (reservation.bytes > this.#freeBytes) return;
      this.#freeBytes -= reservation.bytes;
      this.#waiting.delete(call);
      this.#holders.set(call, reservation);
      reservation.wake();
    }
  }

  #release(call: Call): void {
    const { bytes = 0, pin } = this.#holders.get(call) ?? {};
    this.#waiting.get(call)?.wake();
    this.#waiting.delete(call);
    this.#holders.delete(call);
    pin?.state.history.pins.delete(pin);
    this.#freeBytes += bytes;
    if (bytes > 0 && call.stalledSince === undefined) this.#lastFinished = performance.now();
    this.#admit();
    if (this.#holders.size + this.#waiting.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #check(): void {
    const now = performance.now();
    for (const [call, { pin }] of this.#holders) {
      const isStalled = now - (call.stalledSince ?? now) >= maxStallMs;
      // After a snapshot from the leader has replaced the state, a pin keeps the whole old one in memory.
      const isObsolete = pin !== undefined && pin.state !== this.#currentState();
      if (isStalled && (this.#waiting.size > 0 || isObsolete))
        call.fail(exhausted('the client stopped reading a large response, and its memory is needed'));
      else if (pin !== undefined && pin.state.history.forgotten - pin.chargedFrom > this.maxBytes)
        call.fail(
          exhausted('too much of the store was overwritten and compacted while the response was sent'),
        );
    }
    for (const [call, { since }] of this.#waiting) {
      if (now - Math.max(since, this.#lastFinished) < maxWaitMs) return;
      call.fail(exhausted('too many large responses are in progress'));
    }
  }
}
