import { bytesOf } from '@synod/log/internal';
import { decodeData, encodeData } from '../protocol/data.js';
import { ServiceError } from '../protocol/errors.js';
import { catchRejection, firstVersion, type StateMachine } from './application.js';
import type { StoredDivergenceRecord } from './divergence-record.js';
import type { SessionState } from './sessions.js';
import { versionArgument } from './versions.js';

/** The session table at the start of a snapshot. Its property names are part of the stored format. */
interface StoredSessions {
  readonly format: number;
  readonly sessions: readonly (readonly [
    id: number,
    ttl: number,
    lastActivityIndex: number,
    lastSequence: number,
    storedResults: readonly (readonly [number, Uint8Array])[],
  ])[];
  /** Closed or expired sessions. */
  readonly ended: readonly (readonly [id: number, lastSequence: number])[];
  /** The running checksum of all command results. */
  readonly digest: number;
  /** Whether low-disk mode is on (`SessionState.isLowDisk`). */
  readonly isShort?: true;
  /** Only in format 3, in which the format number no longer implies them. */
  readonly version?: number;
  readonly isUpgraded?: boolean;
  /** Only in the snapshots of a data directory. Earlier versions ignore them. */
  readonly unordered?: SessionState['unordered'];
  readonly divergence?: StoredDivergenceRecord;
  readonly recentDigest?: number | undefined;
}

/**
 * All formats have the same layout. Format 2 is written after a cluster upgrade, and format 3 after a switch of the
 * state machine's version, so that earlier releases refuse to open the state.
 */
const formats = { first: 1, upgraded: 2, versioned: 3 };

export function encodeSessions(
  { sessions, ended, digest, recentDigest, unordered, isLowDisk, isUpgraded, version }: SessionState,
  divergence?: StoredDivergenceRecord,
): Uint8Array {
  const stored: StoredSessions = {
    format: isUpgraded ? formats.upgraded : formats.first,
    sessions: Array.from(sessions, ([id, { ttl, activity, lastSequence, results }]) => [
      id,
      ttl,
      activity,
      lastSequence,
      [...results],
    ]),
    ended: [...ended],
    digest,
    ...(isLowDisk && { isShort: true }),
    ...(version > firstVersion && { format: formats.versioned, version, isUpgraded }),
    ...(divergence && { divergence, recentDigest, unordered }),
  };
  return encodeData(stored);
}

/**
 * Replaces all sessions with the stored ones.
 *
 * @returns the divergence record that is stored with them
 * @throws ServiceError if their format is too new
 */
export function decodeSessions(bytes: Uint8Array, to: SessionState): StoredDivergenceRecord | undefined {
  const stored = decodeData(bytes) as Partial<StoredSessions>;
  if (!Object.values(formats).includes(stored.format ?? 0))
    throw new ServiceError(
      'unknown-format',
      `the state on disk has format version ${String(stored.format)}, ` +
        `but only versions up to ${formats.versioned} are supported. ` +
        'Use the version of Synod that wrote it.',
    );
  const { sessions = [], ended = [], digest = 0, isShort: isLowDisk = false } = stored;
  to.sessions.clear();
  to.ended.clear();
  Object.assign(to.cached, { count: 0, bytes: 0 });
  to.digest = digest;
  to.isLowDisk = isLowDisk;
  to.recentDigest = stored.recentDigest;
  to.unordered &&= stored.unordered ?? { recent: 0, total: 0 };
  to.version = stored.version ?? firstVersion;
  to.isUpgraded = stored.isUpgraded ?? stored.format === formats.upgraded;
  for (const [id, ttl, activity, lastSequence, storedResults] of sessions) {
    // Copy the results, because they are views that would keep the snapshot's buffer in memory.
    const results = new Map(storedResults.map(([sequence, result]) => [sequence, Uint8Array.from(result)]));
    const size = storedResults.reduce((sum, [, { length }]) => sum + length, 0);
    to.sessions.set(id, { ttl, activity, lastSequence, results, resultBytes: size });
    to.cached.count += results.size;
    to.cached.bytes += size;
  }
  for (const [id, lastSequence] of ended) to.ended.set(id, lastSequence);
  return stored.divergence;
}

/**
 * The chunks of a snapshot: the length of the session table, the table, and the application's own chunks.
 *
 * The application's iterator is started immediately, so that whatever a generator copies before its first `yield` is
 * the current state.
 *
 * @param failed fails the snapshot, because a replay may turn out to be wrong after its snapshot has begun
 */
