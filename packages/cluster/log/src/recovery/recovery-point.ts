import { rm, rmdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeDisk, RuntimeError } from '@synod/runtime';
import type { Chunks } from '../snapshots/chunks.js';
import { type SnapshotHeader, snapshotVersion } from '../storage/snapshot-file.js';
import type { SnapshotMeta } from '../store.js';
import {
  corruptionError,
  findLogSnapshot,
  findSnapshot,
  isRecoveryFile,
  readChunks,
  recoveryDirectoryName,
  retainFile,
  type SnapshotRef,
  writeSnapshot,
} from './files.js';
import { type CommandRun, decodeJournal, encodeJournal, type RecoveryNotes } from './journal.js';

/** What a recovery point needs from the log of the current configuration. */
export interface RecoveryHost {
  readonly configuration: number;
  /** Tells the log the size of the snapshot that it has not opened itself. */
  readonly onSize: (bytes: number) => void;
  readonly install: (meta: SnapshotMeta, chunks: Chunks) => Promise<void>;
}

/** When a snapshot of the log ends the recovery point. */
export interface Compaction {
  /** Whether the length of the log has caused the snapshot. */
  readonly isDue: boolean;
  readonly thresholdBytes: number;
}

/** A second copy of a larger state would prolong a stop, and might not fit in memory. */
const maxExaminedBytes = 16_777_216;

const journalName = 'journal';
const stateName = (index: number): string => `state.${index}`;

/**
 * The last ordinary snapshot and all commands since, from which the application can rebuild its state if a later
 * snapshot is incomplete or misread. It also holds the snapshot of a graceful stop, which compacts nothing.
 *
 * It lives in a directory of its own and holds no promises or votes, so Paxos never depends on it.
 */
export class RecoveryPoint {
  /** While it is true, the member takes no part in the protocol, so that nothing replaces the files under examination. */
  isPaused = true;
  host: RecoveryHost | undefined;
  /** Called when the snapshot at this index ends a recovery point that was held. */
  onEnded: ((index: number) => void) | undefined;
  notes: RecoveryNotes = {};
  /** Examines the snapshot of a graceful stop, and returns the notes to store with it. */
  onStop: (() => Promise<RecoveryNotes>) | undefined;
  readonly folder: string;
  readonly #dataDir: string;
  #owner = { cluster: '', node: '', disk: '' };
  #base = 0;
  #stop = 0;
  /** The index of the log's own snapshot. */
  #compacted = 0;
  #lastIndex = 0;
  /** The replica holds most of these commands too, so they take little extra memory. */
  #runs: CommandRun[] = [];
  #isReleased = false;
  #isClosed = false;
  #lastWrite: Promise<unknown> = Promise.resolve();

  constructor(dataDir: string) {
    this.#dataDir = dataDir;
    this.folder = join(dataDir, recoveryDirectoryName);
  }

  /** The index of the oldest snapshot, or 0 if the commands start at the initial state. */
  get base(): number {
    return this.#base;
  }

