import type { ReplaceStep } from '@synod/roles/internal';

interface Chunk {
  /** Chunks are encoded lazily, because most nodes never crash. */
  readonly encode: () => Uint8Array;
  bytes?: Uint8Array;
  /** Set if a sync of this chunk has failed. */
  lost?: true;
}

interface DiskFile {
  readonly chunks: Chunk[];
  /** The number of leading chunks that are marked clean, which the next sync skips. */
  synced: number;
}

/** A simulated disk with one file, the node's WAL. A crash may lose any suffix of the unsynced bytes. */
export class Disk {
  private file: DiskFile = { chunks: [], synced: 0 };
  /** The file that the durable directory entry points to. It is the one that survives a machine crash. */
  private linked: DiskFile = this.file;

  /** Whether the next sync has anything to write. */
  get dirty(): boolean {
    return this.file.synced < this.file.chunks.length;
  }

  /** The number of durable bytes. */
  get durable(): number {
    const { chunks, synced } = this.file;
    const lost = chunks.findIndex((chunk) => chunk.lost);
    return totalLength(encodeChunks(chunks.slice(0, lost === -1 ? synced : lost)));
  }

  /** The number of written bytes. */
  get length(): number {
    return totalLength(encodeChunks(this.file.chunks));
  }

  /** Appends the result of `encode`, which is not called until the bytes are needed. */
  write(encode: () => Uint8Array): void {
    this.file.chunks.push({ encode });
  }

  sync(): void {
    this.file.synced = this.file.chunks.length;
  }

  /**
   * Fails a sync as Linux does: the dirty pages are marked clean. They remain readable, later syncs skip them, and the
   * next crash loses them.
   */
  failSync(): void {
    for (const chunk of this.file.chunks.slice(this.file.synced)) chunk.lost = true;
    this.sync();
  }

  /** Crashes the machine. Only the first `keptBytes` unsynced bytes survive. */
  crash(keptBytes: number): void {
    const { chunks, synced } = this.linked;
    const rest = concat(encodeChunks(chunks.slice(synced))).slice(0, keptBytes);
    const syncedChunks = encodeChunks(chunks.slice(0, synced)).map((bytes, i) =>
      chunks[i]?.lost ? new Uint8Array(bytes.length) : bytes,
    );
    // A lost chunk leaves a hole if data follows it, and otherwise shortens the file.
    while (rest.length === 0 && chunks[syncedChunks.length - 1]?.lost) syncedChunks.pop();
    const surviving = concat([...syncedChunks, rest]);
    this.replace(surviving, ['write', 'sync', 'rename', 'sync-folder']);
  }

  /** Replaces the file's content, using the given sequence of file operations. */
  replace(bytes: Uint8Array, steps: readonly ReplaceStep[]): void {
    let temporary = this.file;
    const operations: Readonly<Record<ReplaceStep, () => void>> = {
      write: () => void (temporary = { chunks: [{ encode: () => bytes }], synced: 0 }),
      sync: () => void (temporary.synced = temporary.chunks.length),
      rename: () => void (this.file = temporary),
      'sync-folder': () => void (this.linked = this.file),
    };
    for (const step of steps) operations[step]();
  }

  /** Returns a copy of the written bytes. */
  read(): Uint8Array {
    return concat(encodeChunks(this.file.chunks));
  }
}

function encodeChunks(chunks: readonly Chunk[]): readonly Uint8Array[] {
  return chunks.map((chunk) => (chunk.bytes ??= chunk.encode()));
}

function totalLength(parts: readonly Uint8Array[]): number {
  return parts.reduce((total, { length }) => total + length, 0);
}

function concat(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(totalLength(parts));
  let offset = 0;
  for (const part of parts) {
    all.set(part, offset);
    offset += part.length;
  }
  return all;
}