export function snapshotChunks(
  sessionTable: Uint8Array,
  application: StateMachine,
  version: number,
  failed: AbortSignal,
): AsyncIterable<Uint8Array | string> {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(sessionTable.length);
  const iterator = startSnapshot(application, version);
  const read = async (): Promise<IteratorResult<Uint8Array | string>> => iterator.next();
  const first = read();
  // The first chunk may fail before the snapshot is read. The reader gets the error later.
  first.catch(() => {});
  async function* chunks(): AsyncGenerator<Uint8Array | string, void, undefined> {
    try {
      yield length;
      yield sessionTable;
      // The reader may hand a chunk back through `next(chunk)`. Pass it on, so that the application can reuse it.
      for (let next = await first; next.done !== true;) {
        if (!isChunk(next.value)) throw new TypeError(badChunksMessage);
        const chunk = typeof next.value === 'string' ? next.value : bytesOf(next.value, 'A snapshot chunk');
        next = await iterator.next(yield chunk);
      }
      failed.throwIfAborted();
    } catch (error) {
      throw snapshotError(error);
    } finally {
      await iterator.return?.();
    }
  }
  return chunks();
}

function startSnapshot(
  application: StateMachine,
  version: number,
): Iterator<Uint8Array | string> | AsyncIterator<Uint8Array | string> {
  try {
    const chunks = catchRejection(application.snapshot(...versionArgument(application, version)));
    if (!isIterable(chunks)) throw new TypeError(badChunksMessage);
    return Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  } catch (error) {
    throw snapshotError(error);
  }
}

/**
 * Chunk types are checked at run time, for JavaScript callers. A number, for example, would otherwise be written as
 * an empty chunk, and the state would be lost.
 */
const badChunksMessage = '"snapshot" must return an array or a generator of strings or Uint8Arrays.';

function isChunk(chunk: unknown): boolean {
  return typeof chunk === 'string' || ArrayBuffer.isView(chunk);
}

function isIterable(chunks: unknown): boolean {
  return (
    typeof chunks === 'object' &&
    chunks !== null &&
    (Symbol.asyncIterator in chunks || Symbol.iterator in chunks)
  );
}

function snapshotError(error: unknown): ServiceError {
  const detail = error instanceof Error ? error.message : String(error);
  return new ServiceError(
    'no-snapshot',
    `the state machine failed to create a snapshot: ${detail.replace(/\.$/, '')}. Deploy code with a corrected "snapshot".`,
  );
}

/** Separates the session table from the application's chunks. */
export async function splitSnapshot(
  chunks: AsyncIterable<Uint8Array>,
): Promise<{ readonly sessionTable: Uint8Array; readonly rest: AsyncIterable<Uint8Array> }> {
  const { read, rest } = createChunkReader(chunks, 'state');
  return { sessionTable: await read((await read(4)).readUInt32BE()), rest: rest() };
}

/**
 * Reads exact lengths from arbitrarily split chunks.
 *
 * @param subject what the data is called in the error message if the input is truncated
 */
export function createChunkReader(
  chunks: AsyncIterable<Uint8Array>,
  subject: string,
): {
  /** Reads exactly `length` bytes. @throws ServiceError `cut-off` if the input is truncated */
  readonly read: (length: number) => Promise<Buffer>;
  /** Iterates over the remaining bytes. */
  readonly rest: () => AsyncIterable<Uint8Array>;
} {
  const iterator = chunks[Symbol.asyncIterator]();
  let parts: Uint8Array[] = [];
  let length = 0;
  return {
    async read(count) {
      while (length < count) {
        const next = await iterator.next();
        if (next.done === true)
          throw new ServiceError(
            'cut-off',
            `the ${subject} on disk is truncated. Replace this member ("synod member replace"), or restore a backup into a new cluster.`,
          );
        parts.push(next.value);
        length += next.value.length;
      }
      const [first = new Uint8Array()] = parts;
      const joined =
        parts.length > 1 ? Buffer.concat(parts) : Buffer.from(first.buffer, first.byteOffset, first.length);
      parts = [joined.subarray(count)];
      length -= count;
      return joined.subarray(0, count);
    },
    async *rest() {
      if (length > 0) yield* parts;
      for (let next = await iterator.next(); next.done !== true; next = await iterator.next())
        yield next.value;
    },
  };
}
