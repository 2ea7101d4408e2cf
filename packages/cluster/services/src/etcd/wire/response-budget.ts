import type { PortLimits } from './limits.js';

/**
 * The memory budget for responses that clients have not read yet, shared by all connections to one port.
 *
 * Any connection may use the first half of the budget. The second half is reserved for connections with almost no backlog, so a few
 * stalled clients do not delay the others.
 */
export class ResponseBudget {
  readonly limits: PortLimits;
  unreadBytes = 0;
  reservedBytes = 0;
  /**
   * The total watch backlog beyond the per-connection limit, which a watch may exceed because it cannot split a revision.
   * This excess delays only watches whose next revision also exceeds that limit.
   */
  excessBytes = 0;
  readonly excessWaiters: Set<() => void> = new Set();
  /** The connections with calls that wait for capacity, in round-robin order. */
  readonly blocked: Set<ConnectionBudget> = new Set();
  readonly #reservations = new Set<() => void>();
  #isExpiring = false;
  #isWaking = false;

  constructor(limits: PortLimits) {
    this.limits = limits;
  }

  /** Releases a reservation in the next turn of the event loop at the latest. @returns a function that releases it now */
  expireSoon(release: () => void): () => void {
    this.#reservations.add(release);
    if (!this.#isExpiring) setImmediate(() => this.#expire());
    this.#isExpiring = true;
    return () => {
      if (this.#reservations.delete(release)) release();
    };
  }

  #expire(): void {
    this.#isExpiring = false;
    for (const release of this.#reservations) release();
    this.#reservations.clear();
  }

  /** Resumes waiting calls, in a microtask because the caller may be in the middle of applying a command. */
  wake(): void {
    if (this.#isWaking || this.blocked.size === 0) return;
    this.#isWaking = true;
    queueMicrotask(() => {
      for (const share of this.blocked) {
        if (this.unreadBytes + this.reservedBytes >= this.limits.maxUnreadBytes) break;
        share.resumeOne();
      }
      this.#isWaking = false;
    });
  }
}

/** The per-connection limit on concurrent writes that return values. Their response size is unknown until they have executed. */
const maxWritesReturningValues = 128;

/** The part of the response budget that one connection uses. */
export class ConnectionBudget {
  unreadBytes = 0;
  /** The last time at which the client was seen to read at a useful rate. */
  progressedAt: number = Number.NEGATIVE_INFINITY;
  #reservedBytes = 0;
  #writes = 0;
  readonly #budget: ResponseBudget;
  readonly #capacityWaiters = new Set<() => void>();
  readonly #writeWaiters = new Set<() => void>();

  constructor(budget: ResponseBudget) {
    this.#budget = budget;
  }

  /** Whether the client must read before streams produce more. */
  get isFull(): boolean {
    return !this.#fits(this.unreadBytes, this.#budget.unreadBytes);
  }

  /** Whether another response of unknown size may be built. */
  get hasCapacity(): boolean {
    return this.#fits(
      this.unreadBytes + this.#reservedBytes,
      this.#budget.unreadBytes + this.#budget.reservedBytes,
    );
  }

  #fits(connectionBytes: number, totalBytes: number): boolean {
    const { maxUnreadBytes, maxUnreadBytesPerConnection: limit } = this.#budget.limits;
    return (
      totalBytes < maxUnreadBytes && connectionBytes < (totalBytes < maxUnreadBytes / 2 ? limit : limit / 128)
    );
  }

  addUnread(bytes: number): void {
    this.unreadBytes += bytes;
    this.#budget.unreadBytes += bytes;
    if (bytes < 0) this.#budget.wake();
  }

  get maxUnreadBytes(): number {
    return this.#budget.limits.maxUnreadBytesPerConnection;
  }

  get allowsMoreExcess(): boolean {
    return this.#budget.excessBytes < this.#budget.limits.maxUnreadBytes;
  }

  addExcess(bytes: number): void {
    this.#budget.excessBytes += bytes;
    if (bytes >= 0 || !this.allowsMoreExcess) return;
    for (const resume of this.#budget.excessWaiters) queueMicrotask(resume);
    this.#budget.excessWaiters.clear();
  }

  /** @returns a function that cancels the wait */
  whenExcessAllowed(resume: () => void): () => void {
    this.#budget.excessWaiters.add(resume);
    return () => void this.#budget.excessWaiters.delete(resume);
  }

  /**
   * Reserves capacity for a response that is about to be built. Otherwise a burst of reads would all find capacity before
   * the first response is counted.
   *
   * @returns a function that releases the reservation
   */
  reserve(): () => void {
    const budget = this.#budget;
    const bytes = Math.ceil(budget.limits.maxUnreadBytesPerConnection / 32);
    this.#reservedBytes += bytes;
    budget.reservedBytes += bytes;
    return budget.expireSoon(() => {
      this.#reservedBytes -= bytes;
      budget.reservedBytes -= bytes;
      budget.wake();
    });
  }

  /** Runs `resume` once there is capacity. @returns a function that cancels the wait */
  whenCapacity(resume: () => void): () => void {
    this.#capacityWaiters.add(resume);
    this.#budget.blocked.add(this);
    return () => {
      if (this.#capacityWaiters.delete(resume) && this.#capacityWaiters.size === 0)
        this.#budget.blocked.delete(this);
    };
  }

  resumeOne(): void {
    if (!this.hasCapacity) return;
    const [resume] = this.#capacityWaiters;
    if (resume !== undefined) this.#capacityWaiters.delete(resume);
    this.#budget.blocked.delete(this);
    if (this.#capacityWaiters.size > 0) this.#budget.blocked.add(this);
    resume?.();
  }

  /** Runs `start` once a write slot is free. @returns a function that frees the slot or cancels the wait */
  whenWriteSlot(start: () => void): () => void {
    if (this.#writes < maxWritesReturningValues) {
      this.#writes += 1;
      start();
    } else this.#writeWaiters.add(start);
    return () => {
      if (this.#writeWaiters.delete(start)) return;
      const [next] = this.#writeWaiters;
      if (next === undefined) this.#writes -= 1;
      else if (this.#writeWaiters.delete(next)) next();
    };
  }
}
