import type { LogEffect } from '@synod/replica';
import { RuntimeError } from '@synod/runtime';
import type { RecoveryPoint } from '../recovery/recovery-point.js';
import type { SnapshotMeta, StoredSnapshot } from '../store.js';
import { type ApplyItem, type ApplyQueue, createApplyQueue, type LogSource } from './queue.js';

/** An entry that the application receives, in log order. */
export type LogEntry =
  /** The command at this index. It is the same on every member. */
  | { readonly type: 'command'; readonly index: number; readonly command: Uint8Array }
  /**
   * The application state after the first `index` commands, delivered in place of compacted commands. The application
   * replaces its own state with it.
   */
  | { readonly type: 'snapshot'; readonly index: number; readonly chunks: AsyncIterable<Uint8Array> };

export interface EntriesOptions {
  /** The number of commands that the application's own durable state already includes. They are not delivered. */
  readonly after?: number;
  /**
   * Called after a forced recovery, which may have lost commands: `count` indexes are skipped before the next entry. An
   * application that issues its own sequence numbers, such as revisions, must advance them by `count`, so that no
   * number is issued twice.
   */
  readonly skipped?: (count: number) => void;
}

interface Termination {
  readonly error?: unknown;
}

interface Waiter {
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** Delivers committed commands and snapshots to the application, in log order. */
export class ApplyStream {
  readonly #queue: ApplyQueue;
  readonly #recoveryPoint: RecoveryPoint | undefined;
  #hasReader = false;
  #source: LogSource | undefined;
  /** The index of the last applied command. */
  #appliedIndex = 0;
  /** The index of the latest snapshot that was announced or queued. */
  #snapshotIndex = 0;
  /** The last fully applied slot. */
  #appliedSlot: SnapshotMeta = { slot: 0, index: 0 };
  /** The total size of the commands since the last snapshot, or Infinity if a snapshot has been requested. */
  #bytesSinceSnapshot = 0;
  /** The callers of `applied`, keyed by index because there may be thousands. */
  readonly #waiters = new Map<number, Waiter[]>();
  readonly #snapshotWaiters: (() => void)[] = [];
  /** Set when there will be no more entries. */
  #termination: Termination | undefined;

  /** @param maxUnreadBytes the maximum total size of the commands waiting to be applied */
  constructor(maxUnreadBytes: number, recoveryPoint?: RecoveryPoint) {
    this.#recoveryPoint = recoveryPoint;
    this.#queue = createApplyQueue(maxUnreadBytes);
  }

  execute(effect: LogEffect & { readonly type: 'execute' }, source: LogSource): void {
    this.#queue.add(effect, source);
  }

  restore(meta: SnapshotMeta, source: LogSource): void {
    this.expectSnapshot(meta);
    this.#queue.replace(meta, source);
  }

  /** Switches to the log of another membership configuration, after `index` commands. */
  begin(source: LogSource, index: number, skipped?: number): void {
    this.#queue.begin(source, index, skipped);
  }

