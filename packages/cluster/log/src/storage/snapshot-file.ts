import { frame, frameAt, frameHeaderLength, frameWithin, writtenLength } from '@synod/roles';
import { type DiskFile, type DiskReader, type LogDisk, RuntimeError } from '@synod/runtime';
import { attempt, turns, writeDurably } from '@synod/runtime/internal';
import type { SnapshotPlace } from '../log-store.js';
import { framedJson, isCount, type LogOwner, parseJson, parseOwner } from './segment.js';

/** The version of the format that this program writes. */
export const snapshotVersion = 1;

/** The first record of a snapshot. */
export interface SnapshotHead extends LogOwner, SnapshotPlace {
  readonly snapshot: number;
  /** The time at which a backup was taken. */
  readonly taken?: string;
}

/** The state's bytes in each record: all blocks but the last are of this length, so that any can be found. */
const blockLength = 65_536;

/** The bytes that a frame adds to its payload. */
const frameLength: number = frame(Uint8Array.of(0)).length - 1;

/** The last record always has this length, so that it can be found, too: it says how many bytes the state has. */
const longestEnd = 32;

function encodeEnd(bytes: number): Uint8Array {
  return frame(new TextEncoder().encode(JSON.stringify({ bytes }).padEnd(longestEnd)));
}

/** About so many bytes are made durable at a time: votes on the same disk wait for all of them. */
const syncEvery = 512 * 1024;

/** The same for an urgent snapshot, whose throughput matters more than the latency of votes. */
const urgentSyncEvery = 4 * 1024 * 1024;

/** A block and the end always have room behind what is to be written. */
const roomAhead: number = blockLength + frameLength + longestEnd + frameLength;

/** Writes the bytes of a snapshot to a new file. */
export interface SnapshotFileWriter {
  write(chunk: Uint8Array, isUrgent?: boolean): Promise<void>;
  /** Ends the file, which is whole and durable then. */
  end(): Promise<void>;
  /** Waits for what is being written, and closes the file. */
  close(): Promise<void>;
}

export async function createSnapshotFile(
  disk: Pick<LogDisk, 'create'>,
  path: string,
  head: SnapshotHead,
): Promise<SnapshotFileWriter> {
  const file: DiskFile = await attempt(path, 'created', () => disk.create(path));
  const start = framedJson(head);
  // All blocks are written from the same memory. If each had its own, as many bytes as the state has would be garbage, and
  // collecting them stopped the member again and again. A small state needs little of it.
  let memory = Buffer.allocUnsafeSlow(start.length + roomAhead);
  memory.set(start);
  /** The end of the frames in memory, and the number of bytes in the block behind them. */
  let end = start.length;
  let filled = 0;
  let written = 0;
  let bytes = 0;
  const flush = async (): Promise<void> => {
    const piece = memory.subarray(0, end);
    const position = written;
    written += end;
    end = 0;
    await writeDurably(file, [piece], position, path, piece.length);
  };
  const endBlock = (): void => {
    end = frameWithin(memory, end, filled);
    filled = 0;
  };
  const makeRoom = async (syncBytes: number): Promise<void> => {
    if (end >= syncBytes) return flush();
    if (end + roomAhead <= memory.length) return;
    const larger = Buffer.allocUnsafeSlow(syncBytes + roomAhead);
    memory.copy(larger, 0, 0, end);
    memory = larger;
  };
  const add = async (chunk: Uint8Array, syncBytes: number): Promise<void> => {
    for (let from = 0; from < chunk.length; ) {
      const part = chunk.subarray(from, from + blockLength - filled);
      memory.set(part, end + frameHeaderLength + filled);
      filled += part.length;
      from += part.length;
      bytes += part.length;
      if (filled < blockLength) continue;
      endBlock();
      await makeRoom(syncBytes);
    }
  };
  // Whoever does not wait for the last chunk would change the memory that is being written.
  const chunks = turns();
  const settled = (): Promise<void> => chunks.take(async () => {});
  return {
    write: (chunk, isUrgent = false) => chunks.take(() => add(chunk, isUrgent ? urgentSyncEvery : syncEvery)),
    async end() {
      await settled();
      if (filled > 0) endBlock();
      memory.set(encodeEnd(bytes), end);
      end += frameLength + longestEnd;
      await flush();
      memory = Buffer.alloc(0);
    },
    async close() {
      // The system may give the number of a closed file to the next one, and the write would go there.
      await settled().catch(() => {});
      await file.close();
    },
  };
}

