import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { gunzip, gunzipBuffer } from './gunzip.js';

const text = 'line\n'.repeat(20_000);
const member = gzipSync(text);
const padding = Buffer.alloc(8);

async function* chunksOf(bytes: Buffer, size: number): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < bytes.length; offset += size) yield bytes.subarray(offset, offset + size);
}

describe.each([undefined, 1, member.length, member.length + padding.length, 10_000])(
  'in chunks of %s',
  (size) => {
    async function read(...parts: readonly Buffer[]): Promise<string> {
      const bytes = Buffer.concat(parts);
      const result =
        size === undefined ? gunzipBuffer(bytes, 1e6) : await buffer(gunzip(chunksOf(bytes, size), 2 ** 20));
      return Buffer.from(result).toString();
    }

    it('reads every member, and allows padding at the end', async () => {
      expect(await read(member, member, padding)).toBe(text + text);
    });

    it('rejects data after padding', async () => {
      await expect(read(member, padding, member)).rejects.toMatchObject({ code: 'Z_DATA_ERROR' });
    });

    it('rejects a truncated member', async () => {
      await expect(read(member, member.subarray(0, 30))).rejects.toMatchObject({ code: 'Z_BUF_ERROR' });
    });
  },
);