  async *entries({ after = 0, skipped }: EntriesOptions = {}): AsyncGenerator<LogEntry, void, undefined> {
    if (this.#hasReader) throw twoReadersError();
    this.#hasReader = true;
    this.#appliedIndex = Math.max(this.#appliedIndex, after);
    this.#notifyAll();
    try {
      for (let item = await this.#next(); item !== undefined; item = await this.#next()) {
        if (item.source !== this.#source) this.#switchSource(item);
        // `#commandsOf` is synchronous, because a nested async generator costs as much as applying a small command.
        if (item.type === 'execute') for (const entry of this.#commandsOf(item)) yield entry;
        else if (item.type === 'begin') this.#skip(item, skipped);
        else if (item.slot > this.#appliedSlot.slot) yield* this.#deliverSnapshot(item);
        this.#queue.remove(item);
        if (this.#termination === undefined) await this.#maybeSnapshot();
      }
    } finally {
      this.#hasReader = false;
    }
  }

  /** Resolves when the application has applied this command, which it signals by requesting the next entry. */
  applied(index: number): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#termination !== undefined) reject(this.#termination.error ?? stoppedError());
      else if (index <= this.#appliedIndex) resolve();
      else this.#waiters.set(index, [...(this.#waiters.get(index) ?? []), { resolve, reject }]);
    });
  }

  /** Requests a snapshot at the next slot boundary, regardless of the threshold. */
  takeSnapshot(): void {
    this.#bytesSinceSnapshot = Infinity;
    this.#queue.wake();
  }

  /** Like `takeSnapshot`, and resolves when that snapshot has started, or is not needed. */
  startSnapshot(): Promise<void> {
    this.takeSnapshot();
    return new Promise((resolve) => this.#snapshotWaiters.push(resolve));
  }

  /** Starts a snapshot that was requested during another, which would otherwise wait for the next command. */
  retrySnapshot(): void {
    this.#queue.wake();
  }

  /** Announces a snapshot that `restore` is about to queue. */
  expectSnapshot({ index }: SnapshotMeta): void {
    this.#snapshotIndex = Math.max(this.#snapshotIndex, index);
  }

  /** Whether the application has a snapshot to restore. */
  get isRestoring(): boolean {
    return this.#snapshotIndex > this.#appliedIndex;
  }

  /** Whether the backlog of unapplied commands exceeds its limit. It becomes false again when the backlog is down to half the limit. */
  get isBehind(): boolean {
    return this.#queue.isFull;
  }

  /** Whether the application is iterating over the entries. */
  get hasReader(): boolean {
    return this.#hasReader;
  }

  /** The index of the last applied command. */
  get index(): number {
    return this.#appliedIndex;
  }

  /** Ends the stream, either normally or with the error that made the member fail. */
  end(termination: Termination = {}): void {
    if (this.#termination !== undefined) return;
    this.#termination = termination;
    for (const { reject } of [...this.#waiters.values()].flat()) reject(termination.error ?? stoppedError());
    this.#queue.wake();
  }

  async #next(): Promise<ApplyItem | undefined> {
    while (this.#termination === undefined) {
      const item = this.#queue.first;
      if (item !== undefined) return item;
      if (this.#bytesSinceSnapshot === Infinity) await this.#maybeSnapshot();
      await this.#queue.changed();
    }
    if ('error' in this.#termination) throw this.#termination.error;
    return undefined;
  }

  /**
   * Switches to the log of another configuration and requests a snapshot, because the previous log must be kept
   * until the new log has a snapshot.
   */
  #switchSource({ type, index, source }: ApplyItem): void {
    this.#bytesSinceSnapshot = this.#source === undefined ? this.#bytesSinceSnapshot : Infinity;
    this.#source = source;
    this.#appliedSlot = { slot: type === 'begin' ? 0 : -1, index };
  }

  /** Advances past skipped indexes. */
  #skip(
    { index, skipped }: ApplyItem & { readonly type: 'begin' },
    onSkipped: EntriesOptions['skipped'],
  ): void {
    if (skipped === 0 || index <= this.#appliedIndex) return;
    onSkipped?.(skipped);
    this.#appliedIndex = index;
    this.#notifyAll();
  }

  async *#deliverSnapshot({ slot, index, source }: ApplyItem): AsyncGenerator<LogEntry, void, undefined> {
    if (index <= this.#appliedIndex) {
      this.#appliedSlot = { slot, index };
      return;
    }
    const stored = await source.open();
    if (stored === undefined)
      throw new RuntimeError(
        'damaged-snapshot',
        'the snapshot that the log refers to is missing. Replace the member.',
      );
    try {
      yield { type: 'snapshot', index: stored.index, chunks: readChunks(stored) };
    } finally {
      await stored.close();
    }
    this.#appliedSlot = { slot: stored.slot, index: stored.index };
    this.#appliedIndex = stored.index;
    this.#onSnapshot();
    this.#notifyAll();
  }

  *#commandsOf(item: ApplyItem & { readonly type: 'execute' }): Generator<LogEntry> {
    if (item.slot <= this.#appliedSlot.slot) return;
    let { index } = item;
    this.#recoveryPoint?.onApplied({ index, commands: item.batch.commands, size: item.size });
    for (const command of item.batch.commands) {
      if (index > this.#appliedIndex) {
        try {
          yield { type: 'command', index, command };
        } finally {
          // The command also counts as applied if the application exits its loop.
          this.#appliedIndex = index;
          this.#notify(index);
        }
      }
      index += 1;
    }
    this.#bytesSinceSnapshot += item.size;
    this.#appliedSlot = { slot: item.slot, index: index - 1 };
  }

  /** Wakes the callers that wait for this command. */
  #notify(index: number): void {
    const waiters = this.#waiters.get(index);
    if (waiters === undefined) return;
    this.#waiters.delete(index);
    for (const { resolve } of waiters) resolve();
  }

  /** Wakes all callers whose command is applied, after the index has jumped. */
  #notifyAll(): void {
    for (const index of this.#waiters.keys()) if (index <= this.#appliedIndex) this.#notify(index);
  }

  /** Takes a snapshot if one is due. */
  async #maybeSnapshot(): Promise<void> {
    // An application with its own durable state may be ahead of the stream.
    if (this.#appliedIndex > this.#appliedSlot.index) return;
    if ((await this.#source?.onSlotApplied(this.#appliedSlot, this.#bytesSinceSnapshot)) === true)
      this.#onSnapshot();
  }

  #onSnapshot(): void {
    this.#bytesSinceSnapshot = 0;
    for (const resolve of this.#snapshotWaiters.splice(0)) resolve();
  }
}

/** The size of the chunks in which a snapshot is read. */
const chunkBytes = 262_144;

async function* readChunks(stored: StoredSnapshot): AsyncGenerator<Uint8Array, void, undefined> {
  for (let from = 0; from < stored.size; from += chunkBytes) yield await stored.read(from, chunkBytes);
}

function twoReadersError(): RuntimeError {
  const message =
    'log entries can have only one reader at a time. End the current loop before starting another.';
  return new RuntimeError('two-readers', message);
}

function stoppedError(): RuntimeError {
  return new RuntimeError('stopping', 'the log stopped before the command was applied.');
}
