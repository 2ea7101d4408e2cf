import { rm, rmdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { RuntimeError } from '@synod/runtime';
import { nodeDisk } from '@synod/runtime/internal';
import { ignoreDiskFull, isDiskFull } from '../errors.js';
import type { Chunks } from '../snapshots/chunks.js';
import { noSpaceError } from '../snapshots/space.js';
import { type SnapshotHeader, snapshotVersion } from '../storage/snapshot-file.js';
import type { SnapshotMeta } from '../store.js';
import {
  corruptionError,
  findLogSnapshot,
  findSnapshot,
  isRecoveryFile,
  listStates,
  readChunks,
  recoveryDirectoryName,
  retainFile,
  writeSnapshot,
} from './files.js';
import { type CommandRun, decodeJournal, encodeJournal, type RecoveryNotes } from './journal.js';
import { PostponedWrites } from './postponed-writes.js';

/** What a recovery point needs from the log of the current configuration. */
export interface RecoveryHost {
  readonly configuration: number;
  /** Tells the log the size of the snapshot that it has not opened itself. */
  readonly onSize: (bytes: number) => void;
  readonly hasSpaceFor: (bytes: number) => Promise<boolean>;
  readonly fail: (error: unknown) => void;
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

/** After a deployment, a snapshot is kept for this many thresholds, because the log may have been nearly due. */
const holdFactor = 2;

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
  /** The snapshots that `makeRoom` last had to leave on the disk, besides the log's own. */
  heldFiles: readonly { readonly path: string; readonly size: number }[] = [];
  readonly folder: string;
  readonly #dataDir: string;
  readonly #postponed = new PostponedWrites((error) => this.host?.fail(error));
  #owner = { cluster: '', node: '', disk: '' };
  #base = 0;
  #stop = 0;
  /** The index of the log's own snapshot. */
  #compacted = 0;
  /** The index of the last snapshot of the log that this process has taken. */
  #taken: number | undefined;
  #lastIndex = 0;
  /** The replica holds most of these commands too, so they take little extra memory. */
  #runs: CommandRun[] = [];
  #commandBytes = 0;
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

  get compacted(): number {
    return this.#compacted;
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

  /** What the commands count towards the snapshot threshold. The log's own count starts again at each forced snapshot. */
  get weight(): number {
    return this.#commandBytes / (this.notes.isHeld === true ? holdFactor : 1);
  }

  /** Call it once the log is open, and so has locked the directory. */
  load(owner: { readonly cluster: string; readonly node: string; readonly disk: string }): Promise<void> {
    this.#owner = owner;
    return this.#exclusively(async () => {
      const { index = 0, size = 0 } = (await findLogSnapshot(this.#dataDir)) ?? {};
      this.host?.onSize(size);
      const hasJournal = (await nodeDisk.list(this.folder)).includes(journalName);
      const stored = hasJournal ? await decodeJournal(this.#readOwn(journalName)) : undefined;
      const { doubt, settledAt } = stored?.manifest.notes ?? {};
      if (stored?.manifest.disk === owner.disk) this.notes = { doubt, settledAt };
      // A crash, or a release without recovery points, may have left one that the log has passed.
      if (
        stored?.manifest.disk !== owner.disk ||
        stored.manifest.through < index ||
        stored.manifest.base > index
      )
        return this.#restartAt(index);
      const { base, stop, through, notes } = stored.manifest;
      [this.#stop, this.#lastIndex, this.#compacted] = [stop, through, index];
      this.#runs = stored.runs;
      this.#startAt(base);
      this.notes = notes;
      // Each interrupted stop may have left a file of the size of the state.
      await this.#removeAllBut([journalName, ...this.#neededStates()]);
    });
  }

  /** Reads the snapshot at `latest`, or one that is kept. */
  async *read(index: number): AsyncGenerator<Uint8Array, void, undefined> {
    // If no command has followed a deployment or a rollback, the log's next snapshot has the same index as the kept one.
    const isRetained =
      this.notes.deployments?.some((deployment) => deployment.index === index) === true &&
      (await nodeDisk.list(this.folder)).includes(stateName(index));
    const own = index === this.#compacted && !isRetained ? await findLogSnapshot(this.#dataDir) : undefined;
    yield* own === undefined ? this.#readOwn(stateName(index)) : readChunks(own.path);
  }

  /**
   * Stores notes durably. A full disk only postpones that, because the next start would come to the same conclusions.
   *
   * @throws RuntimeError `disk-full` for a rollback, which a crash must not undo
   */
  annotate(notes: RecoveryNotes): Promise<void> {
    return this.#exclusively(async () => {
      if (JSON.stringify(notes) === JSON.stringify(this.notes)) return;
      const isRollback =
        (notes.override?.startFrom ?? 'snapshot') !== 'snapshot' &&
        !isDeepStrictEqual(notes.override, this.notes.override);
      this.notes = notes;
      try {
        await this.#save(this.latest);
      } catch (error) {
        if (isRollback || !isDiskFull(error)) throw error;
        this.#postponed.add(() => this.#saveIfSpace());
      }
    });
  }

  /**
   * Makes the stop snapshot the log's own, so that lagging members receive it instead of the commands before it. A full
   * disk postpones that.
   */
  async adoptStop(): Promise<void> {
    const index = this.#stop;
    if (!(await this.#adoptIfSpace(index).catch(ignoreDiskFull)))
      this.#postponed.add(() => this.#adoptIfSpace(index));
  }

  /** Lets the next snapshot count as an ordinary one. */
  release(): void {
    this.#isReleased = this.#lastIndex > this.#compacted;
  }

  /**
   * Stores that the operator has confirmed the state, and deletes the snapshots that the next start does not need.
   *
   * @param keepFrom the index from which they stay
   */
  confirm(update: () => RecoveryNotes, keepFrom: number): Promise<void> {
    return this.#exclusively(async () => {
      this.notes = update();
      // A release that a deployment has overruled must not apply to a later snapshot.
      this.#isReleased = false;
      this.#dropBefore(keepFrom);
      await this.#saveSmaller();
      this.heldFiles = [];
    });
  }

  /**
   * Deletes the snapshots that no doubt holds, because the disk is nearly full.
   *
   * @param replaceStop takes a snapshot of the log. Like the stop's, that keeps new rules from the earlier commands
   */
  makeRoom(missingBytes: number, replaceStop: () => void): Promise<void> {
    return this.#inOrder(async () => {
      if (this.#isClosed || this.isPaused) return;
      const { doubt, anchor = this.#base } = this.notes;
      const base = this.#base;
      const states = (await listStates(this.folder)).filter(
        ({ name }) => name !== stateName(this.#compacted),
      );
      const bytesExcept = (names: readonly string[]): number =>
        states.reduce((sum, { name, size }) => sum + (names.includes(name) ? 0 : size), 0);
      this.#dropBefore(doubt?.from ?? Infinity);
      const isStopSpare = doubt === undefined && !this.#hasOverride && anchor < this.#stop;
      const isStillFull = bytesExcept(this.#neededStates()) < missingBytes;
      const dropsStop = isStopSpare && isStillFull && bytesExcept(this.kept.map(stateName)) >= missingBytes;
      if (dropsStop) this.#stop = anchor > this.#compacted ? anchor : 0;
      const needed = this.#neededStates();
      this.heldFiles = states.filter(({ name }) => needed.includes(name));
      if (bytesExcept(needed) > 0 || base < this.#base) await this.#saveSmaller();
      if (dropsStop) replaceStop();
    }).catch(ignoreDiskFull);
  }

  onApplied(run: CommandRun): void {
    if (run.index <= this.#lastIndex || run.commands.length === 0) return;
    this.#runs.push(run);
    this.#commandBytes += run.size;
    this.#lastIndex = run.index + run.commands.length - 1;
  }

  async saveStop(meta: SnapshotMeta, serialize: () => Chunks): Promise<void> {
    await this.#postponed.cancel();
    return this.#exclusively(async () => {
      if (meta.index <= this.latest) return;
      await writeSnapshot(this.folder, stateName(meta.index), this.#header(meta), serialize());
      const previous = this.#stop;
      this.#stop = meta.index;
      const { size } = await stat(join(this.folder, stateName(meta.index)));
      if (size <= maxExaminedBytes) this.notes = (await this.onStop?.()) ?? this.notes;
      await this.#save(meta.index).catch(async (error: unknown) => {
        // Unless the journal has come to name the snapshot, that only takes the space that the next start needs.
        if ((await findSnapshot(join(this.folder, journalName)))?.index !== meta.index) {
          this.#stop = previous;
          await rm(join(this.folder, stateName(meta.index)), { force: true });
        }
        throw error;
      });
    });
  }

  /** At a stop that needs no snapshot of its own, examines the log's. Only the code that wrote it can vouch for it. */
  examineLatest(): Promise<void> {
    return this.#exclusively(async () => {
      if (this.#taken !== this.latest) return;
      const { size = Infinity } = (await findLogSnapshot(this.#dataDir)) ?? {};
      if (size > maxExaminedBytes || this.onStop === undefined) return;
      this.notes = await this.onStop();
      await this.#save(this.latest).catch(ignoreDiskFull);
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
      const isNew = compaction !== undefined && index > this.latest;
      const isSpent = compaction === undefined ? index > this.latest : this.#isSpent(compaction);
      if (isSpent && index >= this.latest) {
        await commit();
        await this.#restartAt(index);
      } else if (index <= this.latest) {
        await commit();
        this.#compacted = Math.max(this.#compacted, index);
      } else {
        if ((await this.host?.hasSpaceFor(this.#commandBytes)) === false) throw noSpaceError();
        await this.#save(index);
        await commit();
        [this.#compacted, this.#stop] = [index, 0];
        if (compaction !== undefined) this.#dropExpired(compaction);
        // Without space, the first journal stays, as after a crash.
        if (await this.host?.hasSpaceFor(this.#commandBytes)) await this.#save(index).catch(ignoreDiskFull);
      }
      if (isNew) this.#taken = index;
    });
  }

  /** Waits for pending writes and prevents further ones, because another process may soon own the directory. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#postponed.cancel();
    await this.#lastWrite;
  }

  async #saveIfSpace(): Promise<boolean> {
    if ((await this.host?.hasSpaceFor(this.#commandBytes)) === false) return false;
    await this.#inOrder(() => this.#save(this.latest));
    return true;
  }

  /** @returns false if the disk is too full */
  async #adoptIfSpace(index: number): Promise<boolean> {
    const isObsolete = (): boolean => this.#isClosed || index <= this.#compacted;
    if (isObsolete()) return true;
    const { host, folder } = this;
    const name = stateName(index);
    const stop = await findSnapshot(join(folder, name));
    // A later configuration starts with a snapshot in any case.
    if (stop === undefined || stop.configuration !== host?.configuration) return true;
    if (!(await host.hasSpaceFor(stop.size))) return false;
    await host.install({ slot: stop.slot, index }, this.#readOwn(name)).catch((error: unknown) => {
      if (!isObsolete() && host === this.host) throw error;
    });
    await this.#inOrder(async () => {
      // The two copies can now be one file.
      const own = this.#isClosed ? undefined : await findLogSnapshot(this.#dataDir);
      if (own?.index === index) await retainFile(own.path, folder, name);
    });
    return true;
  }

  #bytesAfter(index: number): number {
    return this.#runs.reduce((sum, run) => sum + (run.index > index ? run.size : 0), 0);
  }

  #startAt(base: number): void {
    this.#base = base;
    this.#runs = this.#runs.filter((run) => run.index > base);
    this.#commandBytes = this.#bytesAfter(base);
  }

  #neededStates(): readonly string[] {
    return [...this.kept, this.#stop].filter((index) => index > 0).map(stateName);
  }

  #isSpent(compaction: Compaction): boolean {
    if (this.notes.isHeld === true) return this.#oldestUnexpired(compaction) === undefined;
    return compaction.isDue || this.#isReleased;
  }

  /** Each deployment has its own term, so that an earlier one does not shorten it. */
  #oldestUnexpired({ thresholdBytes }: Compaction): number | undefined {
    const indexes = [this.#base, ...(this.notes.deployments ?? []).map(({ index }) => index)];
    return indexes.find((index) => this.#bytesAfter(index) < holdFactor * thresholdBytes);
  }

  #dropExpired(compaction: Compaction): void {
    const base = this.#oldestUnexpired(compaction) ?? this.#base;
    if (base === this.#base) return;
    const { anchor = this.#base, deployments } = this.notes;
    this.notes = {
      ...this.notes,
      anchor: anchor < base ? this.#compacted : anchor,
      deployments: deployments?.filter(({ index }) => index >= base),
    };
    this.#startAt(base);
    this.onEnded?.(base);
  }

  get #hasOverride(): boolean {
    return this.notes.override?.index === this.latest;
  }

  /** Forgets the kept snapshots before an index, as far as the log's own can replace them. */
  #dropBefore(limit: number): void {
    const { anchor = this.#base, deployments = [], override, isHeld } = this.notes;
    // Until a rollback has taken a snapshot, the log may have that of the faulty code.
    const isOverruled =
      override !== undefined && override.startFrom !== 'snapshot' && override.index >= this.#compacted;
    const oldest = isOverruled ? Math.min(limit, anchor) : limit;
    const starts = [...this.kept, this.#compacted].filter(
      (index) => index <= Math.min(oldest, this.#compacted),
    );
    const base = Math.max(this.#base, ...starts);
    const remaining = deployments.filter(({ index }) => index >= oldest);
    this.notes = {
      ...this.notes,
      anchor: Math.max(anchor, base),
      deployments: remaining.length > 0 ? remaining : undefined,
      isHeld: isHeld === true && limit < Infinity,
    };
    if (isHeld === true && base > this.#base) this.onEnded?.(base);
    this.#startAt(base);
  }

  /** Even a shorter journal needs space, but a start can often do without one. */
  async #saveSmaller(): Promise<void> {
    try {
      await this.#save(this.latest);
    } catch (error) {
      const needsJournal = this.#base < this.latest || this.#hasOverride || this.notes.doubt !== undefined;
      if (needsJournal || !isDiskFull(error)) throw error;
      await this.#removeAll();
    }
  }

  async #restartAt(index: number): Promise<void> {
    if (this.notes.isHeld === true) this.onEnded?.(index);
    [this.#compacted, this.#stop] = [index, 0];
    this.#lastIndex = Math.max(this.#lastIndex, index);
    this.#startAt(index);
    const { doubt, settledAt = -1 } = this.notes;
    // The snapshot may have begun before the confirmation.
    this.notes = { doubt, ...(settledAt >= index && { settledAt }) };
    this.#isReleased = false;
    this.heldFiles = [];
    if (doubt === undefined && settledAt < index) return this.#removeAll();
    // If the disk is full, the old journal still has the doubt.
    await this.#save(index).catch(ignoreDiskFull);
  }

  async #removeAll(): Promise<void> {
    // The journal goes first, so that it never names a missing file.
    await rm(join(this.folder, journalName), { force: true });
    await this.#removeAllBut([]);
    await rmdir(this.folder).catch(() => {});
  }

  async #save(through: number): Promise<void> {
    const { folder, notes } = this;
    const needed = this.#neededStates();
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
