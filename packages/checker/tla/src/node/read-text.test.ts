import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { failure } from '../../test/fixture.js';
import { decodeText } from '../index.js';
import { readBytes, readBytesSync, readText, readTextSync, utf8Bytes } from './index.js';

const folder = mkdtempSync(join(tmpdir(), 'synod-text-'));
afterAll(() => rmSync(folder, { recursive: true }));

const text = '{"city": "Zürich"}\r\n{"sign": "∀ 𝔸"}\n';
const little = Buffer.from(text, 'utf16le');
const big = Buffer.from(little).swap16();

const written: Record<string, Buffer> = {
  'UTF-8': Buffer.from(text),
  'UTF-8 with a mark': Buffer.from(`\ufeff${text}`),
  'UTF-16LE with a mark': Buffer.concat([Buffer.from([0xff, 0xfe]), little]),
  'UTF-16BE with a mark': Buffer.concat([Buffer.from([0xfe, 0xff]), big]),
  'UTF-16LE': little,
  'UTF-16BE': big,
};

async function joined(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return Buffer.concat(all).toString('utf8');
}

async function* pieces(bytes: Uint8Array, length: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += length) yield bytes.subarray(at, at + length);
}

describe.each(Object.entries(written))('%s', (name, bytes) => {
  const path = join(folder, name);
  writeFileSync(path, bytes);

  test('is the same text, by every way of reading', async () => {
    expect(decodeText(bytes)).toBe(text);
    expect(await readText(path)).toBe(text);
    expect(readTextSync(path)).toBe(text);
    expect(await joined(readBytes(path))).toBe(text);
    expect(Buffer.from(readBytesSync(path)).toString('utf8')).toBe(text);
    writeFileSync(`${path}.gz`, gzipSync(bytes));
    expect(await joined(readBytes(`${path}.gz`))).toBe(text);
  });

  test.each([1, 2, 3, 5, 1000])('is the same text in pieces of %i bytes', async (length) => {
    expect(await joined(utf8Bytes(pieces(bytes, length), path))).toBe(text);
  });
});

describe('what is not text', () => {
  test.each(['ü', '∀', '𝔸'])('%s is cut at the end of a file', (character) => {
    const whole = Buffer.from(`1\n${character}`);
    for (let length = 3; length < whole.length; length++)
      expect(() => decodeText(whole.subarray(0, length))).toThrow('ends in the middle of a character');
    // That byte begins a character, and another one follows.
    expect(() => decodeText(Buffer.concat([whole.subarray(0, 3), Buffer.from('n')]))).toThrow('code page');
  });

  test('is named with the line and the byte', async () => {
    const latin = join(folder, 'latin');
    writeFileSync(latin, Buffer.from('city == "Genf"\ncity == "Z\u00fcrich"\n', 'latin1'));
    const error = await failure(() => readText(latin));
    expect(error).toMatchObject({ code: 'encoding', place: { file: latin, line: 2 } });
    expect((error as Error).message).toContain('This is not UTF-8: line 2 has the byte FC');
  });

  test.each([
    ['a character cut at the end', [0x61, 0x0a, 0xe2, 0x88], 2],
    ['an encoded surrogate', [0x0a, 0x0a, 0xed, 0xa0, 0x80], 3],
    ['an overlong character', [0x61, 0xc0, 0x80], 1],
  ])('%s', async (_, bytes, line) => {
    expect(await failure(() => decodeText(Uint8Array.from(bytes)))).toMatchObject({ place: { line } });
  });

  test('UTF-32 and a cut UTF-16 are refused by name', async () => {
    const wide = Uint8Array.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]);
    const cut = little.subarray(0, -1);
    for (const [bytes, name] of [
      [wide, 'UTF-32'],
      [cut, 'UTF-16'],
    ] as const) {
      const errors = [
        await failure(() => decodeText(bytes)),
        await failure(() => joined(utf8Bytes(pieces(bytes, 3), 'file'))),
      ];
      for (const error of errors) expect((error as Error).message).toContain(`This is ${name} text`);
    }
  });
});
