import { join } from 'node:path';
import { type AcquaintanceRecord, encodeAcquaintance } from '@synod/roles';
import type { DiskFile } from '@synod/runtime';
import { replaceFile, total, writeDurably } from '@synod/runtime/internal';
import { type LogFolder, type SegmentInfo, segmentName } from './recover.js';
import {
  encodeLogRecord,
  encodeMark,
  encodeSegmentHead,
  type Highest,
  highestOf,
  mergeHighest,
  type SegmentHead,
} from './segment.js';

/** Encoded records, with the highest slot and ballot among them. */
export interface Encoded extends Highest {
  readonly pieces: readonly Uint8Array[];
}

/** Maintains the segment files of a log. Call one method at a time, and none after a failure. */
export interface SegmentWriter {
  /** Starts a segment. Its head and these records are durable before it gets its name. */
  begin(head: SegmentHead, records: Encoded): Promise<void>;
  /**
   * Appends records durably.
   *
   * @param position the number of records that were written before
   */
  write(records: Encoded, position: number): Promise<void>;
  /**
   * Drops the oldest segments that a snapshot covers completely, at a cost that does not depend on the rest of the log.
   * The last of them is replaced with a checkpoint of a single promise, which is all that the snapshot does not imply.
   */
  dropCovered(snapshot: number): Promise<void>;
  /** The number of bytes that a node would read if it started now. */
  readonly size: number;
  readonly file: string;
  close(): Promise<void>;
}

export interface SegmentWriterOptions {
  readonly place: LogFolder;
  /** The existing segments that the first new one continues, oldest first. */
  readonly needed: readonly SegmentInfo[];
  /** The records about other members that the log has so far. Each segment begins with all of them. */
  readonly acquaintances: () => Iterable<AcquaintanceRecord>;
  readonly nextNumber: () => number;
  /** Called when a segment is durable that makes all earlier ones obsolete. */
  readonly tidy: (number: number) => void;
  /** The number of bytes after which a segment is continued in a new one. */
  readonly segmentBytes: number;
}

export function segmentWriter(options: SegmentWriterOptions): SegmentWriter {
  const { place, nextNumber, tidy, segmentBytes } = options;
  let current: { readonly opened: DiskFile; readonly head: SegmentHead; readonly file: string } | undefined;
  let segments = [...options.needed];
  const begin = async (head: SegmentHead, records: Encoded): Promise<void> => {
    const { opened, file, info } = await createSegment(options, nextNumber(), head, records);
    const old = current;
    segments = head.snapshot === undefined ? [...segments, info] : [info];
    current = { opened, head, file };
    await old?.opened.close();
    if (head.snapshot !== undefined) tidy(info.number);
  };
  return {
    begin,
    async write(records, position) {
      const last = segments.at(-1);
      if (current === undefined || last === undefined) throw new Error('no segment has begun');
      const { opened, head, file } = current;
      if (last.size > segmentBytes) {
        const { snapshot: _, ...continued } = head;
        await begin({ ...continued, position }, records);
        return;
      }
      const pieces = [encodeMark(position), ...records.pieces];
      await writeDurably(opened, pieces, last.size, file);
      const { maxSlot, maxBal } = mergeHighest(last, records);
      const size = last.size + total(pieces);
      segments[segments.length - 1] = { number: last.number, position: last.position, size, maxSlot, maxBal };
    },
    async dropCovered(snapshot) {
      const count = segments.findIndex(({ maxSlot }, at) => maxSlot > snapshot || at === segments.length - 1);
      const [replaced, kept] = [segments[count - 1], segments[count]];
      if (current === undefined || replaced === undefined || kept === undefined || kept.position === 0)
        return;
      const { maxBal } = segments.slice(0, count).reduce<Highest>(mergeHighest, highestOf([]));
      const promise = { pieces: [encodeLogRecord({ type: 'promise', bal: maxBal })], maxSlot: 0, maxBal };
      const head = { ...current.head, snapshot, position: kept.position - 1 };
      const { opened, info } = await createSegment(options, replaced.number, head, promise);
      segments = [info, ...segments.slice(count)];
      await opened.close();
      tidy(info.number);
    },
    get size() {
      return segments.reduce((sum, { size }) => sum + size, 0);
    },
    get file() {
      return current?.file ?? place.folder;
    },
    close: async () => current?.opened.close(),
  };
}

/** Creates or replaces a segment file atomically. */
async function createSegment(
  { place, acquaintances }: SegmentWriterOptions,
  number: number,
  head: SegmentHead,
  { pieces: records, maxSlot, maxBal }: Encoded,
): Promise<{ readonly opened: DiskFile; readonly file: string; readonly info: SegmentInfo }> {
  const file = join(place.folder, segmentName(number));
  const pieces = [encodeSegmentHead(head), ...Array.from(acquaintances(), encodeAcquaintance), ...records];
  const opened = await replaceFile({ ...place, file, fresh: `${file}.new` }, pieces);
  return { opened, file, info: { number, position: head.position, size: total(pieces), maxSlot, maxBal } };
}
