/** A read index that the log has returned to this member. */
export interface ReadIndex {
  /** The number of the request, from `ReadResponses.onRequest`. */
  readonly request: number;
  readonly index: number;
  /** The fields that lead to the leader's `Answer`. Empty if that is in the trace of an earlier configuration. */
  readonly origin: () => string;
}

/** A linearizable read that has arrived. */
export interface PendingRead {
  /**
   * Call this just before the state is read for the response.
   *
   * @param applied the index of the last command in that state; undefined while a snapshot is being restored
   * @param isClientConfirmed whether the read has no read index, because its client confirms the leader
   */
  respond(applied: number | undefined, isClientConfirmed?: boolean): void;
}

/** At most one correct response is recorded in this time. */
const sampleIntervalMs = 10;

/** A read that waits for longer than this many read indexes is not recorded. */
const maxReadIndexes = 4096;

/**
 * Records the responses to linearizable reads. The code that makes a read wait is under test, so nothing here relies on
 * it: a read's index is the lowest one that the log has returned for a request made after the read arrived.
 */
export class ReadResponses {
  readonly #write: (action: string, fields: string) => void;
  readonly #now: () => number;
  /** The number of read indexes that this member has requested. */
  #requests = 0;
  /** The number of commands that this member knows to be chosen. */
  #executed = 0;
  /** In the order of their return, each with the number of requests by then. */
  readonly #returned: { readonly readIndex: ReadIndex; readonly requests: number }[] = [];
  /** Reads that arrived before this request may have lost their read index. */
  #forgottenThrough = 0;
  #sampledAt = -Infinity;

  constructor(write: (action: string, fields: string) => void, now: () => number = Date.now) {
    this.#write = write;
    this.#now = now;
  }

  /** @returns the number of the request */
  onRequest(): number {
    this.#requests += 1;
    return this.#requests;
  }

  onReadIndex(readIndex: ReadIndex): void {
    if (this.#returned.push({ readIndex, requests: this.#requests }) < 2 * maxReadIndexes) return;
    this.#forgottenThrough = this.#returned.splice(0, maxReadIndexes).at(-1)?.requests ?? 0;
  }

  onExecuted(index: number): void {
    this.#executed = Math.max(this.#executed, index);
  }

  /** Call this when a linearizable read arrives, before it waits for anything. */
  arrive(): PendingRead {
    const [requests, seen] = [this.#requests, this.#executed];
    return {
      respond: (applied, isClientConfirmed = false) => {
        if (applied === undefined) return;
        if (!isClientConfirmed) this.#respond(requests, seen, applied);
        else if (applied < seen || this.#isSampled())
          this.#write('LocalRead', `"seen":${seen},"applied":${applied}`);
      },
    };
  }

  #respond(requests: number, seen: number, applied: number): void {
    if (requests < this.#forgottenThrough) return;
    const readIndex = this.#lowestAfter(requests);
    // A response that looks stale is always recorded, so sampling hides none.
    const isFresh = readIndex !== undefined && seen <= readIndex.index && readIndex.index <= applied;
    if (isFresh && !this.#isSampled()) return;
    const fields = readIndex === undefined ? '' : `,"index":${readIndex.index}${readIndex.origin()}`;
    this.#write('Read', `"seen":${seen},"applied":${applied}${fields}`);
  }

  #lowestAfter(request: number): ReadIndex | undefined {
    let lowest: ReadIndex | undefined;
    for (let i = this.#returned.length - 1; i >= 0; i -= 1) {
      const entry = this.#returned[i];
      if (entry === undefined || entry.requests <= request) break;
      const { readIndex } = entry;
      if (readIndex.request > request && readIndex.index <= (lowest?.index ?? Infinity)) lowest = readIndex;
    }
    return lowest;
  }

  #isSampled(): boolean {
    const now = this.#now();
    // The clock may have been set back.
    if (Math.abs(now - this.#sampledAt) < sampleIntervalMs) return false;
    this.#sampledAt = now;
    return true;
  }
}
