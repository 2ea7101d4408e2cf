import { closeSync, openSync, readdirSync, readSync, rmSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder, openPrivateFile } from '@synod/runtime/internal';

/**
 * The trace segments of one member in one configuration: `DIR/ID.cCONFIGURATION.NUMBER.ndjson`. Every call may block, so
 * only the trace writer process makes them.
 */
export interface SegmentFiles {
  /** Closes the current segment, deletes the oldest ones to make room, and starts the next. */
  open(header: string): void;
  write(lines: Uint8Array): void;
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

export function segmentBytesOf(maxBytes: number): number {
  return maxBytes / segmentsPerLimit;
}

/** @param maxBytes the size limit of this member's segments, in all configurations together */
export function segmentFiles(
  directory: string,
  id: string,
  configuration: number,
  maxBytes: number,
): SegmentFiles {
  let file: number | undefined;
  let number = 0;
  const write = (lines: Uint8Array): void => {
    for (let offset = 0; offset < lines.length;) offset += writeSync(file as number, lines, offset);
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
    open(header) {
      close();
      const existing = listSegments(directory, id);
      const previous = existing.findLast((segment) => segment.configuration === configuration);
      number = Math.max(number, previous?.number ?? 0) + 1;
      deleteOldest(existing, maxBytes - segmentBytesOf(maxBytes));
      const path = join(directory, `${id}.c${configuration}.${String(number).padStart(6, '0')}.ndjson`);
      file = openPrivateFile(path, 'ax');
      try {
        // With this size, the validator can tell a truncated file from one whose last events were lost in a crash.
        write(Buffer.from(`${header.slice(0, -2)},"previousBytes":${previous?.size ?? 0}}\n`));
      } catch (error) {
        rmSync(path, { force: true });
        throw error;
      }
    },
    write,
    close,
  };
}

/** For each configuration, an upper bound on the member's own vector clock entry in its segments. Never throws. */
export function clockUpperBounds(directory: string, id: string): Readonly<Record<number, number>> {
  try {
    const newest = new Map(listSegments(directory, id).map((segment) => [segment.configuration, segment]));
    // Each event increments the clock entry by one and takes more than one byte, so the file size bounds the increase.
    return Object.fromEntries(
      Array.from(newest, ([configuration, { path, size }]) => [
        configuration,
        maxHeaderClockValue(path) + size,
      ]),
    );
  } catch {
    // The first attempt to open a segment reports the unusable directory.
    return {};
  }
}

/** A member's segments, oldest first. Creates the directory, which the operator may have deleted. */
function listSegments(directory: string, id: string): readonly Segment[] {
  makeFolder(directory);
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
