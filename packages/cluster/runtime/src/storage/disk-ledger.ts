import { compactLedger, encodeEntry, encodeHandshakeRecord, readLedger } from '@synod/roles/internal';
import { RuntimeError } from '../error.js';
import { type DiskFile, withDiskErrors } from './disk.js';
import { type AtomicFilePaths, replaceFile, writeDurably } from './durable-write.js';
import {
  defaultCompactAtBytes,
  type Ledger,
  type LedgerEntry,
  type LedgerOrigin,
  maxLedgerBytes,
} from './ledger.js';
import { encodeAll, totalLength, WriteQueue } from './write-queue.js';

/** A node's write-ahead log (WAL), stored in a file. */
export interface DiskLedger extends Ledger {
  /** The WAL's identity, and the handshake records about the node's peers. */
  readonly origin: LedgerOrigin;
  /** The file size in bytes. All of it is durable. */
  readonly size: number;
  /** The number of bytes waiting to be written. */
  readonly waiting: number;
  compactIfLarge(): Promise<void>;
  /** Compacts the WAL regardless of its size. */
  compact(): Promise<void>;
}

export interface DiskLedgerOptions {
  readonly handle: DiskFile;
  readonly size: number;
  readonly entries: readonly LedgerEntry[];
  readonly origin: Omit<LedgerOrigin, 'remember'>;
  readonly paths: AtomicFilePaths;
  /** Releases the lock on the data directory. */
  readonly release: () => Promise<void>;
  readonly compactAt: number | undefined;
}

/**
 * Creates a write-ahead log (WAL) on an open file whose first `size` bytes are durable. Operations on the file are
 * serialized.
 */
export function createDiskLedger(options: DiskLedgerOptions): DiskLedger {
  const { paths, entries, release, compactAt = defaultCompactAtBytes } = options;
  let { handle, size } = options;
  let compactThreshold = compactAt;
  const queue = new WriteQueue({
    file: () => paths.file,
    position: options.origin.position,
    async write(chunks) {
      if (chunks.length === 0) return;
      const length = totalLength(chunks);
      if (size + length > maxLedgerBytes) throw ledgerFullError(paths.file);
      await writeDurably(handle, chunks, size, paths.file);
      size += length;
    },
    close: () => handle.close().finally(release),
  });
  const compact = (): Promise<void> => {
    const compactEnd = size;
    return queue.runExclusive(async () => {
      const chunks = await readCompacted(paths, compactEnd, size);
      const previous = handle;
      handle = await replaceFile(paths, chunks);
      size = totalLength(chunks);
      compactThreshold = Math.max(compactAt, 2 * size);
      await previous.close();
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
      remember: (record) => queue.push([encodeHandshakeRecord(record)], 0),
    },
    get size() {
      return size;
    },
    get waiting() {
      return queue.pendingBytes;
    },
    append: (entry) => queue.push(encodeAll([entry], encodeEntry), 1),
    sync: () => queue.sync(),
    compact: () => (queue.isOpen ? compact() : Promise.reject(queue.closedError())),
    compactIfLarge: async () => {
      if (size > compactThreshold && queue.isOpen) await compact();
    },
    close: () => queue.close(),
  };
}

function ledgerFullError(file: string): RuntimeError {
  return new RuntimeError(
    'ledger-full',
    `${file} has reached the limit of ${maxLedgerBytes} bytes: it contains too many instances for one node.`,
  );
}

/**
 * Reads a WAL file and returns its compacted bytes.
 *
 * @param compactEnd the end of the part to compact; everything after it is kept
 */
async function readCompacted(
  { disk, file }: AtomicFilePaths,
  compactEnd: number,
  size: number,
): Promise<readonly Uint8Array[]> {
  const bytes = await withDiskErrors(file, 'read', () => disk.read(file));
  const ledger = readLedger((bytes ?? new Uint8Array()).subarray(0, compactEnd));
  if (bytes?.length !== size || ledger.head === undefined || ledger.rest !== 'whole') {
    throw new RuntimeError(
      'damaged-ledger',
      `${file} does not match what was written to it: ` +
        'another process is modifying it, or the disk is failing.',
    );
  }
  return [...compactLedger(ledger), bytes.subarray(compactEnd)];
}
