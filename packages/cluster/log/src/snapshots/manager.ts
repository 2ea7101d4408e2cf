import type { Batch } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import { ignoreDiskFull, isDiskFull } from '../errors.js';
import type { Host } from '../member/host.js';
import type { PeerMessage } from '../member/wire.js';
import type { Compaction, RecoveryPoint } from '../recovery/recovery-point.js';
import type { LogStore, SnapshotMeta, SnapshotWriter, StoredSnapshot } from '../store.js';
import { SnapshotBackpressure } from './backpressure.js';
import { type Chunks, throttleChunks, writeChunks } from './chunks.js';
import { commandBytesOf, limitToFreeSpace, marginOf, noSpaceError } from './space.js';
import { createTransfers, type Transfers } from './transfers.js';

export interface SnapshotOptions {
  readonly store: LogStore;
  readonly host: Pick<Host, 'step' | 'stepInOrder' | 'checkpoint' | 'flush'>;
  readonly recovery?: { readonly point: RecoveryPoint | undefined; readonly configuration: number };
  /** Serializes the application's state. Without it, this member takes no snapshots. */
  readonly serialize: (() => Chunks) | undefined;
  /** Whether the application keeps executing commands while a snapshot is written. */
  readonly isConcurrent: boolean;
  /** Take a snapshot after this many bytes of commands. The threshold is higher if the last snapshot was large. */
  readonly thresholdBytes: number;
  /** How many bytes of commands may be executed during a snapshot before appends to the log are throttled. */
  readonly logAllowanceBytes: number;
  /** Multiplies the threshold. It differs between members, so that they do not all take a snapshot at the same time. */
  readonly staggerFactor: number;
  readonly send: (to: NodeId, message: PeerMessage) => void;
  /** Whether snapshots may be sent to other members now. */
  readonly maySend: () => boolean;
  /** Flushes the trace to the operating system. */
  readonly flushTrace: () => void;
  /** Returns the last executed slot. */
  readonly executed: () => number;
  /** Infinity if it is unknown. */
  readonly freeBytes: () => Promise<number>;
  /** Whether the member has stopped participating because its disk is nearly full. */
  readonly isPausedForSpace: () => boolean;
  /** The size of the entries that a checkpoint would copy to a new segment. */
  readonly checkpointBytes?: () => number;
  readonly onPostponed: () => void;
  /** Called when a snapshot is durable. */
  readonly onCommit: (slot: number) => void;
  /** Called before a snapshot of about this size is taken. */
  readonly makeRoomFor?: (bytes: number) => Promise<void>;
  /** Called when a snapshot has ended, so that another can start. */
  readonly onIdle?: () => void;
  readonly fail: (error: unknown) => void;
}

/**
 * The log is kept in memory until a snapshot covers it, so a snapshot starts when the log has reached this fraction of the
 * last snapshot's size. A smaller fraction would save memory, but increase disk writes.
 */
const logToSnapshotRatio = 1 / 3;

/** A disk may refuse writes although it reports free space, so failed attempts take at most 1/10 of the time. */
const retryCostFactor = 10;

/** Takes a member's snapshots, and transfers snapshots between members. */
export class SnapshotManager {
  readonly transfers: Transfers;
  readonly #options: SnapshotOptions;
  /** The last slot that the latest snapshot covers. */
  #latestSlot: number;
  /** The last slot of the latest snapshot that may be offered to peers. */
  #offeredSlot: number;
  #lastSize = 0;
  /** The total size of the commands executed since the last snapshot started. */
  #logBytes = 0;
  /** The size of the log at the start, until a snapshot replaces it. A paused member may execute none of it. */
  #recoveredBytes: number;
  /** The members that are waiting for the first snapshot. */
  readonly #waitingPeers = new Set<NodeId>();
  /** Settles when the last snapshot commit has finished. Snapshots are committed one at a time. */
  #lastCommit: Promise<unknown> = Promise.resolve();
  /** The snapshot in progress. */
  #inProgress: Promise<boolean> | undefined;
  #expectedSize = 0;
  /** The size so far of the snapshot in progress. */
  #takenBytes = 0;
  #backpressure: SnapshotBackpressure | undefined;
  /** Why the snapshot in progress is taken. */
  #compaction: Compaction | undefined;
  #lastExecuted: { readonly slot: number; readonly batch: Batch } | undefined;
  /** Set if the last snapshot did not fit, and so needs more than this many bytes. */
  #postponed: { readonly bytes: number; readonly retryAt: number } | undefined;
  #isFinishing = false;
  #isStopped = false;

