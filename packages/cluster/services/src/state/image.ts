import { crc32 } from 'node:zlib';
import { type Digests, digestContent, isSame, type OwnDigest } from './equality.js';
import { addSerializedValue } from './v8-digest.js';

/** A summary of the application's part of a snapshot, by which two snapshots are compared. */
export interface Image extends Digests {
  readonly size: number;
  /** A checksum that no change of order alters. It can rule out a mere reordering, but misplaced values pass it too. */
  readonly byteSum: number;
  readonly zeroBytes: number;
  /** Whether it is one value in V8's format. `digest` is then that of the value, because the bytes vary. */
  readonly isSerialized: boolean;
  /** Undefined for a large snapshot. */
  readonly bytes: Buffer | undefined;
}

/** Decoding blocks the event loop, and takes several times this much memory. */
const maxKeptBytes = 16_777_216;

export async function imageOf(
  chunks: AsyncIterable<Uint8Array | string>,
  own?: OwnDigest,
  maxBytes: number = maxKeptBytes,
): Promise<Image> {
  const sums = { byteSum: 0, zeroBytes: 0 };
  const kept: Buffer[] = [];
  let [size, digest] = [0, 0];
  const content = await digestContent(chunks, own, (bytes) => {
    size += bytes.length;
    digest = crc32(bytes, digest);
    addBytes(bytes, sums);
    if (size > maxBytes) kept.length = 0;
    else kept.push(bytes);
  });
  const bytes = size > maxBytes ? undefined : Buffer.concat(kept);
  const byValue = bytes && addSerializedValue(0, bytes);
  return { size, digest: byValue ?? digest, ...content, ...sums, isSerialized: byValue !== undefined, bytes };
}

/** Skips the first two chunks of a snapshot: the length of the session table, and that table. */
export async function* applicationChunks<T>(chunks: AsyncIterable<T> | Iterable<T>): AsyncGenerator<T> {
  let count = 0;
  for await (const chunk of chunks) if ((count += 1) > 2) yield chunk;
}

function addBytes(bytes: Uint8Array, sums: { byteSum: number; zeroBytes: number }): void {
  for (let i = 0; i < bytes.length; i += 1) {
    const byte = bytes[i] as number;
    sums.byteSum = (sums.byteSum + (byte + 1) * (byte + 1)) | 0;
    if (byte === 0) sums.zeroBytes += 1;
  }
}

/** A necessary condition only: it never shows that two states are equal. */
export function mayBeReordered(a: Image | undefined, b: Image | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  return isSame(a, b) || (!a.isSerialized && a.byteSum === b.byteSum);
}
