import { join } from 'node:path';
import type { LogRecord } from '@synod/replica';
import type { HandshakeRecord } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';
import type { LogDisk } from '@synod/runtime/internal';
import { withDiskErrors } from '@synod/runtime/internal';
import type { SnapshotMeta } from '../store.js';
import { supportedFormat } from './format.js';
import {
  type LogOwner,
  maximaOf,
  type ParsedSegment,
  type RecordMaxima,
  readSegment,
  type SegmentHeader,
} from './segment.js';
import { openSnapshotFile } from './snapshot-file.js';

export interface LogDirectory {
  readonly disk: LogDisk;
  readonly folder: string;
}

/** The files of a log. Segments and snapshots share one increasing sequence of numbers. */
export interface LogFiles {
  readonly segments: readonly number[];
  readonly snapshots: readonly number[];
  /** Temporary files that were being written when a process exited. */
  readonly tempFiles: readonly string[];
  /** The highest number in use. */
  readonly last: number;
}

export const segmentName = (number: number): string => `segment.${number}`;
export const snapshotName = (number: number): string => `snapshot.${number}`;

export async function listLogFiles({ disk, folder }: LogDirectory): Promise<LogFiles> {
  const numbers = { segment: [] as number[], snapshot: [] as number[] };
  const tempFiles: string[] = [];
  let last = 0;
  for (const name of await withDiskErrors(folder, 'read', () => disk.list(folder))) {
    const [, type, digits, tempSuffix] = /^(segment|snapshot)\.([1-9]\d{0,14})(\.new)?$/.exec(name) ?? [];
    if (type === undefined) continue;
    last = Math.max(last, Number(digits));
    if (tempSuffix === undefined) numbers[type as keyof typeof numbers].push(Number(digits));
    else tempFiles.push(name);
  }
  return { segments: ascending(numbers.segment), snapshots: ascending(numbers.snapshot), tempFiles, last };
}

function ascending(numbers: readonly number[]): readonly number[] {
  return numbers.toSorted((a, b) => a - b);
}

export interface NumberedSnapshot extends SnapshotMeta {
  readonly number: number;
}

/** The metadata of a segment file that compaction needs. */
export interface SegmentInfo extends RecordMaxima {
  readonly number: number;
  /** The number of records written before this segment. */
  readonly position: number;
  readonly size: number;
  /** The version in its header. */
  readonly segment: number;
}

/** The state recovered from the files of a log. */
export interface RecoveredLog {
  readonly handshakeRecords: readonly HandshakeRecord[];
  readonly snapshot: NumberedSnapshot | undefined;
  readonly records: readonly LogRecord[];
  /** The offset of a torn write in the last segment, if any. */
  readonly torn: number | undefined;
  /** The initial contents of the next segment. The last write may have failed, so its records are rewritten there. */
  readonly next: { readonly header: SegmentHeader; readonly records: readonly LogRecord[] };
  /** The numbers of the segments that were read. */
  readonly segments: readonly number[];
  /** The existing segments that are still needed once the next segment has been written. */
  readonly needed: readonly SegmentInfo[];
}

/**
 * Recovers a node's log. In each segment, records at or after the starting position of the next segment are ignored.
 *
 * @param owner the expected owner (default: not checked)
 * @returns undefined if there is no log yet
 * @throws RuntimeError `damaged-ledger`, `damaged-snapshot`, `other-version`, `other-cluster`, `other-node`,
 * `other-configuration`
 */
export async function recoverLog(
  logDir: LogDirectory,
  files: LogFiles,
  owner?: LogOwner,
): Promise<RecoveredLog | undefined> {
  const { segments, snapshots, last } = files;
  if (segments.length === 0 && snapshots.length === 0) return undefined;
  const segmentsRead: Segment[] = [];
  for (const number of segments.toReversed()) {
    const successor = segmentsRead[0];
    if (successor?.header.snapshot !== undefined) break;
    const segment = await readSegmentFile(logDir, number, owner, successor);
    if (segment !== undefined) segmentsRead.unshift(segment);
  }
  const [first, newest] = [segmentsRead[0], segmentsRead.at(-1)];
  if (first?.header.snapshot === undefined || newest === undefined) {
    const file = first?.file ?? join(logDir.folder, snapshotName(last));
    throw corruptionError(file, 0, 'the preceding segment is missing');
  }
  const snapshot = await latestSnapshot(logDir, snapshots, owner);
  if ((snapshot?.slot ?? 0) < first.header.snapshot) {
    throw corruptionError(first.file, 0, `the snapshot up to slot ${first.header.snapshot} is missing`);
  }
  return {
    handshakeRecords: newest.parsed.handshakeRecords,
    snapshot,
    records: segmentsRead.flatMap(({ records }) => records),
    torn: newest.parsed.tail === 'torn' ? newest.parsed.offset : undefined,
    ...planNextSegment(newest, segmentsRead),
  };
}

