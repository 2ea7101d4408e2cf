import {
  compactLedger,
  encodeAcquaintance,
  encodeEntry,
  type ReplaceStep,
  readLedger,
  replaceSteps,
} from '@synod/roles';
import { RuntimeError } from '../runtime-error.js';
import { attempt, type Disk, type DiskFile } from './disk-files.js';
import {
  compactAt as compactFrom,
  type Ledger,
  type LedgerEntry,
  type LedgerOrigin,
  longestLedger,
  pieceLength,
} from './ledger-records.js';
import { encodeAll, total, WriteQueue } from './write-queue.js';

export interface DiskLedger extends Ledger {
  readonly origin: LedgerOrigin;
  /** The length of the file in bytes. All of it is durable. */
  readonly size: number;
  /** The number of bytes that wait for the disk. */
  readonly waiting: number;
  compactIfLarge(): Promise<void>;
  /** Does the same as `compactIfLarge`, however small the file is. */
  compact(): Promise<void>;
}

export interface DiskLedgerOptions {
  readonly opened: DiskFile;
  readonly size: number;
  readonly entries: readonly LedgerEntry[];
  readonly origin: Omit<LedgerOrigin, 'remember'>;
  readonly place: FilePlace;
  readonly release: () => Promise<void>;
  readonly compactAt: number | undefined;
}

/** A ledger whose file is open, and durable up to its size. The file is used for one thing at a time. */
export function diskLedger(options: DiskLedgerOptions): DiskLedger {
  const { place, entries, release, compactAt = compactFrom } = options;
  let { opened, size } = options;
  let large = compactAt;
  const queue = new WriteQueue({
    file: () => place.file,
    position: options.origin.position,
    async write(pieces) {
      if (pieces.length === 0) return;
      const length = total(pieces);
      if (size + length > longestLedger) throw full(place.file);
      await writeDurably(opened, pieces, size, place.file);
      size += length;
    },
    close: () => opened.close().finally(release),
  });
  const compact = (): Promise<void> => {
    const upTo = size;
    return queue.take(async () => {
      const pieces = await compacted(place, upTo, size);
      const before = opened;
      opened = await replaceFile(place, pieces);
      size = total(pieces);
      large = Math.max(compactAt, 2 * size);
      await before.close();
    });
  };
  return {
    entries,
    origin: {
      identity: options.origin.identity,
      acquaintances: options.origin.acquaintances,
      get position() {
        return queue.durable;
      },
      remember: (record) => queue.push([encodeAcquaintance(record)], 0),
    },
    get size() {
      return size;
    },
    get waiting() {
      return queue.waiting;
    },
    append: (entry) => queue.push(encodeAll([entry], encodeEntry), 1),
    sync: () => queue.sync(),
    compact: () => (queue.isOpen ? compact() : Promise.reject(queue.closed())),
    compactIfLarge: async () => {
      if (size > large && queue.isOpen) await compact();
    },
    close: () => queue.close(),
  };
}

function full(file: string): RuntimeError {
  return new RuntimeError(
    'ledger-full',
    `${file} has reached ${longestLedger} bytes: it holds too many instances for one node.`,
  );
}

/** The place of a file that is replaced as a whole. */
export interface FilePlace {
  readonly disk: Disk;
  readonly folder: string;
  readonly file: string;
  /** The name under which new bytes are written before they take the place of the old ones. */
  readonly fresh: string;
}

/**
 * Writes all pieces, in as many parts as the system wants, and waits until they are durable.
 *
 * @param maxWriteBytes the most that one system call writes. Each call takes a turn of the event loop
 */
export async function writeDurably(
  file: DiskFile,
  pieces: readonly Uint8Array[],
  position: number,
  path: string,
  maxWriteBytes: number = pieceLength,
): Promise<void> {
  const { writeThrough } = file;
  // What fits in one write needs no sync of its own.
  if (writeThrough !== undefined && total(pieces) <= maxWriteBytes)
    return await writeAll({ write: writeThrough }, pieces, position, path, maxWriteBytes);
  await writeAll(file, pieces, position, path, maxWriteBytes);
  await attempt(path, 'synced', () => file.sync());
}

function writeAll(
  file: Pick<DiskFile, 'write'>,
  pieces: readonly Uint8Array[],
  position: number,
  path: string,
  maxWriteBytes: number = pieceLength,
): Promise<void> {
  let at = position;
  return attempt(path, 'written', async () => {
    for (const bytes of joined(pieces)) {
      for (let done = 0; done < bytes.length; ) {
        const written = await file.write(bytes.subarray(done, done + maxWriteBytes), at);
        if (written === 0) throw new Error('nothing was written');
        done += written;
        at += written;
      }
    }
  });
}

/** Joins small pieces to larger ones. */
function* joined(pieces: readonly Uint8Array[]): Iterable<Uint8Array> {
  let some: Uint8Array[] = [];
  let length = 0;
  for (const piece of pieces) {
    if (length > 0 && length + piece.length > pieceLength) {
      yield Buffer.concat(some);
      some = [];
      length = 0;
    }
    some.push(piece);
    length += piece.length;
  }
  // A single piece may be a whole ledger, so it is not copied.
  if (length > 0) yield some.length === 1 && some[0] !== undefined ? some[0] : Buffer.concat(some);
}

/**
 * Replaces a file by a new one, or makes it. The steps are those that the simulator takes too: after a crash at
 * any moment, the old or the new file is there, whole.
 *
 * @returns the new file, open for writing; its content is durable
 */
export async function replaceFile(
  { disk, folder, file, fresh }: FilePlace,
  pieces: readonly Uint8Array[],
): Promise<DiskFile> {
  const made = await attempt(fresh, 'created', () => disk.create(fresh));
  let named = false;
  const steps: Readonly<Record<ReplaceStep, () => Promise<void>>> = {
    write: () => writeAll(made, pieces, 0, fresh),
    sync: () => attempt(fresh, 'synced', () => made.sync()),
    rename: () => attempt(file, 'replaced', () => disk.rename(fresh, file)),
    'sync-folder': () => attempt(folder, 'synced', () => disk.syncFolder(folder)),
  };
  try {
    for (const step of replaceSteps) {
      named ||= step === 'rename';
      await steps[step]();
    }
    return made;
  } catch (error) {
    // A full disk gets its room back.
    if (!named) await made.truncate(0).catch(() => {});
    await made.close().catch(() => {});
    throw error;
  }
}

/**
 * The bytes of a ledger without the entries that its node no longer needs.
 *
 * @param upTo the number of bytes from which entries may be left out; everything after them stays
 */
async function compacted(
  { disk, file }: FilePlace,
  upTo: number,
  size: number,
): Promise<readonly Uint8Array[]> {
  const bytes = await attempt(file, 'read', () => disk.read(file));
  const reading = readLedger((bytes ?? new Uint8Array()).subarray(0, upTo));
  if (bytes?.length !== size || reading.head === undefined || reading.rest !== 'whole') {
    throw new RuntimeError(
      'damaged-ledger',
      `${file} is not what was written to it: somebody else writes there, or the disk is failing.`,
    );
  }
  return [...compactLedger(reading), bytes.subarray(upTo)];
}
