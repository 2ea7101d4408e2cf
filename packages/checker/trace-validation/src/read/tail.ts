import { type BigIntStats, fstatSync, readdirSync, statSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';
import { utf8Bytes } from '@synod/tla/node/internal';
import { byLabel, hasGap, isArchive, type LogPart, laterParts, logPartOf } from './rotation.js';
import { RotationMarker } from './split-lines.js';

/** Options and callbacks of {@link tail}. */
export interface TailListener {
  /** Called whenever the reader has caught up with the writer. */
  readonly onIdle?: () => void;
  /** Called if lines may have been missed because of a log rotation. */
  readonly onLoss?: (message: string) => void;
  /** The mapping's `rotation`. With `ascending`, the log continues under the next number or date, as in `app1.log`. */
  readonly rotation?: 'ascending' | 'descending' | 'none' | 'undeclared' | undefined;
  /** With `rotation`, called at the end for each unread file in which the log may have continued. */
  readonly onUnread?: (file: string) => void;
}

const rotationAdvice =
  'In the mapping, set "rotation" to "ascending" if the log continues there, and otherwise to "none"';

const pollIntervalMs = 100;
const chunkBytes = 65_536;

/** The last bytes read serve as a fingerprint, to detect a file that was truncated and has grown again. */
const fingerprintBytes = 1024;

/**
 * Reads a log as UTF-8 while it is written, and follows it across rotation. A `RotationMarker` chunk precedes each new
 * file. When the signal is aborted, it reads what has been written by then and ends.
 *
 * @throws InputError if the log cannot be read
 */
export async function* tail(
  path: string,
  signal: AbortSignal,
  listener: TailListener = {},
): AsyncGenerator<Uint8Array> {
  const log = new FollowedLog(path, signal, listener);
  let file: OpenFile | undefined = await openFile(path);
  try {
    while (file !== undefined) {
      yield* utf8Bytes(log.read(file), path);
      file = log.queue.shift();
      if (file !== undefined) yield Object.assign(new RotationMarker(), { file: log.path });
    }
    if (listener.rotation !== undefined) log.reportUnreadFiles();
  } finally {
    await log.close();
  }
}

/** One generation of a log: the current file, or an archive left by log rotation. */
interface OpenFile {
  readonly handle: FileHandle;
  /** An archive is no longer written, so it is read only to its end. */
  readonly isArchive: boolean;
  position: number;
  /** The bytes just before `position`. */
  fingerprint: Buffer;
}

class FollowedLog {
  /** The files to read after the current one, oldest first. */
  readonly queue: OpenFile[] = [];
  /** The name of the file that is being written. */
  path: string;
  /** The kind of name that the log was seen to be renamed to. Until then, `app1.log` may be another process's log. */
  #archiveStyle: LogPart['style'] | undefined;
  readonly #initialFiles: ReadonlySet<string>;
  readonly #signal: AbortSignal;
  readonly #listener: TailListener;
  /** The archives that existed at the start or have been read. */
  readonly #seenArchives: Set<string>;
  /** The last file that was renamed. It stays open to detect late writes. */
  #retired: OpenFile | undefined;

  constructor(path: string, signal: AbortSignal, listener: TailListener) {
    this.path = path;
    this.#signal = signal;
    this.#listener = listener;
    this.#seenArchives = new Set(archivesOf(path).map(({ stats }) => identity(stats)));
    this.#initialFiles = new Set(siblingsOf(path));
  }

  reportUnreadFiles(): void {
    const { rotation, onLoss, onUnread } = this.#listener;
    const own = statOf(this.path);
    const archives = own === undefined ? [] : this.#newArchives(own, rotation !== 'none');
    const mayHaveMoved =
      rotation === 'ascending' || (rotation === 'undeclared' && this.#archiveStyle === undefined);
    const later = mayHaveMoved ? laterFiles(this.path) : [];
    for (const file of new Set([...archives, ...later].map(({ path }) => path))) onUnread?.(file);
    // `node1.log` and `node2.log` are more likely the logs of two processes.
    if (rotation === 'undeclared' && logPartOf(this.path).style === 'appended') return;
    const successor = later.find(
      ({ path, stats }) => !this.#initialFiles.has(path) && stats.birthtimeNs >= (own?.mtimeNs ?? 0n),
    );
    if (successor === undefined) return;
    const advice = rotation === 'undeclared' ? `. ${rotationAdvice}` : '';
    onLoss?.(`${successor.path} appeared after the last line of ${this.path}, and was not checked${advice}`);
  }

  /** Reads one generation, until it is rotated or the signal is aborted. */
  async *read(file: OpenFile): AsyncGenerator<Uint8Array> {
    try {
      if (file.isArchive) yield* readToEnd(file);
      else yield* this.#follow(file);
    } finally {
      if (file !== this.#retired) await file.handle.close();
    }
  }

  async close(): Promise<void> {
    await this.#retire(undefined);
    for (const { handle } of this.queue.splice(0)) await handle.close();
  }

  async *#follow(file: OpenFile): AsyncGenerator<Uint8Array> {
    for (;;) {
      const isLastPoll = this.#signal.aborted;
      const later = this.#listener.rotation === 'ascending' ? laterFiles(this.path) : [];
      const current = statOf(this.path);
      const stats = await file.handle.stat({ bigint: true });
      const isRenamed = current === undefined ? stats.nlink > 0n : !isSameFile(current, stats);
      if (isRenamed)
        this.#archiveStyle ??= archivesOf(this.path).find((archive) =>
          isSameFile(archive.stats, stats),
        )?.style;
      // The writer may keep using a renamed file until it reopens the log, so an empty new file does not yet count as a rotation.
      const isReplaced =
        current !== undefined &&
        !isSameFile(current, stats) &&
        (current.size > 0n || this.#hasSkippedGeneration(stats));
      const before = file.position;
      const isIntact = yield* readToEnd(file);
      const isEmptied = stats.size === 0n && file.position === 0 && this.#hasSkippedGeneration(stats);
      if ((!isIntact || isReplaced || isEmptied) && (yield* this.#rotate(file, isIntact))) return;
      if (!isRenamed && (await this.#moveOn(file, later))) return;
      if (isLastPoll) return;
      if (file.position > before) continue;
      this.#listener.onIdle?.();
      await pause(pollIntervalMs, undefined, { signal: this.#signal }).catch(() => {});
    }
  }

  /** Queues the first of the later files that is not compressed. Returns false if there is none. */
  async #moveOn(file: OpenFile, later: readonly Archive[]): Promise<boolean> {
    const next = later.find(({ path }) => !path.endsWith('.gz'))?.path;
    if (next === undefined || this.#archiveStyle !== undefined) return false;
    if (next !== later[0]?.path || hasGap(logPartOf(this.path), logPartOf(next)))
      this.#listener.onLoss?.(`${next}: the file before it was compressed or deleted, and was not checked`);
    this.queue.push(await openFile(next));
    await this.#retire(file);
    this.path = next;
    return true;
  }

  /**
   * Finishes the current generation, and queues the later ones: there may have been several rotations since the last
   * poll.
   *
   * @returns false if there is no new file to continue in yet
   */
  async *#rotate(file: OpenFile, isIntact: boolean): AsyncGenerator<Uint8Array, boolean> {
    const stats = await file.handle.stat({ bigint: true });
    const live = await openFile(this.path).catch((error: unknown) => {
      if (statOf(this.path) !== undefined) throw error;
    });
    // The log was renamed again in the meantime.
    if (live === undefined) return false;
    const liveStats = await live.handle.stat({ bigint: true });
    const archives = this.#newArchives(stats).filter((archive) => !isSameFile(archive.stats, liveStats));
    const opened: OpenFile[] = [];
    for (const archive of archives) opened.push(await openFile(archive.path, true));
    for (const seenStats of [stats, ...archives.map((archive) => archive.stats)])
      this.#seenArchives.add(identity(seenStats));
    this.queue.push(...opened, live);
    if (!isSameFile(stats, liveStats)) await this.#retire(file);
    // After copytruncate, the oldest new archive is the copy, and holds the lines written since the last poll.
    const [oldest] = opened;
    const copy = oldest && { ...file, handle: oldest.handle };
    if (!isIntact && copy !== undefined && (await readChunk({ ...copy })) !== undefined) {
      this.queue.shift();
      yield* this.read({ ...copy, isArchive: true });
    } else if (!isIntact) {
      this.#listener.onLoss?.(
        `${this.path}: the log was truncated and no uncompressed copy was found next to it, so lines written just before the truncation may not have been checked`,
      );
    }
    return true;
  }

  async #retire(file: OpenFile | undefined): Promise<void> {
    const previous = this.#retired;
    this.#retired = file;
    if (previous === undefined) return;
    const stats = await previous.handle.stat({ bigint: true });
    await previous.handle.close();
    this.#seenArchives.add(identity(stats));
    if (stats.size <= previous.position) return;
    this.#listener.onLoss?.(
      `${this.path}: lines were appended to the old file after the log was rotated, and were not checked`,
    );
  }

  /** Whether a whole generation was written and archived without being read. */
  #hasSkippedGeneration(current: BigIntStats): boolean {
    return this.#newArchives(current).length > 0;
  }

  /** @param includesDoubtful whether to include numbered files that may belong to another process */
  #newArchives(current: BigIntStats, includesDoubtful = false): readonly Archive[] {
    // Late writes change the identity of the retired file, but its inode cannot be reused while it is open.
    const openFiles =
      this.#retired === undefined
        ? [current]
        : [current, fstatSync(this.#retired.handle.fd, { bigint: true })];
    return archivesOf(this.path)
      .filter((archive) => includesDoubtful || isArchive(archive) || archive.style === this.#archiveStyle)
      .filter(
        ({ stats }) =>
          stats.size > 0n &&
          !openFiles.some((openStats) => isSameFile(stats, openStats)) &&
          !this.#seenArchives.has(identity(stats)),
      );
  }
}

async function openFile(path: string, isComplete = false): Promise<OpenFile> {
  const handle = await open(path).catch((cause: unknown) => {
    throw unreadable(path, cause);
  });
  return { handle, isArchive: isComplete, position: 0, fingerprint: Buffer.alloc(0) };
}

function unreadable(file: string, cause: unknown): InputError {
  return new InputError('file', `cannot be read: ${describeFileError(cause)}`, { file }, { cause });
}

/**
 * Reads up to the size that the file has now, so that a fast writer cannot keep the reader here forever.
 *
 * @returns false if the file was truncated or overwritten
 */
async function* readToEnd(file: OpenFile): AsyncGenerator<Uint8Array, boolean> {
  const { size } = await file.handle.stat();
  do {
    const isAtStart = file.fingerprint.every((byte) => byte === 0);
    const bytes = await readChunk(file);
    if (bytes === undefined) return false;
    if (bytes.length === 0) break;
    // A writer without O_APPEND keeps its offset after copytruncate, which leaves a hole of NUL bytes.
    const start = isAtStart ? bytes.findIndex((byte) => byte !== 0) : 0;
    if (start >= 0) yield bytes.subarray(start);
  } while (file.position < size);
  return true;
}

/**
 * Reads the next chunk. Returns undefined if the fingerprint no longer matches. One read call fetches both the
 * fingerprint and the chunk, so a truncation cannot occur between the check and the read.
 */
async function readChunk(file: OpenFile): Promise<Uint8Array | undefined> {
  const { handle, position, fingerprint } = file;
  const buffer = Buffer.alloc(fingerprint.length + chunkBytes);
  const { bytesRead } = await handle.read(buffer, 0, buffer.length, position - fingerprint.length);
  const bytes = buffer.subarray(0, bytesRead);
  if (!bytes.subarray(0, fingerprint.length).equals(fingerprint)) return undefined;
  file.position += bytesRead - fingerprint.length;
  file.fingerprint = Buffer.from(bytes.subarray(-fingerprintBytes));
  return bytes.subarray(fingerprint.length);
}

/** A rotated generation of a log. */
interface Archive {
  readonly style: LogPart['style'];
  readonly path: string;
  readonly stats: BigIntStats;
}

/** The uncompressed files next to a log that are named like its archives, oldest first. */
function archivesOf(path: string): readonly Archive[] {
  const parts = siblingsOf(path)
    .filter((file) => file !== path && !file.endsWith('.gz'))
    .map(logPartOf)
    .filter((part) => part.log === path)
    // Breaks ties between modification times: an earlier date is older, and so is a higher number.
    .toSorted((a, b) => (a.style === 'dated' ? byLabel(a, b) : byLabel(b, a)));
  return existing(parts).toSorted((a, b) => Number(a.stats.mtimeNs - b.stats.mtimeNs));
}

/** The files with a higher number or a later date. An empty one does not count, because the writer may not have moved yet. */
function laterFiles(path: string): readonly Archive[] {
  return existing(laterParts(path, siblingsOf(path))).filter(({ stats }) => stats.size > 0n);
}

function existing(parts: readonly LogPart[]): readonly Archive[] {
  return parts.flatMap(({ file: path, style }) => {
    const stats = statOf(path);
    return stats?.isFile() === true ? [{ path, style, stats }] : [];
  });
}

/**
 * An identifier of a file that survives renaming. The inode alone is not enough, because it is reused after a file is
 * deleted.
 */
function identity({ ino, size, mtimeNs }: BigIntStats): string {
  return `${ino} ${size} ${mtimeNs}`;
}

function isSameFile(a: BigIntStats, b: BigIntStats): boolean {
  return a.dev === b.dev && a.ino === b.ino;
}

function statOf(path: string): BigIntStats | undefined {
  try {
    return statSync(path, { bigint: true, throwIfNoEntry: false });
  } catch (cause) {
    throw unreadable(path, cause);
  }
}

/** The files in the same directory, which is spelt as in `path`. */
function siblingsOf(path: string): readonly string[] {
  try {
    return readdirSync(dirname(path)).map((name) => path.slice(0, -basename(path).length) + name);
  } catch {
    // A log can be readable in a directory that cannot be listed.
    return [];
  }
}
