import { join } from 'node:path';
import type { LogRecord } from '@synod/replica';
import type { AcquaintanceRecord } from '@synod/roles';
import { type LogDisk, RuntimeError } from '@synod/runtime';
import { attempt } from '@synod/runtime/internal';
import type { SnapshotPlace } from '../log-store.js';
import {
  type Highest,
  highestOf,
  type LogOwner,
  readSegment,
  type SegmentHead,
  type SegmentReading,
  segmentVersion,
} from './segment.js';
import { openSnapshotFile } from './snapshot-file.js';

export interface LogFolder {
  readonly disk: LogDisk;
  readonly folder: string;
}

/** The files of a log. Their numbers go up, for segments and snapshots together. */
export interface LogFiles {
  readonly segments: readonly number[];
  readonly snapshots: readonly number[];
  /** Files that were being written when a process ended. */
  readonly unfinished: readonly string[];
  /** The highest number of all. */
  readonly last: number;
}

export const segmentName = (number: number): string => `segment.${number}`;
export const snapshotName = (number: number): string => `snapshot.${number}`;

export async function logFiles({ disk, folder }: LogFolder): Promise<LogFiles> {
  const found = { segment: [] as number[], snapshot: [] as number[] };
  const unfinished: string[] = [];
  let last = 0;
  for (const name of await attempt(folder, 'read', () => disk.list(folder))) {
    const [, type, digits, isNew] = /^(segment|snapshot)\.([1-9]\d{0,14})(\.new)?$/.exec(name) ?? [];
    if (type === undefined) continue;
    last = Math.max(last, Number(digits));
    if (isNew === undefined) found[type as keyof typeof found].push(Number(digits));
    else unfinished.push(name);
  }
  return { segments: inOrder(found.segment), snapshots: inOrder(found.snapshot), unfinished, last };
}

function inOrder(numbers: readonly number[]): readonly number[] {
  return numbers.toSorted((a, b) => a - b);
}

export interface NumberedSnapshot extends SnapshotPlace {
  readonly number: number;
}

/** A segment file, as far as compaction needs to know it. */
export interface SegmentInfo extends Highest {
  readonly number: number;
  /** The number of records that were written before its first. */
  readonly position: number;
  readonly size: number;
}

/** Everything that the files of a log say. */
export interface RecoveredLog {
  readonly acquaintances: readonly AcquaintanceRecord[];
  readonly snapshot: NumberedSnapshot | undefined;
  readonly records: readonly LogRecord[];
  /** The place in the last segment from which on a crash has torn a record, if it has. */
  readonly torn: number | undefined;
  /** The beginning of the next segment: the last write, which may have failed, is written anew there. */
  readonly next: { readonly head: SegmentHead; readonly records: readonly LogRecord[] };
  /** The segments that were read, and those of them that are needed beside the next one. */
  readonly segments: readonly number[];
  readonly needed: readonly SegmentInfo[];
}

/**
 * Reads what a node had. Of each segment those records count that were written before the next one begins.
 *
 * @param owner a log of another one is refused (default: not checked)
 * @returns undefined if there is no log yet
 * @throws RuntimeError `damaged-ledger`, `damaged-snapshot`, `other-version`, `other-cluster`, `other-node`,
 * `other-configuration`
 */
export async function recoverLog(
  place: LogFolder,
  files: LogFiles,
  owner?: LogOwner,
): Promise<RecoveredLog | undefined> {
  const { segments, snapshots, last } = files;
  if (segments.length === 0 && snapshots.length === 0) return undefined;
  const read: Segment[] = [];
  for (const number of segments.toReversed()) {
    const after = read[0];
    if (after?.head.snapshot !== undefined) break;
    const segment = await readSegmentFile(place, number, owner, after);
    if (segment !== undefined) read.unshift(segment);
  }
  const [first, newest] = [read[0], read.at(-1)];
  if (first?.head.snapshot === undefined || newest === undefined) {
    const file = first?.file ?? join(place.folder, snapshotName(last));
    throw damaged(file, 0, 'the segment that belongs before it is missing');
  }
  const snapshot = await latestSnapshot(place, snapshots, owner);
  if ((snapshot?.slot ?? 0) < first.head.snapshot) {
    throw damaged(first.file, 0, `the snapshot up to slot ${first.head.snapshot} is missing`);
  }
  return {
    acquaintances: newest.reading.acquaintances,
    snapshot,
    records: read.flatMap(({ records }) => records),
    torn: newest.reading.rest === 'torn' ? newest.reading.at : undefined,
    ...beginNext(newest, read),
  };
}

