import { RuntimeError } from '../runtime-error.js';
import { mostWaiting } from './ledger-records.js';

/** How a queue writes, and what it says of itself. */
export interface WriteQueueOptions {
  /** The name of the file in messages. */
  readonly file: () => string;
  /** The number of records that were written before (default: none). */
  readonly position?: number;
  /** Writes all that waited durably. */
  readonly write: (pieces: readonly Uint8Array[]) => Promise<void>;
  /** Closes the file. It is called once, even after a failure. */
  readonly close: () => Promise<void>;
  /** The number of bytes that may wait. */
  readonly most?: number;
}

/**
 * The records that wait for the disk. One write is under way at a time, together with its sync; all that is added meanwhile
 * goes with the next one. After a failed write or sync nobody knows which bytes are on the disk, nor what a later sync
 * would mean: so nothing is written any more.
 */
export class WriteQueue {
  /** The number of records that are durable, and of those that were ever added. */
  durable: number;
  added: number;
  /** The number of bytes that wait, or are being written. */
  waiting = 0;
  readonly #options: WriteQueueOptions;
  #pieces: Uint8Array[] = [];
  readonly #work = turns();
  #nextSync: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: WriteQueueOptions) {
    this.#options = options;
    this.durable = options.position ?? 0;
    this.added = this.durable;
  }

  get isOpen(): boolean {
    return this.#closing === undefined;
  }

  /** @throws RuntimeError `closed`, or the failure of the disk */
  check(): void {
    if (!this.isOpen) throw this.closed();
    if (this.#work.failure !== undefined) throw this.#work.failure;
  }

  /**
   * Adds the bytes of so many records.
   *
   * @throws RuntimeError `disk-behind`, `closed`, or the failure of the disk
   */
  push(pieces: readonly Uint8Array[], count: number): void {
    this.check();
    const { file, most = mostWaiting } = this.#options;
    if (this.waiting + total(pieces) > most) {
      throw new RuntimeError(
        'disk-behind',
        `${file()} is too slow: ${this.waiting} bytes wait for the disk. Give the node a faster one, or fewer clients.`,
      );
    }
    this.#add(pieces, count);
  }

  /** Puts records in the place of all that wait. */
  replace(pieces: readonly Uint8Array[], count: number): void {
    this.waiting -= total(this.#pieces);
    this.#pieces = [];
    this.#add(pieces, count);
  }

  #add(pieces: readonly Uint8Array[], count: number): void {
    for (const piece of pieces) this.#pieces.push(piece);
    this.waiting += total(pieces);
    this.added += count;
  }

  /** Resolves when all that was added is durable. Calls during a sync share the next one. */
  sync(): Promise<void> {
    if (!this.isOpen) return Promise.reject(this.closed());
    this.#nextSync ??= this.take(() => {
      this.#nextSync = undefined;
      return this.#flush();
    });
    return this.#nextSync;
  }

  async #flush(): Promise<void> {
    const { added } = this;
    const pieces = this.#pieces;
    this.#pieces = [];
    await this.#options.write(pieces);
    this.waiting -= total(pieces);
    this.durable = added;
  }

  /** Does other work with the file when all before it is done. If it fails, nothing is written any more. */
  take(work: () => Promise<void>): Promise<void> {
    return this.#work.take(work);
  }

  /** Writes what waits, unless the disk has failed, and closes the file. */
  close(): Promise<void> {
    this.#closing ??= (
      this.#work.failure === undefined ? this.take(() => this.#flush()) : Promise.resolve()
    ).finally(() => this.#options.close());
    return this.#closing;
  }

  closed(): RuntimeError {
    return new RuntimeError('closed', `${this.#options.file()} has been closed.`);
  }
}

export function total(pieces: readonly Uint8Array[]): number {
  let length = 0;
  for (const piece of pieces) length += piece.length;
  return length;
}

/** The bytes of records. @throws RuntimeError `too-large` */
export function encodeAll<R>(records: readonly R[], encode: (record: R) => Uint8Array): Uint8Array[] {
  try {
    return records.map((record) => encode(record));
  } catch (cause) {
    throw new RuntimeError('too-large', `The ledger cannot hold ${(cause as Error).message}.`, { cause });
  }
}

/** Does pieces of work one after another, until one fails. */
export interface Turns {
  /** Resolves when this piece, and all before it, are done. @throws the first failure of all pieces */
  take(work: () => Promise<void>): Promise<void>;
  readonly failure: Error | undefined;
}

export function turns(): Turns {
  let failure: Error | undefined;
  let last: Promise<void> = Promise.resolve();
  const run = async (before: Promise<void>, work: () => Promise<void>): Promise<void> => {
    await before;
    if (failure !== undefined) throw failure;
    try {
      await work();
    } catch (error) {
      failure = error as Error;
      throw error;
    }
  };
  return {
    take(work) {
      const done = run(last, work);
      last = done.catch(() => {});
      return done;
    },
    get failure() {
      return failure;
    },
  };
}
