import { frame } from '@synod/roles';
import { frameAt, frameHeaderLength, frameInPlace, lengthWithoutTrailingZeros } from '@synod/roles/internal';
import { type DiskFile, type DiskReader, RuntimeError } from '@synod/runtime';
import type { LogDisk } from '@synod/runtime/internal';
import { createSerialQueue, withDiskErrors, writeDurably } from '@synod/runtime/internal';
import type { SnapshotMeta } from '../store.js';
import { framedJson, isCount, type LogOwner, parseJson, parseOwner } from './segment.js';

/** The format version that this release writes. */
export const snapshotVersion = 1;

/** The header: the first record of a snapshot. */
export interface SnapshotHeader extends LogOwner, SnapshotMeta {
  /** The format version. */
  readonly snapshot: number;
  /** The time at which a backup was taken. */
  readonly taken?: string;
  /** See `BackupHeader`. */
  readonly identity?: string;
  readonly isUnverified?: true;
  readonly isUnconfirmed?: true;
}

/**
 * The state is stored in blocks of this many bytes, one per record. All blocks but the last have this size, so any
 * block can be located directly.
 */
const blockLength = 65_536;

/** The bytes that framing adds to a payload. */
const frameOverhead: number = frame(Uint8Array.of(0)).length - 1;

/**
 * The trailer holds the size of the state. It has a fixed length, so that it can be located from the end of the file.
 */
const trailerLength = 32;

function encodeTrailer(bytes: number): Uint8Array {
  return frame(new TextEncoder().encode(JSON.stringify({ bytes }).padEnd(trailerLength)));
}

/** The approximate number of bytes written between syncs. WAL writes to the same disk have to wait for each sync. */
const syncBytesNormal = 512 * 1024;

/** The bytes between syncs for an urgent snapshot, whose throughput matters more than the latency of votes. */
const syncBytesUrgent = 4 * 1024 * 1024;

/** The buffer always has space for one more block and the trailer. */
const headroomBytes: number = blockLength + frameOverhead + trailerLength + frameOverhead;

/** Writes the bytes of a snapshot to a new file. */
export interface SnapshotFileWriter {
  write(chunk: Uint8Array, isUrgent?: boolean): Promise<void>;
  /** Finishes the file, which is then complete and durable. */
  end(): Promise<void>;
  /** Waits for pending writes, and closes the file. */
  close(): Promise<void>;
}

export async function createSnapshotFile(
  disk: Pick<LogDisk, 'create'>,
  path: string,
  header: SnapshotHeader,
): Promise<SnapshotFileWriter> {
  const file: DiskFile = await withDiskErrors(path, 'created', () => disk.create(path));
  const headerFrame = framedJson(header);
  // All blocks are written from one buffer. A buffer per block would create garbage equal to the size of the state, and
  // collecting it would repeatedly pause the member. The buffer stays small for a small state.
  let buffer = Buffer.allocUnsafeSlow(headerFrame.length + headroomBytes);
  buffer.set(headerFrame);
  /** The offset in the buffer at which the complete frames end. */
  let end = headerFrame.length;
  /** The number of bytes in the partial block that follows the complete frames. */
  let filled = 0;
  let fileOffset = 0;
  let stateBytes = 0;
  const flush = async (): Promise<void> => {
    const frames = buffer.subarray(0, end);
    const position = fileOffset;
    fileOffset += end;
    end = 0;
    await writeDurably(file, [frames], position, path, frames.length);
  };
  const endBlock = (): void => {
    end = frameInPlace(buffer, end, filled);
    filled = 0;
  };
  const ensureSpace = async (syncBytes: number): Promise<void> => {
    if (end >= syncBytes) return flush();
    if (end + headroomBytes <= buffer.length) return;
    const larger = Buffer.allocUnsafeSlow(syncBytes + headroomBytes);
    buffer.copy(larger, 0, 0, end);
    buffer = larger;
  };
  const add = async (chunk: Uint8Array, syncBytes: number): Promise<void> => {
    for (let from = 0; from < chunk.length;) {
      const part = chunk.subarray(from, from + blockLength - filled);
      buffer.set(part, end + frameHeaderLength + filled);
      filled += part.length;
      from += part.length;
      stateBytes += part.length;
      if (filled < blockLength) continue;
      endBlock();
      await ensureSpace(syncBytes);
    }
  };
  // Writes are serialized: a caller that does not await the previous chunk would otherwise modify the buffer while it
  // is being written.
  const queue = createSerialQueue();
  const settled = (): Promise<void> => queue.run(async () => {});
  return {
    write: (chunk, isUrgent = false) =>
      queue.run(() => add(chunk, isUrgent ? syncBytesUrgent : syncBytesNormal)),
    async end() {
      await settled();
      if (filled > 0) endBlock();
      buffer.set(encodeTrailer(stateBytes), end);
      end += frameOverhead + trailerLength;
      await flush();
      buffer = Buffer.alloc(0);
    },
    async close() {
      // The OS may reuse a closed file descriptor, and a pending write would then go to another file.
      await settled().catch(() => {});
      await file.close();
    },
  };
}