function beginNext(
  { reading: { records, synced }, head }: Segment,
  read: readonly Segment[],
): Pick<RecoveredLog, 'next' | 'segments' | 'needed'> {
  const segments = read.map(({ number }) => number);
  const needed = read.map(infoOf);
  // Nothing of the last segment is certain, not even its name: the next one takes its place.
  if (synced === 0) {
    return {
      next: { head, records },
      segments,
      needed: head.snapshot === undefined ? needed.slice(0, -1) : [],
    };
  }
  const { snapshot: _, ...continued } = head;
  return {
    next: { head: { ...continued, position: head.position + synced }, records: records.slice(synced) },
    segments,
    needed,
  };
}

function infoOf({ number, head, reading, records }: Segment): SegmentInfo {
  return { number, position: head.position, size: reading.at, ...highestOf(records) };
}

/** A segment, and those of its records that count. */
interface Segment {
  readonly number: number;
  readonly file: string;
  readonly head: SegmentHead;
  readonly reading: SegmentReading;
  readonly records: readonly LogRecord[];
}

/**
 * Reads a segment.
 *
 * @param next the segment that continues it: it tells how much must be there
 * @returns undefined if the next one was begun in its place
 */
async function readSegmentFile(
  { disk, folder }: LogFolder,
  number: number,
  owner: LogOwner | undefined,
  next: Segment | undefined,
): Promise<Segment | undefined> {
  const file = join(folder, segmentName(number));
  const bytes = await attempt(file, 'read', () => disk.read(file));
  const reading = readSegment(bytes ?? new Uint8Array());
  const { records, at, reason } = reading;
  const head = checked(file, reading, owner, next === undefined);
  if (next === undefined) return { number, file, head, reading, records };
  if (head.identity !== next.head.identity)
    throw damaged(file, 0, `it is of another ledger than ${next.file}`);
  const count = next.head.position - head.position;
  if (count <= 0) return undefined;
  if (count > records.length) {
    const end = reason ?? `it ends after ${records.length === 1 ? '1 record' : `${records.length} records`}`;
    throw damaged(file, at, `${end}, and ${next.file} begins after ${count}`);
  }
  return { number, file, head, reading, records: records.slice(0, count) };
}

/**
 * Refuses a segment on which this node must not run.
 *
 * @param isLast whether it is the last one. Of the others the next one tells how much of them must be there.
 */
function checked(
  file: string,
  { head, rest, at, reason }: SegmentReading,
  owner: LogOwner | undefined,
  isLast: boolean,
): SegmentHead {
  if (rest === 'later' && (isLast || head === undefined)) {
    throw new RuntimeError(
      'other-version',
      `${file} was written by a later program: at byte ${at}, ${reason}, and this program knows version ${segmentVersion}. Start the node with the program that wrote it.`,
    );
  }
  // A segment gets its name only when its head is durable, so no crash leaves one without a head.
  if (head === undefined || (rest === 'damaged' && isLast)) {
    throw damaged(file, at, reason ?? 'it ends before the name of its node');
  }
  if (owner !== undefined) checkOwner(file, head, owner);
  return head;
}

function checkOwner(
  file: string,
  found: LogOwner,
  { cluster, node, configuration, members }: LogOwner,
): void {
  const refuse = (code: string, whose: string, own: string): RuntimeError =>
    new RuntimeError(code, `${file} belongs to ${whose}, not to ${own}: give each node a folder of its own.`);
  if (found.cluster !== cluster) throw refuse('other-cluster', `the cluster ${found.cluster}`, cluster);
  if (found.node !== node) throw refuse('other-node', found.node, node);
  if (found.configuration === configuration && found.members === members) return;
  throw new RuntimeError(
    'other-configuration',
    `${file} was written when the cluster had other members, or other rules (configuration ${found.configuration}, ${found.members}): now it is ${configuration}, ${members}. Start it with the members that it had: only "synod member" changes them.`,
  );
}

async function latestSnapshot(
  { disk, folder }: LogFolder,
  snapshots: readonly number[],
  owner: LogOwner | undefined,
): Promise<NumberedSnapshot | undefined> {
  const number = snapshots.at(-1);
  if (number === undefined) return undefined;
  const path = join(folder, snapshotName(number));
  const file = await openSnapshotFile(disk, path);
  if (file === undefined) return undefined;
  await file.close();
  if (owner !== undefined) checkOwner(path, file.head, owner);
  return { number, slot: file.head.slot, index: file.head.index };
}

function damaged(file: string, at: number, reason: string): RuntimeError {
  return new RuntimeError(
    'damaged-ledger',
    `${file} is damaged at byte ${at}: ${reason}. What the node has promised may be lost: give it back its data, or keep it out of the cluster.`,
  );
}
