import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { failure } from '../../test/fixture.js';
import { decodeText } from '../index.js';
import { readBytes, readBytesSync, readText, readTextSync, utf8Bytes } from './index.js';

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
  'UTF-16LE': littleEndian,
  'UTF-16BE': bigEndian,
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

describe('invalid text', () => {
  test.each(['ü', '∀', '𝔸'])('reports a truncated %s at the end of a file', (character) => {
    const complete = Buffer.from(`1\n${character}`);
    for (let length = 3; length < complete.length; length++)
      expect(() => decodeText(complete.subarray(0, length))).toThrow(
        'truncated in the middle of a character',
      );
    // A lead byte followed by an ASCII character is invalid, not truncated.
    expect(() => decodeText(Buffer.concat([complete.subarray(0, 3), Buffer.from('n')]))).toThrow(
      'another encoding',
    );
  });

  test('is reported with its line and byte', async () => {
    const latin = join(dir, 'latin');
    writeFileSync(latin, Buffer.from('city == "Genf"\ncity == "Z\u00fcrich"\n', 'latin1'));
    const error = await failure(() => readText(latin));
    expect(error).toMatchObject({ code: 'encoding', place: { file: latin, line: 2 } });
    expect((error as Error).message).toContain('Invalid UTF-8: line 2 contains the byte FC');
  });

  test.each([
    ['a truncated character', [0x61, 0x0a, 0xe2, 0x88], 2],
    ['an encoded surrogate', [0x0a, 0x0a, 0xed, 0xa0, 0x80], 3],
    ['an overlong character', [0x61, 0xc0, 0x80], 1],
  ])('%s', async (_, bytes, line) => {
    expect(await failure(() => decodeText(Uint8Array.from(bytes)))).toMatchObject({ place: { line } });
  });

  test('UTF-32 and truncated UTF-16 are rejected with an error that names the encoding', async () => {
    const utf32 = Uint8Array.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]);
    const truncated = littleEndian.subarray(0, -1);
    for (const [bytes, name] of [
      [utf32, 'UTF-32'],
      [truncated, 'UTF-16'],
    ] as const) {
      const errors = [
        await failure(() => decodeText(bytes)),
        await failure(() => joined(utf8Bytes(toChunks(bytes, 3), 'file'))),
      ];
      for (const error of errors) expect((error as Error).message).toContain(name);
    }
  });
});
