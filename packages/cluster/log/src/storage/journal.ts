import type { LogRecord } from '@synod/replica';
import { type AcquaintanceRecord, encodeAcquaintance } from '@synod/roles';
import type { LedgerOrigin } from '@synod/runtime';
import { encodeAll, WriteQueue } from '@synod/runtime/internal';
import { encodeLogRecord, highestOf, mergeHighest, type SegmentHead } from './segment.js';
import { type SegmentWriterOptions, segmentWriter } from './segment-writer.js';

/** The records of a log, on their way to its segments. */
export interface Journal {
  readonly origin: LedgerOrigin;
  /** @throws RuntimeError `too-large`, `closed`, or the failure of the disk */
  append(records: readonly LogRecord[]): void;
  /**
   * Compacts the log after a snapshot, given records that stand for all before them. If they are few, the next sync
   * begins a segment with them. Otherwise they stay where they are, and only whole segments before them are dropped.
   *
   * @param snapshot the number of slots of the latest snapshot, which they rely on
   */
  checkpoint(records: readonly LogRecord[], snapshot: number): void;
  /** Drops the segments that a snapshot of so many slots covers completely. */
  dropCovered(snapshot: number): Promise<void>;
  sync(): Promise<void>;
  /** Ends the log after a failure elsewhere: nothing is written after it. */
  fail(error: Error): Promise<void>;
  /** The number of bytes that a node would read if it started now. */
  readonly size: number;
  close(): Promise<void>;
}

export interface JournalOptions extends Omit<SegmentWriterOptions, 'acquaintances'> {
  /** The head of the first segment to write. */
  readonly head: SegmentHead;
  readonly acquaintances: readonly AcquaintanceRecord[];
}

/** A checkpoint rewrites at most this fraction of a segment: 4 MiB by default. */
const maxCheckpointShare = 1 / 16;

/**
 * Begins a segment with these records, and goes on with it. Unlike the options, the records are not kept: they refer to the
 * bytes of a whole recovered segment.
 */
export async function beginJournal(options: JournalOptions, records: readonly LogRecord[]): Promise<Journal> {
  const { head, segmentBytes } = options;
  const known = new Map<string, AcquaintanceRecord>();
  for (const record of options.acquaintances) keep(known, record);
  const segments = segmentWriter({ ...options, acquaintances: () => known.values() });
  await segments.begin(head, { pieces: records.map(encodeLogRecord), ...highestOf(records) });
  /** The fields of the next segment's head, if the next write begins one. */
  let begins: Pick<SegmentHead, 'snapshot' | 'position'> | undefined;
  let queued = highestOf([]);
  const queue = new WriteQueue({
    file: () => segments.file,
    position: head.position + records.length,
    // The replica bounds the backlog by backpressure. A limit here could only end the member.
    most: Infinity,
    async write(pieces) {
      const [begun, encoded] = [begins, { pieces, maxSlot: queued.maxSlot, maxBal: queued.maxBal }];
      [begins, queued] = [undefined, highestOf([])];
      if (begun !== undefined) await segments.begin({ ...head, ...begun }, encoded);
      else if (pieces.length > 0) await segments.write(encoded, queue.durable);
    },
    close: () => segments.close(),
  });
  const dropCovered = (snapshot: number): Promise<void> => queue.take(() => segments.dropCovered(snapshot));
  return {
    origin: {
      identity: head.identity,
      acquaintances: options.acquaintances,
      get position() {
        return queue.durable;
      },
      remember(record) {
        queue.push([encodeAcquaintance(record)], 0);
        keep(known, record);
      },
    },
    append(more) {
      queue.push(encodeAll(more, encodeLogRecord), more.length);
      queued = mergeHighest(queued, highestOf(more));
    },
    checkpoint(all, snapshot) {
      queue.check();
      const pieces = encodeWithin(all, maxCheckpointShare * segmentBytes);
      // The queue remembers a failure, and the next append or sync throws it.
      if (pieces === undefined) return void dropCovered(snapshot).catch(() => {});
      begins = { snapshot, position: queue.added };
      queued = highestOf(all);
      return queue.replace(pieces, all.length);
    },
    dropCovered,
    sync: () => queue.sync(),
    async fail(cause) {
      const failed = async (): Promise<void> => {
        throw cause;
      };
      await queue.take(failed).catch(() => {});
    },
    get size() {
      return segments.size + queue.waiting;
    },
    close: () => queue.close(),
  };
}

/** Keeps what a new segment must say about other members: the first identity of each, and the last progress. */
function keep(known: Map<string, AcquaintanceRecord>, record: AcquaintanceRecord): void {
  const key = record.type === 'met' ? record.type : `${record.type} ${record.node}`;
  if (record.type !== 'known' || !known.has(key)) known.set(key, record);
}

/** Encodes records, or returns undefined as soon as they exceed `maxBytes`. */
function encodeWithin(records: readonly LogRecord[], maxBytes: number): Uint8Array[] | undefined {
  const pieces: Uint8Array[] = [];
  let bytes = 0;
  for (const record of records) {
    const [piece] = encodeAll([record], encodeLogRecord) as [Uint8Array];
    bytes += piece.length;
    if (bytes > maxBytes) return undefined;
    pieces.push(piece);
  }
  return pieces;
}
