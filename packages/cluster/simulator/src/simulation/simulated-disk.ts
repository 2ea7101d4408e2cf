import type { ReplaceStep } from '@synod/roles';

interface Chunk {
  /** Most nodes never crash, so bytes are made only on demand. */
  readonly encode: () => Uint8Array;
  bytes?: Uint8Array;
  /** Set if a sync of this chunk has failed. */
  lost?: true;
}

interface DiskFile {
  readonly chunks: Chunk[];
  /** The number of chunks that the next sync skips. */
  synced: number;
}

/** A disk with the file of a node's ledger. A crash may take the bytes that were not synced, from the end on. */
export class Disk {
  private file: DiskFile = { chunks: [], synced: 0 };
  /** The file that has the ledger's name after a crash of the machine. */
  private named: DiskFile = this.file;

  /** Whether the next sync has anything to write. */
  get dirty(): boolean {
    return this.file.synced < this.file.chunks.length;
  }

  /** The number of durable bytes. */
  get durable(): number {
    const { chunks, synced } = this.file;
    const lost = chunks.findIndex((chunk) => chunk.lost);
    return lengthOf(bytesOf(chunks.slice(0, lost === -1 ? synced : lost)));
  }

  /** The number of written bytes. */
  get length(): number {
    return lengthOf(bytesOf(this.file.chunks));
  }

  /** Writes the result of `encode`. It may be called later, when somebody wants to see the bytes. */
  write(encode: () => Uint8Array): void {
    this.file.chunks.push({ encode });
  }

  sync(): void {
    this.file.synced = this.file.chunks.length;
  }

  /**
   * Fails a sync as Linux does: from then on, the bytes that were not durable count as written. They can be
   * read, later syncs skip them, and the next crash takes them.
   */
  failSync(): void {
    for (const chunk of this.file.chunks.slice(this.file.synced)) chunk.lost = true;
    this.sync();
  }

  /** Crashes the machine. Of the bytes that the next sync would have written, only the first `kept` are left. */
  crash(kept: number): void {
    const { chunks, synced } = this.named;
    const rest = join(bytesOf(chunks.slice(synced))).slice(0, kept);
    const certain = bytesOf(chunks.slice(0, synced)).map((bytes, at) =>
      chunks[at]?.lost ? new Uint8Array(bytes.length) : bytes,
    );
    // A lost chunk leaves a hole if something follows it; otherwise the file is shorter.
    while (rest.length === 0 && chunks[certain.length - 1]?.lost) certain.pop();
    const left = join([...certain, rest]);
    this.replace(left, ['write', 'sync', 'rename', 'sync-folder']);
  }

  /** Replaces the content by these bytes, in these steps. */
  replace(bytes: Uint8Array, steps: readonly ReplaceStep[]): void {
    let made = this.file;
    const take: Readonly<Record<ReplaceStep, () => void>> = {
      write: () => void (made = { chunks: [{ encode: () => bytes }], synced: 0 }),
      sync: () => void (made.synced = made.chunks.length),
      rename: () => void (this.file = made),
      'sync-folder': () => void (this.named = this.file),
    };
    for (const step of steps) take[step]();
  }

  /** Returns a copy of the written bytes. */
  read(): Uint8Array {
    return join(bytesOf(this.file.chunks));
  }
}

function bytesOf(chunks: readonly Chunk[]): readonly Uint8Array[] {
  return chunks.map((chunk) => (chunk.bytes ??= chunk.encode()));
}

function lengthOf(parts: readonly Uint8Array[]): number {
  return parts.reduce((total, { length }) => total + length, 0);
}

function join(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(lengthOf(parts));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