/** A snapshot that is whole, as far as its length tells. Its blocks are checked when they are read. */
export interface SnapshotFile {
  readonly head: SnapshotHead;
  /** The number of bytes of the state, and of the file. */
  readonly size: number;
  readonly length: number;
  /** @throws RuntimeError `damaged-snapshot` */
  read(from: number, length: number): Promise<Uint8Array>;
  close(): Promise<void>;
}

/**
 * Opens a snapshot.
 *
 * @returns undefined if there is no such file
 * @throws RuntimeError `damaged-snapshot`, `other-version`
 */
export async function openSnapshotFile(
  disk: Pick<LogDisk, 'openToRead'>,
  path: string,
): Promise<SnapshotFile | undefined> {
  const reader = await attempt(path, 'read', () => disk.openToRead(path));
  if (reader === undefined) return undefined;
  try {
    const { head, begin } = await readHead(reader, path);
    const size = await readEnd(reader, path, begin);
    return {
      head,
      size,
      length: reader.size,
      close: () => reader.close(),
      read: (from, length) =>
        readBlocks(reader, path, begin, { from, to: Math.min(from + length, size), size }),
    };
  } catch (error) {
    await reader.close();
    throw error;
  }
}

async function readHead(
  reader: DiskReader,
  path: string,
): Promise<{ readonly head: SnapshotHead; readonly begin: number }> {
  const bytes = await attempt(path, 'read', () => reader.read(0, blockLength));
  const found = frameAt(bytes, writtenLength(bytes), 0);
  if (found.type !== 'frame') throw damaged(path, 0, 'its head is not whole');
  const { snapshot, slot, index, taken, ...more } = parseJson(found.payload);
  if (Number(snapshot) > snapshotVersion) {
    throw new RuntimeError(
      'other-version',
      `${path} has version ${String(snapshot)} of the format, and this program reads version ${snapshotVersion}: start the node with the program that wrote it.`,
    );
  }
  const owner = parseOwner(more);
  if (snapshot !== snapshotVersion || owner === undefined || !isCount(slot) || !isCount(index)) {
    throw damaged(path, 0, 'its first record does not say whose snapshot it is');
  }
  const head = { snapshot, ...owner, slot, index, ...(typeof taken === 'string' && { taken }) };
  return { head, begin: found.next };
}

/** @returns the number of bytes of the state */
async function readEnd(reader: DiskReader, path: string, begin: number): Promise<number> {
  const length = frameLength + longestEnd;
  const at = reader.size - length;
  const bytes = at < begin ? new Uint8Array() : await attempt(path, 'read', () => reader.read(at, length));
  const found = frameAt(bytes, bytes.length, 0);
  const size = found.type === 'frame' && found.ended ? parseJson(found.payload)['bytes'] : undefined;
  const end = isCount(size) ? begin + size + Math.ceil(size / blockLength) * frameLength : undefined;
  if (!isCount(size) || end !== at)
    throw damaged(path, Math.max(at, 0), 'it does not end as a whole one does');
  return size;
}

interface Range {
  readonly from: number;
  readonly to: number;
  /** The number of bytes of the whole state. */
  readonly size: number;
}

async function readBlocks(
  reader: DiskReader,
  path: string,
  begin: number,
  { from, to, size }: Range,
): Promise<Uint8Array> {
  if (to <= from) return new Uint8Array();
  const first = Math.floor(from / blockLength);
  const last = Math.ceil(to / blockLength);
  const at = begin + first * (blockLength + frameLength);
  const length = Math.min(last * blockLength, size) - first * blockLength + (last - first) * frameLength;
  const bytes = await attempt(path, 'read', () => reader.read(at, length));
  const wanted = new Uint8Array(to - from);
  for (let block = first, place = 0; block < last; block += 1) {
    const found = frameAt(bytes, bytes.length, place);
    const start = block * blockLength;
    if (
      found.type !== 'frame' ||
      !found.ended ||
      found.payload.length !== Math.min(blockLength, size - start)
    ) {
      throw damaged(path, at + place, found.type === 'damaged' ? found.reason : 'a block is not whole');
    }
    const part = found.payload.subarray(Math.max(0, from - start), to - start);
    wanted.set(part, Math.max(0, start - from));
    place = found.next;
  }
  return wanted;
}

function damaged(path: string, at: number, reason: string): RuntimeError {
  return new RuntimeError(
    'damaged-snapshot',
    `${path} is damaged at byte ${at}: ${reason}. What the node has executed may be lost: give it back its data, or keep it out of the cluster.`,
  );
}
