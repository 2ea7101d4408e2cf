import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { frameReader } from './frame-reader.js';

function framed(body: Uint8Array): Buffer {
  const bytes = Buffer.alloc(4 + body.length);
  bytes.writeUInt32BE(body.length);
  bytes.set(body, 4);
  return bytes;
}

function split(bytes: Buffer, size: (offset: number) => number): readonly Buffer[] {
  const chunks: Buffer[] = [];
  for (let offset = 0; offset < bytes.length;) {
    const end = offset + Math.max(1, size(offset));
    chunks.push(bytes.subarray(offset, end));
    offset = end;
  }
  return chunks;
}

/** Reads all frames, as hexadecimal strings. */
function readAll(
  chunks: readonly Buffer[],
  limit = 1000,
): { readonly read: readonly string[]; readonly partial: boolean } {
  const reader = frameReader();
  const read: string[] = [];
  for (const chunk of chunks) {
    for (const frame of reader.read(chunk, () => limit))
      read.push(frame === 'too-large' ? frame : frame.toString('hex'));
  }
  return { read, partial: reader.hasPartialFrame };
}

describe('the frame reader', () => {
  afterEach(() => {
    vi.restoreAllMocks();
  });

  it('returns the same frames however the input is split', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.uint8Array({ maxLength: 50 })),
        fc.iterator(fc.integer({ min: 1, max: 30 }), { minLength: Infinity }),
        (bodies, sizes) => {
          const chunks = split(Buffer.concat(bodies.map(framed)), () => sizes.next().value);
          const expected = bodies.map((body) => Buffer.from(body).toString('hex'));
          expect(readAll(chunks)).toEqual({ read: expected, partial: false });
        },
      ),
    );
  });

  it('returns the same frames for a split at any byte, or at every byte', () => {
    const bytes = Buffer.concat([
      framed(Buffer.of(1, 2, 3)),
      framed(Buffer.of()),
      framed(Buffer.alloc(20, 7)),
    ]);
    const expected = ['010203', '', '07'.repeat(20)];
    for (let offset = 0; offset <= bytes.length; offset += 1) {
      expect(readAll([bytes.subarray(0, offset), bytes.subarray(offset)]).read).toEqual(expected);
    }
    expect(readAll(split(bytes, () => 1)).read).toEqual(expected);
  });

  it('reports a partial frame until its last byte', () => {
    const bytes = framed(Buffer.alloc(10));
    for (let offset = 1; offset < bytes.length; offset += 1)
      expect(readAll([bytes.subarray(0, offset)]).partial).toBe(true);
    expect(readAll([]).partial).toBe(false);
  });

  it('accepts a frame at the limit, and none above it', () => {
    expect(readAll([framed(Buffer.alloc(1000))]).read).toHaveLength(1);
    expect(readAll([framed(Buffer.alloc(1001))]).read).toEqual(['too-large']);
    expect(readAll([framed(Buffer.of(5)), Buffer.of(0x7f, 0xff, 0xff, 0xff, 1, 2, 3)]).read).toEqual([
      '05',
      'too-large',
    ]);
  });

  it.each([0x80_00_00_00, 0xff_ff_ff_ff])(
    'allocates nothing for an announced length of %d bytes',
    (length) => {
      const header = Buffer.alloc(4);
      header.writeUInt32BE(length);
      const allocated = vi.spyOn(Buffer, 'allocUnsafe');
      expect(readAll(split(header, () => 1)).read).toEqual(['too-large']);
      const total = allocated.mock.calls.reduce((sum, [size]) => sum + size, 0);
      expect(total).toBeLessThanOrEqual(16);
    },
  );

  it('allocates only a small multiple of the received bytes, whatever length is announced', () => {
    const bytes = framed(Buffer.alloc(1_000_000)).subarray(0, 1000);
    const chunks = split(bytes, () => 10);
    const allocated = vi.spyOn(Buffer, 'allocUnsafe');
    expect(readAll(chunks, 1_048_576).partial).toBe(true);
    const total = allocated.mock.calls.reduce((sum, [size]) => sum + size, 0);
    expect(total).toBeLessThan(4 * bytes.length);
  });
});
