import { crc32 } from 'node:zlib';
import { addSerializedValue } from './v8-digest.js';

/** A summary of the application's part of a snapshot, by which two snapshots are compared. */
export interface Image {
  readonly size: number;
  readonly digest: number;
  /** A digest that ignores the order of the bytes, and so that of keys and elements. */
  readonly unordered: number;
  /** How often each byte value occurs. */
  readonly histogram: Float64Array;
  /** Undefined for a large snapshot. */
  readonly bytes: Buffer | undefined;
}

/** Decoding blocks the event loop, and takes several times this much memory. */
const maxKeptBytes = 16_777_216;

export async function imageOf(chunks: AsyncIterable<Uint8Array | string>): Promise<Image> {
  const histogram = new Float64Array(256);
  let kept: Buffer[] | undefined = [];
  let [size, digest] = [0, 0];
  for await (const chunk of chunks) {
    // `crc32` can return 0 for an empty buffer, whatever the initial value.
    if (chunk.length === 0) continue;
    const bytes = Buffer.from(chunk);
    size += bytes.length;
    digest = crc32(bytes, digest);
    countBytes(bytes, histogram);
    if (size > maxKeptBytes) kept = undefined;
    kept?.push(bytes);
  }
  const bytes = kept && Buffer.concat(kept);
  const byValue = bytes && addSerializedValue(0, bytes);
  return { size, digest: byValue ?? digest, unordered: byValue ?? crc32(histogram.join()), histogram, bytes };
}

function countBytes(bytes: Uint8Array, histogram: Float64Array): void {
  for (let i = 0; i < bytes.length; i += 1) (histogram[bytes[i] as number] as number) += 1;
}

export function isSame(a: Image | undefined, b: Image | undefined): boolean {
  return a !== undefined && a.digest === b?.digest && a.unordered === b.unordered;
}

export function isSameUnordered(a: Image | undefined, b: Image | undefined): boolean {
  return a !== undefined && a.unordered === b?.unordered;
}