/** An open snapshot whose file size matches its trailer. Its blocks are verified as they are read. */
export interface SnapshotFile {
  readonly header: SnapshotHeader;
  /** The size of the state, in bytes. */
  readonly size: number;
  /** The size of the file, in bytes. */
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
  const reader = await withDiskErrors(path, 'read', () => disk.openToRead(path));
  if (reader === undefined) return undefined;
  try {
    const { header, dataOffset } = await readHeader(reader, path);
    const size = await readTrailer(reader, path, dataOffset);
    return {
      header,
      size,
      length: reader.size,
      close: () => reader.close(),
      read: (from, length) =>
        readBlocks(reader, path, dataOffset, { from, to: Math.min(from + length, size), size }),
    };
  } catch (error) {
    await reader.close();
    throw error;
  }
}

async function readHeader(
  reader: DiskReader,
  path: string,
): Promise<{ readonly header: SnapshotHeader; readonly dataOffset: number }> {
  const bytes = await withDiskErrors(path, 'read', () => reader.read(0, blockLength));
  const parsed = frameAt(bytes, lengthWithoutTrailingZeros(bytes), 0);
  if (parsed.type !== 'frame') throw corruptionError(path, 0, 'the header is incomplete');
  const fields = parseJson(parsed.payload);
  const { snapshot, slot, index, taken, identity, isUnverified, isUnconfirmed } = fields;
  if (Number(snapshot) > snapshotVersion) {
    throw new RuntimeError(
      'other-version',
      `${path} has format version ${String(snapshot)}, ` +
        `but only version ${snapshotVersion} is supported. ` +
        'Start the member with the version of Synod that wrote it.',
    );
  }
  const owner = parseOwner(fields);
  if (snapshot !== snapshotVersion || owner === undefined || !isCount(slot) || !isCount(index)) {
    throw corruptionError(path, 0, 'the first record is not a snapshot header');
  }
  const header = {
    snapshot,
    ...owner,
    slot,
    index,
    ...(typeof taken === 'string' && { taken }),
    ...(typeof identity === 'string' && { identity }),
    ...(isUnverified === true && { isUnverified: true as const }),
    ...(isUnconfirmed === true && { isUnconfirmed: true as const }),
  };
  return { header, dataOffset: parsed.next };
}

/** @returns the size of the state in bytes */
async function readTrailer(reader: DiskReader, path: string, dataOffset: number): Promise<number> {
  const length = frameOverhead + trailerLength;
  const offset = reader.size - length;
  const bytes =
    offset < dataOffset
      ? new Uint8Array()
      : await withDiskErrors(path, 'read', () => reader.read(offset, length));
  const parsed = frameAt(bytes, bytes.length, 0);
  const size = parsed.type === 'frame' && parsed.ended ? parseJson(parsed.payload)['bytes'] : undefined;
  const end = isCount(size) ? dataOffset + size + Math.ceil(size / blockLength) * frameOverhead : undefined;
  if (!isCount(size) || end !== offset)
    throw corruptionError(path, Math.max(offset, 0), 'the trailer is missing or invalid');
  return size;
}

interface ByteRange {
  readonly from: number;
  readonly to: number;
  /** The size of the whole state in bytes. */
  readonly size: number;
}

async function readBlocks(
  reader: DiskReader,
  path: string,
  dataOffset: number,
  { from, to, size }: ByteRange,
): Promise<Uint8Array> {
  if (to <= from) return new Uint8Array();
  const first = Math.floor(from / blockLength);
  const last = Math.ceil(to / blockLength);
  const offset = dataOffset + first * (blockLength + frameOverhead);
  const length = Math.min(last * blockLength, size) - first * blockLength + (last - first) * frameOverhead;
  const bytes = await withDiskErrors(path, 'read', () => reader.read(offset, length));
  const result = new Uint8Array(to - from);
  for (let block = first, frameOffset = 0; block < last; block += 1) {
    const parsed = frameAt(bytes, bytes.length, frameOffset);
    const start = block * blockLength;
    if (
      parsed.type !== 'frame' ||
      !parsed.ended ||
      parsed.payload.length !== Math.min(blockLength, size - start)
    ) {
      throw corruptionError(
        path,
        offset + frameOffset,
        parsed.type === 'damaged' ? parsed.reason : 'a block is truncated',
      );
    }
    const part = parsed.payload.subarray(Math.max(0, from - start), to - start);
    result.set(part, Math.max(0, start - from));
    frameOffset = parsed.next;
  }
  return result;
}

function corruptionError(path: string, offset: number, reason: string): RuntimeError {
  return new RuntimeError(
    'damaged-snapshot',
    `${path} is corrupt at byte ${offset}: ${reason}. Executed commands may have been lost. ` +
      'Replace the member. It is not safe to start it from an older copy of its data directory.',
  );
}