  constructor(options: SnapshotOptions) {
    const { store, recovery } = options;
    this.#options = options;
    // After a reconfiguration, the log can have a snapshot at slot 0, so -1 means that there is none yet.
    this.#latestSlot = store.recovered.snapshot?.slot ?? (store.beginning === undefined ? 0 : -1);
    this.#offeredSlot = this.#latestSlot;
    this.#recoveredBytes = commandBytesOf(store.recovered.records);
    this.transfers = createTransfers({
      ...options,
      store: { readSnapshot: () => store.readSnapshot(), writeSnapshot: async (meta) => this.#write(meta) },
      offeredSlot: () => this.#offeredSlot,
      canAccept: async (size) => {
        if (options.isPausedForSpace())
          return size < this.nextSize + this.#recoveredBytes && this.#hasSpaceFor(size);
        // If the snapshot does not fit, the member reports a full disk until there is enough space.
        this.#lastSize = Math.max(this.#lastSize, size);
        return this.#hasSpaceFor(size);
      },
      install: async (meta, writer, size) => {
        if (await this.#commit('install', meta, writer)) [this.#lastSize, this.#logBytes] = [size, 0];
      },
    });
    if (recovery?.point === undefined) return;
    recovery.point.host = {
      configuration: recovery.configuration,
      hasSpaceFor: (bytes) => this.#hasSpaceFor(bytes),
      fail: options.fail,
      onSize: (bytes) => {
        this.#lastSize = bytes;
      },
      install: async (meta, chunks) => {
        const writer = this.#write(meta);
        this.#lastSize = await writeChunks(
          { ...writer, write: (chunk) => writer.write(chunk, true) },
          chunks,
        );
        await this.#commit('install', meta, writer);
      },
    };
  }

  /** Offers the latest snapshot to a peer. If there is none yet, offers the first one when it is complete. */
  offer(to: NodeId): void {
    if (this.#offeredSlot >= 0) this.transfers.offer(to);
    else this.#waitingPeers.add(to);
  }

  /** Whether there is a snapshot. It may be at slot 0, in which case it holds the initial state. */
  get hasSnapshot(): boolean {
    return this.#latestSlot >= 0;
  }

  /** An estimate of the size of the next snapshot. The state may have grown by every command since the last snapshot. */
  get nextSize(): number {
    return this.#lastSize + (this.#options.serialize === undefined ? 0 : this.#logBytes);
  }

  async open(): Promise<StoredSnapshot | undefined> {
    const stored = await this.#options.store.readSnapshot();
    this.#lastSize = Math.max(this.#lastSize, stored?.size ?? 0);
    return stored;
  }

  /**
   * Takes a snapshot if `bytes`, the size of the commands since the last snapshot, has reached the threshold. Only one
   * snapshot is taken at a time, and one that does not fit on the disk is postponed.
   *
   * @returns whether there is or will be a new snapshot. If a concurrent snapshot later fails, the member stops
   * @throws any error of the application's snapshot function
   */
  async maybeSnapshot(meta: SnapshotMeta, bytes: number): Promise<boolean> {
    const { serialize, isConcurrent, staggerFactor, thresholdBytes, fail } = this.#options;
    if (serialize === undefined || this.#inProgress !== undefined || this.#isFinishing || this.#isStopped)
      return false;
    // Snapshots of a large state are staggered less, because a delayed snapshot keeps more of the log in memory.
    const dueBytes = Math.max(
      staggerFactor * thresholdBytes,
      Math.sqrt(staggerFactor) * logToSnapshotRatio * this.#lastSize,
    );
    const keptBytes = this.#options.recovery?.point?.weight ?? 0;
    if (bytes < dueBytes && keptBytes < dueBytes) return false;
    // A snapshot was requested, but the latest one is up to date.
    if (meta.slot <= this.#latestSlot) return true;
    const chunks = serialize();
    this.#expectedSize = this.nextSize;
    this.#logBytes = 0;
    this.#postponed = undefined;
    this.#compaction = { isDue: bytes < Infinity || keptBytes >= dueBytes, thresholdBytes: dueBytes };
    const startedAt = performance.now();
    const taking = isConcurrent ? this.#takeConcurrently(meta, chunks) : this.#take(meta, chunks);
    this.#inProgress = taking
      .catch((error: unknown) => this.#postpone(error, startedAt))
      .finally(() => {
        this.#inProgress = undefined;
        this.#options.onIdle?.();
      });
    if (!isConcurrent) return this.#inProgress;
    this.#inProgress.catch(fail);
    return true;
  }

  /** Takes a snapshot at full speed, unless the latest one is up to date. No command may be applied meanwhile. */
  async takeLast(meta: SnapshotMeta): Promise<void> {
    const { serialize, store, recovery, flushTrace } = this.#options;
    this.#isFinishing = true;
    await this.#inProgress;
    if (serialize === undefined || meta.slot <= this.#latestSlot) return recovery?.point?.examineLatest();
    if (recovery?.point === undefined) return void (await this.#take(meta, serialize()));
    flushTrace();
    // The log stays, and must show that everything in the snapshot was chosen.
    if (this.#lastExecuted !== undefined) store.append([{ type: 'learned', ...this.#lastExecuted }]);
    await store.sync();
    await recovery.point.saveStop(meta, serialize);
    await recovery.point.examineLatest();
  }

  /** Must be called for each executed batch, so that a snapshot in progress keeps pace with the log. */
  onExecute(batch: Batch, slot: number): void {
    this.#lastExecuted = { slot, batch };
    const bytes = batch.commands.reduce((sum, { length }) => sum + length, 0);
    this.#logBytes += bytes;
    this.#backpressure?.recordLogGrowth(bytes);
  }

  /** Resolves when the snapshot in progress, if any, has ended. @throws RuntimeError `disk-full` if it did not fit */
  async idle(): Promise<void> {
    await this.#inProgress;
    if (this.#postponed !== undefined) throw noSpaceError();
  }

  /** Whether a snapshot is postponed, and there is clearly more space now. */
  async shouldRetry(): Promise<boolean> {
    const { bytes = 0, retryAt = Infinity } = this.#postponed ?? {};
    return performance.now() >= retryAt && this.#hasSpaceFor(bytes + marginOf(bytes));
  }

  /** Whether no snapshot is in progress or postponed. */
  get isIdle(): boolean {
    return this.#inProgress === undefined && this.#postponed === undefined;
  }

  /** Abandons the snapshots that are being written. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#inProgress?.catch(() => {});
    await this.transfers.stop();
  }

  async #hasSpaceFor(bytes: number): Promise<boolean> {
    const free = await this.#options.freeBytes();
    return bytes <= free - marginOf(free);
  }

  #write(meta: SnapshotMeta, onSize: (bytes: number) => void = () => {}): SnapshotWriter {
    return limitToFreeSpace(this.#options.store.writeSnapshot(meta), this.#options.freeBytes, onSize);
  }

  #postpone(error: unknown, startedAt: number): true {
    ignoreDiskFull(error);
    const retryAt = startedAt + retryCostFactor * (performance.now() - startedAt);
    this.#postponed = { bytes: this.#takenBytes, retryAt };
    this.#lastSize = Math.max(this.#expectedSize, this.#takenBytes);
    this.#options.onPostponed();
    return true;
  }

  async #takeConcurrently(meta: SnapshotMeta, chunks: Chunks): Promise<boolean> {
    const { host, logAllowanceBytes } = this.#options;
    const backpressure = new SnapshotBackpressure(logAllowanceBytes, (isOn) =>
      host.step({ type: 'throttle', isOn }),
    );
    this.#backpressure = backpressure;
    try {
      return await this.#take(
        meta,
        throttleChunks(chunks, {
          areCopied: true,
          isUrgent: () => this.#isFinishing || backpressure.isUrgent,
        }),
        backpressure,
      );
    } finally {
      this.#backpressure = undefined;
      backpressure.end();
    }
  }

  /** Writes a snapshot, and returns whether it is now the latest one. */
  async #take(meta: SnapshotMeta, chunks: Chunks, backpressure?: SnapshotBackpressure): Promise<boolean> {
    await this.#options.makeRoomFor?.(this.#expectedSize);
    const writer = this.#write(meta, (bytes) => (this.#takenBytes = bytes));
    // A snapshot from another member may have superseded this one.
    const isObsolete = (): boolean => this.#isStopped || meta.slot <= this.#latestSlot;
    const size = await writeChunks(backpressure?.track(writer) ?? writer, chunks, isObsolete);
    if (isObsolete()) {
      await writer.discard();
      return false;
    }
    this.#lastSize = size;
    return this.#commit('snapshot', meta, writer);
  }

  /** Commits a snapshot and reports it to the replica, unless a later one has been committed. */
  #commit(type: 'snapshot' | 'install', meta: SnapshotMeta, writer: SnapshotWriter): Promise<boolean> {
    const { host, flushTrace, recovery, onCommit, freeBytes, checkpointBytes } = this.#options;
    const commit = (): Promise<void> => writer.commit();
    const committed = this.#lastCommit.then(async () => {
      if (meta.slot <= this.#latestSlot) {
        await writer.discard();
        return false;
      }
      // The trace must contain the actions that led to this snapshot.
      flushTrace();
      const compaction = type === 'snapshot' ? this.#compaction : undefined;
      await (recovery?.point?.commit(meta.index, compaction, commit) ?? commit()).catch(
        async (error: unknown) => {
          if (isDiskFull(error)) await writer.discard();
          throw error;
        },
      );
      const free = await freeBytes();
      this.#latestSlot = meta.slot;
      this.#recoveredBytes = 0;
      this.#postponed = undefined;
      onCommit(meta.slot);
      host.stepInOrder({ type, ...meta }, () => {
        this.#offeredSlot = meta.slot;
        for (const to of this.#waitingPeers) this.transfers.offer(to);
        this.#waitingPeers.clear();
      });
      // Without space for the copy, the old segments stay until the next snapshot, as after a crash.
      if ((checkpointBytes?.() ?? 0) <= free / 2) host.checkpoint();
      // Only a sync frees the old segments, and an idle or paused member has no other reason for one.
      void host.flush();
      return true;
    });
    this.#lastCommit = committed.catch(() => {});
    return committed;
  }
}
