import { RuntimeError } from '../error.js';
import { maxBacklogBytes } from './ledger.js';
import { createSerialQueue } from './serial-queue.js';

export interface WriteQueueOptions {
  /** The file name, for error messages. */
  readonly file: () => string;
  /** The number of records written earlier (default: 0). */
  readonly position?: number;
  /** Durably writes the queued chunks. */
  readonly write: (chunks: readonly Uint8Array[]) => Promise<void>;
  /** Closes the file. It is called once, even after a failure. */
  readonly close: () => Promise<void>;
  /** The maximum backlog in bytes. */
  readonly maxBytes?: number;
}

/**
 * Queues records for the disk, with group commit. One write and its sync are in flight at a time, and everything added
 * meanwhile goes into the next batch. After a failed write or sync, the file's contents are unknown and a later sync
 * cannot be trusted, so nothing more is written.
 */
export class WriteQueue {
  /** The number of durable records. */
  durable: number;
  /** The number of records ever added, whether durable or not. */
  added: number;
  /** The number of bytes that are queued or being written. */
  pendingBytes = 0;
  readonly #options: WriteQueueOptions;
  #chunks: Uint8Array[] = [];
  readonly #tasks = createSerialQueue();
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

  /** @throws RuntimeError `closed`, or an earlier disk error */
  checkWritable(): void {
    if (!this.isOpen) throw this.closedError();
    if (this.#tasks.failure !== undefined) throw this.#tasks.failure;
  }

  /**
   * Queues the bytes of `count` records.
   *
   * @throws RuntimeError `disk-behind`, `closed`, or an earlier disk error
   */
  push(chunks: readonly Uint8Array[], count: number): void {
    this.checkWritable();
    const { file, maxBytes = maxBacklogBytes } = this.#options;
    if (this.pendingBytes + totalLength(chunks) > maxBytes) {
      throw new RuntimeError(
        'disk-behind',
        `writes to ${file()} are too slow: ${this.pendingBytes} bytes are queued. ` +
          'Use a faster disk, or reduce the client load.',
      );
    }
    this.#add(chunks, count);
  }

  /** Replaces all queued records. */
  replace(chunks: readonly Uint8Array[], count: number): void {
    this.pendingBytes -= totalLength(this.#chunks);
    this.#chunks = [];
    this.#add(chunks, count);
  }

  #add(chunks: readonly Uint8Array[], count: number): void {
    for (const chunk of chunks) this.#chunks.push(chunk);
    this.pendingBytes += totalLength(chunks);
    this.added += count;
  }

  /** Resolves when all added records are durable. Calls made during a sync share the next one. */
  sync(): Promise<void> {
    if (!this.isOpen) return Promise.reject(this.closedError());
    this.#nextSync ??= this.runExclusive(() => {
      this.#nextSync = undefined;
      return this.#flush();
    });
    return this.#nextSync;
  }

  async #flush(): Promise<void> {
    const { added } = this;
    const chunks = this.#chunks;
    this.#chunks = [];
    await this.#options.write(chunks);
    this.pendingBytes -= totalLength(chunks);
    this.durable = added;
  }

  /** Runs another operation on the file after all earlier ones. If it fails, nothing more is written. */
  runExclusive(work: () => Promise<void>): Promise<void> {
    return this.#tasks.run(work);
  }

  /** Writes the queued records, unless the disk has failed, and closes the file. */
  close(): Promise<void> {
    this.#closing ??= (
      this.#tasks.failure === undefined ? this.runExclusive(() => this.#flush()) : Promise.resolve()
    ).finally(() => this.#options.close());
    return this.#closing;
  }

  closedError(): RuntimeError {
    return new RuntimeError('closed', `${this.#options.file()} is closed.`);
  }
}

export function totalLength(chunks: readonly Uint8Array[]): number {
  let length = 0;
  for (const chunk of chunks) length += chunk.length;
  return length;
}

/**
 * Encodes records.
 *
 * @throws RuntimeError `too-large`
 */
export function encodeAll<R>(records: readonly R[], encode: (record: R) => Uint8Array): Uint8Array[] {
  try {
    return records.map((record) => encode(record));
  } catch (cause) {
    throw new RuntimeError(
      'too-large',
      `Cannot append to the write-ahead log: ${(cause as Error).message}.`,
      { cause },
    );
  }
}