function planNextSegment(
  { parsed: { records, synced }, header }: Segment,
  segmentsRead: readonly Segment[],
): Pick<RecoveredLog, 'next' | 'segments' | 'needed'> {
  const segments = segmentsRead.map(({ number }) => number);
  const needed = segmentsRead.map(infoOf);
  // Nothing in the last segment is known to be durable, not even its directory entry, so the next segment replaces it.
  if (synced === 0) {
    return {
      next: { header, records },
      segments,
      needed: header.snapshot === undefined ? needed.slice(0, -1) : [],
    };
  }
  const { snapshot: _, ...continued } = header;
  return {
    next: { header: { ...continued, position: header.position + synced }, records: records.slice(synced) },
    segments,
    needed,
  };
}

function infoOf({ number, header, parsed, records }: Segment): SegmentInfo {
  const { position, segment } = header;
  return { number, position, segment, size: parsed.offset, ...maximaOf(records) };
}

/** A segment, and its records up to the start of the next one. */
interface Segment {
  readonly number: number;
  readonly file: string;
  readonly header: SegmentHeader;
  readonly parsed: ParsedSegment;
  readonly records: readonly LogRecord[];
}

/**
 * Reads a segment.
 *
 * @param next the segment that continues it, which determines how many records it must have
 * @returns undefined if the next segment replaces it
 */
async function readSegmentFile(
  { disk, folder }: LogDirectory,
  number: number,
  owner: LogOwner | undefined,
  next: Segment | undefined,
): Promise<Segment | undefined> {
  const file = join(folder, segmentName(number));
  const bytes = await withDiskErrors(file, 'read', () => disk.read(file));
  const parsed = readSegment(bytes ?? new Uint8Array());
  const { records, offset, reason } = parsed;
  const header = validateSegment(file, parsed, owner, next === undefined);
  if (next === undefined) return { number, file, header, parsed, records };
  if (header.identity !== next.header.identity)
    throw corruptionError(file, 0, `it belongs to a different write-ahead log than ${next.file}`);
  const count = next.header.position - header.position;
  if (count <= 0) return undefined;
  if (count > records.length) {
    const end = reason ?? `it ends after ${records.length === 1 ? '1 record' : `${records.length} records`}`;
    throw corruptionError(file, offset, `${end}, but ${next.file} starts after record ${count}`);
  }
  return { number, file, header, parsed, records: records.slice(0, count) };
}

/**
 * Validates a segment and returns its header.
 *
 * @param isLast whether it is the last segment. For the others, the next segment determines how much must be intact
 */
function validateSegment(
  file: string,
  { header, tail, offset, reason }: ParsedSegment,
  owner: LogOwner | undefined,
  isLast: boolean,
): SegmentHeader {
  if (tail === 'newer' && (isLast || header === undefined)) {
    throw new RuntimeError(
      'other-version',
      `${file} was written by a newer version of Synod: ` +
        `at byte ${offset}, ${reason}, and this release reads formats up to version ${supportedFormat}. ` +
        'Start the member with the version that wrote it.',
    );
  }
  // A segment is renamed into place only when its header is durable, so no crash leaves one without a header.
  if (header === undefined || (tail === 'damaged' && isLast)) {
    throw corruptionError(file, offset, reason ?? 'the header is incomplete');
  }
  if (owner !== undefined) checkOwner(file, header, owner);
  return header;
}

function checkOwner(
  file: string,
  stored: LogOwner,
  { cluster, node, configuration, members }: LogOwner,
): void {
  const mismatch = (code: string, actual: string, expected: string): RuntimeError =>
    new RuntimeError(
      code,
      `${file} belongs to ${actual}, not to ${expected}. Use a separate data directory for each member.`,
    );
  if (stored.cluster !== cluster) throw mismatch('other-cluster', `cluster ${stored.cluster}`, cluster);
  if (stored.node !== node) throw mismatch('other-node', stored.node, node);
  if (stored.configuration === configuration && stored.members === members) return;
  throw new RuntimeError(
    'other-configuration',
    `${file} was written with different members or cluster settings: ` +
      `expected configuration ${configuration} (${members}), ` +
      `got ${stored.configuration} (${stored.members}). ` +
      'Start the member with the original member list, and use "synod member" to change it.',
  );
}

async function latestSnapshot(
  { disk, folder }: LogDirectory,
  snapshots: readonly number[],
  owner: LogOwner | undefined,
): Promise<NumberedSnapshot | undefined> {
  const number = snapshots.at(-1);
  if (number === undefined) return undefined;
  const path = join(folder, snapshotName(number));
  const file = await openSnapshotFile(disk, path);
  if (file === undefined) return undefined;
  await file.close();
  if (owner !== undefined) checkOwner(path, file.header, owner);
  return { number, slot: file.header.slot, index: file.header.index };
}

function corruptionError(file: string, offset: number, reason: string): RuntimeError {
  return new RuntimeError(
    'damaged-ledger',
    `${file} is corrupt at byte ${offset}: ${reason}. Promises and votes may have been lost. ` +
      'Replace the member. It is not safe to start it from an older copy of its data directory.',
  );
}