  /** The index of the newest snapshot, or 0. */
  get latest(): number {
    return Math.max(this.#stop, this.#compacted);
  }

  /** The indexes of the snapshots that stay until the recovery point ends, in ascending order. */
  get kept(): readonly number[] {
    const { anchor = this.#base, deployments = [] } = this.notes;
    return [...new Set([this.#base, anchor, ...deployments.map(({ index }) => index)])].toSorted(
      (a, b) => a - b,
    );
  }

  /** The commands after `base`. A gap in their indexes is that of a forced recovery. */
  get runs(): readonly CommandRun[] {
    return this.#runs;
  }

  /** Call it once the log is open, and so has locked the directory. */
  load(owner: { readonly cluster: string; readonly node: string; readonly disk: string }): Promise<void> {
    this.#owner = owner;
    return this.#exclusively(async () => {
      const { index = 0, size = 0 } = (await findLogSnapshot(this.#dataDir)) ?? {};
      this.host?.onSize(size);
      const hasJournal = (await nodeDisk.list(this.folder)).includes(journalName);
      const stored = hasJournal ? await decodeJournal(this.#readOwn(journalName)) : undefined;
      // A crash, or a release without recovery points, may have left one that the log has passed.
      if (
        stored?.manifest.disk !== owner.disk ||
        stored.manifest.through < index ||
        stored.manifest.base > index
      )
        return this.#restartAt(index);
      const { base, stop, through, notes } = stored.manifest;
      [this.#base, this.#stop, this.#lastIndex, this.#compacted] = [base, stop, through, index];
      this.#runs = stored.runs;
      this.notes = notes;
    });
  }

  /** Reads the snapshot at `latest`, or one that is kept. */
  async *read(index: number): AsyncGenerator<Uint8Array, void, undefined> {
    const own = index === this.#compacted ? await findLogSnapshot(this.#dataDir) : undefined;
    yield* own === undefined ? this.#readOwn(stateName(index)) : readChunks(own.path);
  }

  /** Stores notes durably. */
  annotate(notes: RecoveryNotes): Promise<void> {
    return this.#exclusively(async () => {
      if (JSON.stringify(notes) === JSON.stringify(this.notes)) return;
      this.notes = notes;
      await this.#save(this.latest);
    });
  }

  /** Makes the stop snapshot the log's own, so that lagging members receive it instead of the commands before it. */
  async adoptStop(): Promise<void> {
    if (this.#isClosed || this.#stop <= this.#compacted) return;
    const name = stateName(this.#stop);
    const { slot, index, configuration } = (await findSnapshot(join(this.folder, name))) as SnapshotRef;
    // A later configuration starts with a snapshot in any case.
    if (configuration !== this.host?.configuration) return;
    await this.host.install({ slot, index }, this.#readOwn(name));
    await this.#exclusively(async () => {
      // The two copies can now be one file.
      const own = await findLogSnapshot(this.#dataDir);
      if (own?.index === index) await retainFile(own.path, this.folder, name);
    });
  }

  /** Lets the next snapshot count as an ordinary one. */
  release(): void {
    this.#isReleased = this.#lastIndex > this.#compacted;
  }

  onApplied(run: CommandRun): void {
    if (run.index <= this.#lastIndex || run.commands.length === 0) return;
    this.#runs.push(run);
    this.#lastIndex = run.index + run.commands.length - 1;
  }

  saveStop(meta: SnapshotMeta, serialize: () => Chunks): Promise<void> {
    return this.#exclusively(async () => {
      if (meta.index <= this.latest) return;
      await writeSnapshot(this.folder, stateName(meta.index), this.#header(meta), serialize());
      this.#stop = meta.index;
      const { size } = await stat(join(this.folder, stateName(meta.index)));
      if (size <= maxExaminedBytes) this.notes = (await this.onStop?.()) ?? this.notes;
      await this.#save(meta.index);
    });
  }

  /**
   * Commits a snapshot of the log. Unless that is ordinary compaction, it first saves what the log will discard.
   *
   * @param compaction undefined for a snapshot that this process has not taken
   */
  commit(index: number, compaction: Compaction | undefined, commit: () => Promise<void>): Promise<void> {
    // The log waits for its own commits before it unlocks the directory.
    return this.#inOrder(async () => {
      const isSpent = compaction === undefined ? index > this.latest : this.#isSpent(compaction);
      if (isSpent && index >= this.latest) {
        await commit();
        await this.#restartAt(index);
      } else if (index <= this.latest) {
        await commit();
        this.#compacted = Math.max(this.#compacted, index);
      } else {
        await this.#save(index);
        await commit();
        [this.#compacted, this.#stop] = [index, 0];
        await this.#save(index);
      }
    });
  }

  /** Waits for pending writes and prevents further ones, because another process may soon own the directory. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#lastWrite;
  }

  #isSpent({ isDue, thresholdBytes }: Compaction): boolean {
    const bytes = this.#runs.reduce((sum, { size }) => sum + size, 0);
    // The log may have been nearly due when the code changed.
    if (this.notes.isHeld === true) return bytes >= 2 * thresholdBytes;
    return isDue || this.#isReleased || bytes >= thresholdBytes;
  }

  async #restartAt(index: number): Promise<void> {
    if (this.notes.isHeld === true) this.onEnded?.(index);
    [this.#base, this.#compacted, this.#stop] = [index, index, 0];
    this.#lastIndex = Math.max(this.#lastIndex, index);
    this.#runs = this.#runs.filter((run) => run.index > index);
    [this.notes, this.#isReleased] = [{}, false];
    // The journal goes first, so that it never names a missing file.
    await rm(join(this.folder, journalName), { force: true });
    await this.#removeAllBut([]);
    await rmdir(this.folder).catch(() => {});
  }

  async #save(through: number): Promise<void> {
    const { folder, notes } = this;
    const needed = [...this.kept, this.#stop].filter((index) => index > 0).map(stateName);
    const present = await nodeDisk.list(folder);
    const own = await findLogSnapshot(this.#dataDir);
    const ownName = stateName(own?.index ?? 0);
    if (own !== undefined && needed.includes(ownName) && !present.includes(ownName))
      await retainFile(own.path, folder, ownName);
    const manifest = { disk: this.#owner.disk, base: this.#base, through, stop: this.#stop, notes };
    const header = this.#header({ slot: 0, index: through });
    await writeSnapshot(folder, journalName, header, encodeJournal(manifest, this.#runs));
    await this.#removeAllBut([journalName, ...needed]);
  }

  async #removeAllBut(needed: readonly string[]): Promise<void> {
    for (const name of await nodeDisk.list(this.folder))
      if (isRecoveryFile(name) && !needed.includes(name)) await rm(join(this.folder, name), { force: true });
  }

  async *#readOwn(name: string): AsyncGenerator<Uint8Array, void, undefined> {
    const path = join(this.folder, name);
    try {
      yield* readChunks(path);
    } catch (cause) {
      throw corruptionError(path, cause);
    }
  }

  #header(meta: SnapshotMeta): SnapshotHeader {
    const { cluster, node } = this.#owner;
    const configuration = this.host?.configuration ?? 1;
    return { snapshot: snapshotVersion, cluster, node, configuration, members: '', ...meta };
  }

  #exclusively(work: () => Promise<void>): Promise<void> {
    if (this.#isClosed)
      return Promise.reject(new RuntimeError('closed', `The log in ${this.#dataDir} is closed.`));
    return this.#inOrder(work);
  }

  #inOrder(work: () => Promise<void>): Promise<void> {
    const done = this.#lastWrite.then(work);
    this.#lastWrite = done.catch(() => {});
    return done;
  }
}

/** A symbol keeps the option out of the public API, and survives a copy of the options. */
const key = Symbol('recovery point');

/** Options to add to those of `openLog`. The caller must `load` the recovery point, and then clear `isPaused`. */
export function recoveryPointOption(point: RecoveryPoint | undefined): object {
  return { [key]: point };
}

export function recoveryPointOf(options: object): RecoveryPoint | undefined {
  return (options as { readonly [key]?: RecoveryPoint })[key];
}
