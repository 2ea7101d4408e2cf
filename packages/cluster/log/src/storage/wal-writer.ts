import type { LogRecord } from '@synod/replica';
import type { HandshakeRecord } from '@synod/roles';
import { encodeHandshakeRecord } from '@synod/roles/internal';
import type { LedgerOrigin } from '@synod/runtime';
import { encodeAll, WriteQueue } from '@synod/runtime/internal';
import type { FormatStore } from './format.js';
import { encodeLogRecord, maximaOf, mergeMaxima, type SegmentHeader } from './segment.js';
import { createSegmentWriter, type SegmentWriterOptions } from './segment-writer.js';
import { addWritten, type SyncListener, type SyncSource, type WrittenRecords } from './sync-report.js';

/** Appends records to the segments of the write-ahead log (WAL), with group commit. */
export interface WalWriter extends SyncSource {
  /** The WAL's identity and handshake records, which peers use to detect a lost or stale WAL. */
  readonly origin: LedgerOrigin;
  readonly segments: FormatStore;
  /** @throws RuntimeError `too-large`, `closed`, or an earlier disk error */
  append(records: readonly LogRecord[]): void;
  /**
   * Compacts the log after a snapshot, given records that supersede all earlier ones. If they are small enough, the
   * next sync starts a segment with them. Otherwise they are not rewritten, and only the segments that the snapshot
   * covers completely are dropped.
   *
   * @param snapshot the last slot of the snapshot that the records depend on
   */
  checkpoint(records: readonly LogRecord[], snapshot: number): void;
  /** Drops the segments that a snapshot through this slot covers completely. */
  dropCovered(snapshot: number): Promise<void>;
  sync(): Promise<void>;
  /** Fails the log after an error elsewhere. Nothing is written afterwards. */
  fail(error: Error): Promise<void>;
  /** The number of bytes that a restart would read now. */
  readonly size: number;
  close(): Promise<void>;
}

export interface WalWriterOptions extends Omit<SegmentWriterOptions, 'handshakeRecords'> {
  readonly handshakeRecords: readonly HandshakeRecord[];
}

/** A checkpoint rewrites at most this fraction of a segment: 4 MiB by default. */
const maxCheckpointFraction = 1 / 16;

/**
 * Starts a segment with these records, and returns a writer that appends to it. The records are passed separately from
 * `options`, which the writer retains, because they would keep a whole recovered segment in memory.
 */
export async function startWalWriter(
  options: WalWriterOptions,
  records: readonly LogRecord[],
): Promise<WalWriter> {
  const { firstHeader, segmentBytes } = options;
  const retained = new Map<string, HandshakeRecord>();
  for (const record of options.handshakeRecords) retainHandshakeRecord(retained, record);
  const segments = createSegmentWriter({ ...options, handshakeRecords: () => retained.values() });
  await segments.startSegment(firstHeader, { chunks: records.map(encodeLogRecord), ...maximaOf(records) });
  /** The header fields of the next segment, if the next write starts one. */
  let nextHeader: Pick<SegmentHeader, 'snapshot' | 'position'> | undefined;
  let queuedMaxima = maximaOf([]);
  let onSync: SyncListener | undefined;
  /** The promises and votes since the last write, if syncs are reported. A checkpoint that supersedes them stands for them. */
  let queued: WrittenRecords | undefined;
  const queue = new WriteQueue({
    file: () => segments.file,
    position: firstHeader.position + records.length,
    // The replica bounds the backlog by backpressure. A limit here could only make the member fail.
    maxBytes: Infinity,
    async write(chunks) {
      const header = nextHeader;
      const encoded = { chunks, maxSlot: queuedMaxima.maxSlot, maxBal: queuedMaxima.maxBal };
      const written = queued;
      [nextHeader, queuedMaxima, queued] = [undefined, maximaOf([]), undefined];
      if (header !== undefined) await segments.startSegment({ ...firstHeader, ...header }, encoded);
      else if (chunks.length > 0) await segments.write(encoded, queue.durable);
      if (written !== undefined) onSync?.(written, segments.syncMethod);
    },
    close: () => segments.close(),
  });
  const dropCovered = (snapshot: number): Promise<void> =>
    queue.runExclusive(() => segments.dropCovered(snapshot));
  return {
    origin: originOf(options, queue, retained),
    segments,
    append(appended) {
      queue.push(encodeAll(appended, encodeLogRecord), appended.length);
      queuedMaxima = mergeMaxima(queuedMaxima, maximaOf(appended));
      if (onSync === undefined) return;
      queued ??= { promises: [], votes: [] };
      addWritten(queued, appended);
    },
    reportSyncsTo(listener) {
      onSync = listener;
    },
    checkpoint(superseding, snapshot) {
      queue.checkWritable();
      const chunks = encodeWithin(superseding, maxCheckpointFraction * segmentBytes);
      // The queue remembers a failure, and the next append or sync throws it.
      if (chunks === undefined) return void dropCovered(snapshot).catch(() => {});
      nextHeader = { snapshot, position: queue.added };
      queuedMaxima = maximaOf(superseding);
      return queue.replace(chunks, superseding.length);
    },
    dropCovered,
    sync: () => queue.sync(),
    async fail(cause) {
      const failed = async (): Promise<void> => {
        throw cause;
      };
      await queue.runExclusive(failed).catch(() => {});
    },
    get size() {
      return segments.size + queue.pendingBytes;
    },
    close: () => queue.close(),
  };
}

function originOf(
  { firstHeader, handshakeRecords }: WalWriterOptions,
  queue: WriteQueue,
  retained: Map<string, HandshakeRecord>,
): LedgerOrigin {
  return {
    identity: firstHeader.identity,
    acquaintances: handshakeRecords,
    get position() {
      return queue.durable;
    },
    remember(record) {
      queue.push([encodeHandshakeRecord(record)], 0);
      retainHandshakeRecord(retained, record);
    },
  };
}

/**
 * Keeps the handshake records that a new segment must repeat: the first WAL identity seen for each peer (`known`), each
 * peer's latest WAL position (`heard`), and the completion of the handshake (`met`).
 */
function retainHandshakeRecord(retained: Map<string, HandshakeRecord>, record: HandshakeRecord): void {
  const key = record.type === 'met' ? record.type : `${record.type} ${record.node}`;
  if (record.type !== 'known' || !retained.has(key)) retained.set(key, record);
}

/** Encodes records, or returns undefined as soon as they exceed `maxBytes`. */
function encodeWithin(records: readonly LogRecord[], maxBytes: number): Uint8Array[] | undefined {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for (const record of records) {
    const [chunk] = encodeAll([record], encodeLogRecord) as [Uint8Array];
    bytes += chunk.length;
    if (bytes > maxBytes) return undefined;
    chunks.push(chunk);
  }
  return chunks;
}
