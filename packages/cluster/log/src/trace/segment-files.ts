import { closeSync, mkdirSync, openSync, readdirSync, readSync, rmSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';

/** The trace segments of one member in one configuration: `DIR/ID.cCONFIGURATION.NUMBER.ndjson`. */
export interface SegmentFiles {
  /** An upper bound on the member's own vector clock entry in the existing segments, or 0 if there are none. */
  clockUpperBound(): number;
  /** Closes the current segment, deletes the oldest ones to make room, and starts the next. */
  open(header: string): void;
  write(lines: string): void;
  /** Whether the current segment has reached its size limit. */
  readonly isFull: boolean;
  /** Never throws. */
  close(): void;
}

interface Segment {
  readonly path: string;
  readonly configuration: number;
  readonly number: number;
  readonly size: number;
}

/** The size limit is divided among this many segments, so a rotation deletes this fraction of the trace. */
const segmentsPerLimit = 8;

/** Each restart adds a segment, so a crash loop would otherwise fill the directory with small files. */
const maxSegments = 256;

/** @param maxBytes the size limit of this member's segments, in all configurations together */
export function segmentFiles(
  directory: string,
  id: string,
  configuration: number,
  maxBytes: number,
): SegmentFiles {
  const segmentBytes = maxBytes / segmentsPerLimit;
  let file: number | undefined;
  let size = 0;
  let number = 0;
  const newest = (all: readonly Segment[]): Segment | undefined =>
    all.findLast((segment) => segment.configuration === configuration);
  const write = (lines: string): void => {
    const bytes = Buffer.from(lines);
    for (let offset = 0; offset < bytes.length; ) offset += writeSync(file as number, bytes, offset);
    size += bytes.length;
  };
  const close = (): void => {
    try {
      if (file !== undefined) closeSync(file);
    } catch {
      // The descriptor is released despite the error, and trace validation detects lost lines.
    }
    file = undefined;
  };
  return {
    clockUpperBound() {
      const last = newest(listSegments(directory, id));
      // Each event increments the clock entry by one and takes more than one byte, so the file size bounds the increase.
      return last === undefined ? 0 : maxHeaderClockValue(last.path) + last.size;
    },
    open(header) {
      close();
      const existing = listSegments(directory, id);
      number = Math.max(number, newest(existing)?.number ?? 0) + 1;
      deleteOldest(existing, maxBytes - segmentBytes);
      const path = join(directory, `${id}.c${configuration}.${String(number).padStart(6, '0')}.ndjson`);
      file = openSync(path, 'wx');
      size = 0;
      try {
        write(header);
      } catch (error) {
        rmSync(path, { force: true });
        throw error;
      }
    },
    write,
    get isFull() {
      return size >= segmentBytes;
    },
    close,
  };
}

/** A member's segments, oldest first. Creates the directory, which the operator may have deleted. */
function listSegments(directory: string, id: string): readonly Segment[] {
  mkdirSync(directory, { recursive: true });
  const segments = readdirSync(directory).flatMap((name): Segment[] => {
    const [, member, configuration, number] = /^(.+)\.c(\d+)\.(\d{6,})\.ndjson$/.exec(name) ?? [];
    if (member !== id) return [];
    const path = join(directory, name);
    const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
    return [{ path, configuration: Number(configuration), number: Number(number), size }];
  });
  return segments.toSorted((a, b) => a.configuration - b.configuration || a.number - b.number);
}

function deleteOldest(segments: readonly Segment[], maxBytes: number): void {
  let bytes = segments.reduce((sum, { size }) => sum + size, 0);
  for (const [index, { path, size }] of segments.entries()) {
    if (bytes <= maxBytes && segments.length - index < maxSegments) return;
    rmSync(path, { force: true });
    bytes -= size;
  }
}

/** The highest entry of the vector clock in a segment's header. The clock is near the start of the file. */
function maxHeaderClockValue(path: string): number {
  const file = openSync(path, 'r');
  try {
    const start = Buffer.alloc(1024);
    const text = start.toString('utf8', 0, readSync(file, start));
    return Math.max(0, ...(/"clock":\[([\d,]+)\]/.exec(text)?.[1]?.split(',').map(Number) ?? []));
  } finally {
    closeSync(file);
  }
}
