import type { Batch } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import type { LogStore, SnapshotPlace, SnapshotWriter, StoredSnapshot } from '../log-store.js';
import type { Host } from '../member/member-host.js';
import type { PeerMessage } from '../member/member-wire.js';
import { type Chunks, paced, writeChunks } from './paced.js';
import { SnapshotPace } from './snapshot-pace.js';
import { type Transfers, transfers } from './transfers.js';

export interface SnapshotOptions {
  readonly store: LogStore;
  readonly host: Pick<Host, 'take' | 'takeInTurn' | 'checkpoint'>;
  /** Returns the state of the program. Without it, this member takes no snapshots. */
  readonly state: (() => Chunks) | undefined;
  /** Whether the program may go on while its state is written. */
  readonly isAside: boolean;
  /** The bytes of commands after which a snapshot is taken: more if the last one was large. */
  readonly every: number;
  /** The bytes of commands that may be executed during a snapshot before the log has to wait for it. */
  readonly maxLeadBytes: number;
  /** This is multiplied by it: each member has another factor, so that they don't all write at once. */
  readonly factor: number;
  readonly send: (to: NodeId, message: PeerMessage) => void;
  /** Hands the trace to the operating system. */
  readonly flush: () => void;
  readonly executed: () => number;
  /** Whether the disk has room for a snapshot of this size. */
  readonly hasRoom: (bytes: number) => Promise<boolean>;
  readonly fail: (error: unknown) => void;
}

/**
 * The log is kept in memory until a snapshot covers it, so a snapshot starts when the log has reached this fraction of the
 * last one. A smaller fraction would save memory and write more to disk.
 */
const logShare = 1 / 3;

/** The snapshots of one member: its own, and those that go from member to member. */
export class Snapshots {
  readonly transfers: Transfers;
  readonly #options: SnapshotOptions;
  /** The last slot of the latest snapshot, and of the latest that others may have. */
  #latest: number;
  #offered: number;
  #size = 0;
  /** The bytes of commands since the last snapshot began. */
  #logBytes = 0;
  /** Members that want the first one. */
  readonly #wanted = new Set<NodeId>();
  /** Settled when the last one that was finished has its name. */
  #named: Promise<unknown> = Promise.resolve();
  /** The one that is being written. */
  #taking: Promise<boolean> | undefined;
  #pace: SnapshotPace | undefined;
  #isOver = false;

  constructor(options: SnapshotOptions) {
    const { store } = options;
    this.#options = options;
    // A log that goes on with another one has a state before its first slot, too.
    this.#latest = store.recovered.snapshot?.slot ?? (store.beginning === undefined ? 0 : -1);
    this.#offered = this.#latest;
    this.transfers = transfers({
      ...options,
      offered: () => this.#offered,
      accepts: (size) => {
        // If it does not fit, the member reports a full disk until it does.
        this.#size = Math.max(this.#size, size);
        return options.hasRoom(size);
      },
      install: async (place, writer) => void (await this.#commit('install', place, writer)),
    });
  }

  /** Offers the latest snapshot to another member; or the first one, as soon as it is there. */
  offer(to: NodeId): void {
    if (this.#offered >= 0) this.transfers.offer(to);
    else this.#wanted.add(to);
  }

  /** Whether there is one, also of the state before the first slot. */
  get hasOne(): boolean {
    return this.#latest >= 0;
  }

  /** An estimate of the size of the next snapshot. The state may have grown by every command since the last. */
  get nextSize(): number {
    return this.#size + (this.#options.state === undefined ? 0 : this.#logBytes);
  }

  async open(): Promise<StoredSnapshot | undefined> {
    const stored = await this.#options.store.readSnapshot();
    this.#size = Math.max(this.#size, stored?.size ?? 0);
    return stored;
  }

  /**
   * Takes a snapshot of the program's state if so many bytes of commands came since the last one. One is taken at a time.
   *
   * @returns whether there is a new one, or will be. If that comes to nothing, the member ends
   * @throws what the program throws
   */
  async atRest(place: SnapshotPlace, bytes: number): Promise<boolean> {
    const { state, isAside, factor, every, fail } = this.#options;
    if (state === undefined || this.#taking !== undefined || this.#isOver) return false;
    // Large states are staggered less, because the later member pays for it in memory.
    if (bytes < Math.max(factor * every, Math.sqrt(factor) * logShare * this.#size)) return false;
    // Somebody wants one, and the latest has everything.
    if (place.slot <= this.#latest) return true;
    const chunks = state();
    this.#logBytes = 0;
    this.#taking = (isAside ? this.#takeAside(place, chunks) : this.#take(place, chunks)).finally(() => {
      this.#taking = undefined;
    });
    if (!isAside) return this.#taking;
    this.#taking.catch(fail);
    return true;
  }

  /** Call it for each executed batch, so that a snapshot in progress keeps pace with the log. */
  onExecute({ commands }: Batch): void {
    const bytes = commands.reduce((sum, { length }) => sum + length, 0);
    this.#logBytes += bytes;
    this.#pace?.addLog(bytes);
  }

  /** Gives up the snapshots that are being written. */
  async end(): Promise<void> {
    this.#isOver = true;
    await this.#taking?.catch(() => {});
    await this.transfers.end();
  }

  async #takeAside(place: SnapshotPlace, chunks: Chunks): Promise<boolean> {
    const { host, maxLeadBytes } = this.#options;
    const pace = new SnapshotPace(maxLeadBytes, (isOn) => host.take({ type: 'throttle', isOn }));
    this.#pace = pace;
    try {
      return await this.#take(place, paced(chunks, { areCopied: true, isUrgent: () => pace.isUrgent }), pace);
    } finally {
      this.#pace = undefined;
      pace.end();
    }
  }

  /** Writes a state down. @returns whether it is the latest snapshot now */
  async #take(place: SnapshotPlace, chunks: Chunks, pace?: SnapshotPace): Promise<boolean> {
    const writer = await this.#options.store.writeSnapshot(place);
    // A snapshot from another member may have overtaken this one.
    const isObsolete = (): boolean => this.#isOver || place.slot <= this.#latest;
    const size = await writeChunks(pace?.track(writer) ?? writer, chunks, isObsolete);
    if (isObsolete()) {
      await writer.discard();
      return false;
    }
    this.#size = size;
    return this.#commit('snapshot', place, writer);
  }

  /** Makes a snapshot the latest one, unless there is a later one by now; and tells the member. */
  #commit(type: 'snapshot' | 'install', place: SnapshotPlace, writer: SnapshotWriter): Promise<boolean> {
    const { host, flush } = this.#options;
    const committed = this.#named.then(async () => {
      if (place.slot <= this.#latest) {
        await writer.discard();
        return false;
      }
      // The trace must have the steps that led to it.
      flush();
      await writer.commit();
      this.#latest = place.slot;
      host.takeInTurn({ type, ...place }, () => {
        this.#offered = place.slot;
        for (const to of this.#wanted) this.transfers.offer(to);
        this.#wanted.clear();
      });
      host.checkpoint();
      return true;
    });
    this.#named = committed.catch(() => {});
    return committed;
  }
}
