import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { failure } from '../../test/fixture.js';
import { utf8Bytes } from '../text/chunks.js';
import { decodeText } from '../text/encoding.js';
import { readBytes } from './index.js';
import { readBytesSync, readText, readTextSync } from './read-file.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-text-'));
afterAll(() => rmSync(dir, { recursive: true }));

const text = '{"city": "Zürich"}\r\n{"sign": "∀ 𝔸"}\n';
const littleEndian = Buffer.from(text, 'utf16le');
const bigEndian = Buffer.from(littleEndian).swap16();

const encodings: Record<string, Buffer> = {
  'UTF-8': Buffer.from(text),
  'UTF-8 with a BOM': Buffer.from(`\ufeff${text}`),
  'UTF-16LE with a BOM': Buffer.concat([Buffer.from([0xff, 0xfe]), littleEndian]),
  'UTF-16BE with a BOM': Buffer.concat([Buffer.from([0xfe, 0xff]), bigEndian]),
};

async function joined(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return Buffer.concat(all).toString('utf8');
}

async function* toChunks(bytes: Uint8Array, length: number): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < bytes.length; offset += length) yield bytes.subarray(offset, offset + length);
}

describe.each(Object.entries(encodings))('%s', (name, bytes) => {
  const path = join(dir, name);
  writeFileSync(path, bytes);

  test('decodes to the same text with every read function', async () => {
    expect(decodeText(bytes)).toBe(text);
    expect(await readText(path)).toBe(text);
    expect(readTextSync(path)).toBe(text);
    expect(await joined(readBytes(path))).toBe(text);
    expect(Buffer.from(readBytesSync(path)).toString('utf8')).toBe(text);
    writeFileSync(`${path}.gz`, gzipSync(bytes));
    expect(await joined(readBytes(`${path}.gz`))).toBe(text);
  });

  test.each([1, 2, 3, 5, 1000])('decodes to the same text in chunks of %i bytes', async (length) => {
    expect(await joined(utf8Bytes(toChunks(bytes, length), path))).toBe(text);
  });
});

test.each([
  ['UTF-16LE', littleEndian],
  ['UTF-16BE', bigEndian],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
])('every read function refuses %s that has no mark of its own', async (name, bytes) => {
  const path = join(dir, name);
  writeFileSync(path, bytes);
  writeFileSync(`${path}.gz`, gzipSync(bytes));
  const reads = [
    () => readText(path),
    () => readTextSync(path),
    () => readBytesSync(path),
    () => joined(readBytes(path)),
    () => joined(readBytes(`${path}.gz`)),
    () => joined(utf8Bytes(toChunks(bytes, 1), path)),
  ];
  for (const read of reads) {
    expect(await failure(read)).toMatchObject({
      code: 'encoding',
      message: expect.stringContaining('UTF-16 without a byte-order mark, UTF-32'),
      place: { file: expect.stringContaining(path) },
    });
  }
});
