import { join } from 'node:path';
import type { HandshakeRecord } from '@synod/roles';
import { encodeHandshakeRecord } from '@synod/roles/internal';
import type { DiskFile } from '@synod/runtime';
import {
  replaceFile,
  type SyncMethod,
  syncMethodOf,
  totalLength,
  writeDurably,
} from '@synod/runtime/internal';
import type { FormatStore, SegmentFormat } from './format.js';
import { type LogDirectory, type SegmentInfo, segmentName } from './recover.js';
import {
  encodeLogRecord,
  encodeSegmentHeader,
  encodeSyncMarker,
  maximaOf,
  mergeMaxima,
  type RecordMaxima,
  type SegmentHeader,
} from './segment.js';

/** Encoded records, with the highest slot and ballot among them. */
export interface EncodedRecords extends RecordMaxima {
  readonly chunks: readonly Uint8Array[];
}

/** Maintains the segment files of a log. Call one method at a time, and none after a failure. */
export interface SegmentWriter extends FormatStore {
  /** Starts a segment. Its header and these records are durable before it is renamed into place. */
  startSegment(header: SegmentHeader, records: EncodedRecords): Promise<void>;
  /**
   * Appends records durably.
   *
   * @param position the number of records written before them
   */
  write(records: EncodedRecords, position: number): Promise<void>;
  /**
   * Drops the oldest segments that a snapshot covers completely, at a cost that does not depend on the rest of the log.
   * The last of them is replaced with a checkpoint that holds only their highest ballot, as a promise record, because
   * the snapshot covers everything else.
   *
   * @param snapshot the last slot that the snapshot covers
   */
  dropCovered(snapshot: number): Promise<void>;
  /** The number of bytes that a restart would read now. */
  readonly size: number;
  readonly file: string;
  /** What made the latest write durable, according to the system calls. */
  readonly syncMethod: SyncMethod;
  close(): Promise<void>;
}

export interface SegmentWriterOptions {
  readonly logDir: LogDirectory;
  /** The header of the first segment to write. */
  readonly firstHeader: SegmentHeader;
  /** The existing segments that are still needed, oldest first. New segments follow them. */
  readonly needed: readonly SegmentInfo[];
  /** The log's handshake records so far. Each segment starts with all of them. */
  readonly handshakeRecords: () => Iterable<HandshakeRecord>;
  readonly nextNumber: () => number;
  /** Called when a segment that makes all earlier ones obsolete is durable. */
  readonly purgeBefore: (number: number) => void;
  /** The size in bytes at which a new segment is started. */
  readonly segmentBytes: number;
}

type OpenSegment = { readonly handle: DiskFile; readonly header: SegmentHeader; readonly file: string };

export function createSegmentWriter(options: SegmentWriterOptions): SegmentWriter {
  const { logDir, firstHeader, nextNumber, purgeBefore, segmentBytes } = options;
  let current: OpenSegment | undefined;
  let segments = [...options.needed];
  let versions: SegmentFormat = { segment: firstHeader.segment, format: firstHeader.format };
  const startSegment = async (header: SegmentHeader, records: EncodedRecords): Promise<void> => {
    const { handle, file, info } = await createSegment(
      options,
      nextNumber(),
      { ...header, ...versions },
      records,
    );
    const old = current;
    segments = header.snapshot === undefined ? [...segments, info] : [info];
    current = { handle, header, file };
    await old?.handle.close();
    if (header.snapshot !== undefined) purgeBefore(info.number);
  };
  return {
    startSegment,
    async write(records, position) {
      const last = segments.at(-1);
      if (current === undefined || last === undefined) throw new Error('no segment is open');
      const { handle, header, file } = current;
      if (last.size > segmentBytes || versions.segment !== last.segment) {
        const { snapshot: _, ...continued } = header;
        // A segment without records is replaced, so its successor must take over its checkpoint.
        await startSegment(position === header.position ? header : { ...continued, position }, records);
        return;
      }
      const chunks = [encodeSyncMarker(position), ...records.chunks];
      await writeDurably(handle, chunks, last.size, file);
      const { maxSlot, maxBal } = mergeMaxima(last, records);
      const size = last.size + totalLength(chunks);
      segments[segments.length - 1] = { ...last, size, maxSlot, maxBal };
    },
    async dropCovered(snapshot) {
      const count = segments.findIndex(({ maxSlot }, i) => maxSlot > snapshot || i === segments.length - 1);
      const [replaced, firstRetained] = [segments[count - 1], segments[count]];
      if (
        current === undefined ||
        replaced === undefined ||
        firstRetained === undefined ||
        firstRetained.position === 0
      )
        return;
      const { maxBal } = segments.slice(0, count).reduce<RecordMaxima>(mergeMaxima, maximaOf([]));
      const promise = { chunks: [encodeLogRecord({ type: 'promise', bal: maxBal })], maxSlot: 0, maxBal };
      const header = { ...current.header, ...versions, snapshot, position: firstRetained.position - 1 };
      const { handle, info } = await createSegment(options, replaced.number, header, promise);
      segments = [info, ...segments.slice(count)];
      await handle.close();
      purgeBefore(info.number);
    },
    get format() {
      return { format: versions.format, segment: Math.max(...segments.map((info) => info.segment)) };
    },
    setFormat: (next) => void (versions = next),
    get size() {
      return segments.reduce((sum, { size }) => sum + size, 0);
    },
    get file() {
      return current?.file ?? logDir.folder;
    },
    get syncMethod() {
      return current === undefined ? 'none' : syncMethodOf(current.handle);
    },
    close: async () => current?.handle.close(),
  };
}

/** Creates or replaces a segment file atomically. */
async function createSegment(
  { logDir, handshakeRecords }: SegmentWriterOptions,
  number: number,
  header: SegmentHeader,
  { chunks: records, maxSlot, maxBal }: EncodedRecords,
): Promise<{ readonly handle: DiskFile; readonly file: string; readonly info: SegmentInfo }> {
  const file = join(logDir.folder, segmentName(number));
  const chunks = [
    encodeSegmentHeader(header),
    ...Array.from(handshakeRecords(), encodeHandshakeRecord),
    ...records,
  ];
  const handle = await replaceFile(
    { disk: logDir.disk, dir: logDir.folder, file, tempFile: `${file}.new` },
    chunks,
  );
  const { position, segment } = header;
  return { handle, file, info: { number, position, segment, size: totalLength(chunks), maxSlot, maxBal } };
}
