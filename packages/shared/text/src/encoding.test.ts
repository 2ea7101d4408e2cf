import { describe, expect, it } from 'vitest';
import { createTranscoder, decode, encodeText, hasInvalidBytes, requireValid } from './encoding.js';

const reject = (message: string, line: number): Error => new Error(`${line}: ${message}`);
const valid = (bytes: Uint8Array): string => requireValid(decode(bytes, reject), reject);
const littleEndian = (text: string): Buffer => Buffer.from(text, 'utf16le');
const bigEndian = (text: string): Buffer => littleEndian(text).swap16();

function transcoded(bytes: Uint8Array, chunkLength: number): Buffer {
  const transcode = createTranscoder(reject);
  const parts: Uint8Array[] = [];
  for (let offset = 0; offset < bytes.length; offset += chunkLength)
    parts.push(transcode(bytes.subarray(offset, offset + chunkLength)));
  return Buffer.concat([...parts, transcode()]);
}

describe.each<[string, (text: string) => Buffer]>([
  ['UTF-8', (text) => Buffer.from(text)],
  ['UTF-8 with a mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16LE with a mark', (text) => littleEndian(`\ufeff${text}`)],
  ['UTF-16BE with a mark', (text) => bigEndian(`\ufeff${text}`)],
])('%s', (_, encode) => {
  it.each(['', '1', '\n', '上\r\n∀ 𝔸\n\ufeffé\ufffd', 'a\n\0\0\0', '\ufdd0\uffff\u{1f3ff}'])(
    'keeps %j, in chunks of any size',
    (text) => {
      expect(valid(encode(text))).toBe(text);
      for (const length of [1, 2, 3, 5, 100]) expect(transcoded(encode(text), length).toString()).toBe(text);
    },
  );
});

it.each(['{}', '\n{}', '上下の説明\n{}'])('refuses %j in UTF-16 without a mark', (text) => {
  for (const encode of [littleEndian, bigEndian]) {
    expect(() => decode(encode(text), reject)).toThrow('UTF-16 without a byte-order mark');
    expect(valid(encode(`\ufeff${text}`))).toBe(text);
  }
});

it.each(['bad request: \u0016\u0003\0\u0001\0\u0002\n{}\n', 'start\nchild: h\0i\0\n{}\n'])(
  'accepts the NULs within a line of %j',
  (text) => {
    expect(valid(Buffer.from(text))).toBe(text);
  },
);

it.each([
  ['Latin-1', Buffer.from('a\r\nb\r\u00e9\n', 'latin1'), 3],
  ['a truncated character', Buffer.from('a\n∀').subarray(0, -1), 2],
  ['an encoded surrogate', Uint8Array.of(10, 10, 0xed, 0xa0, 0x80), 3],
  ['an overlong character', Uint8Array.of(0x61, 0xc0, 0x80), 1],
  ['invalid bytes after a valid U+FFFD', Buffer.concat([Buffer.from('\ufffd\n'), Uint8Array.of(0xe9)]), 2],
  ['a lone surrogate in UTF-16', littleEndian('\ufeffa\n\ud800b\n'), 2],
  ['half a unit of UTF-16', bigEndian('\ufeffa\nb').subarray(0, -1), 2],
])('finds the line of %s, also after a conversion', (_, bytes, line) => {
  const forms = [bytes, transcoded(bytes, 1), transcoded(bytes, 100), encodeText(decode(bytes, reject))];
  for (const form of forms) expect(() => valid(form)).toThrow(new RegExp(`^${line}: .*not valid`));
});

it('marks only the invalid parts of a file', () => {
  const words = decode(Buffer.from('one tw\u00f6 three', 'latin1'), reject).split(' ');
  expect(words.map(hasInvalidBytes)).toEqual([false, true, false]);
});

it('encodes the characters around invalid bytes unchanged', () => {
  const bytes = Buffer.concat([
    Buffer.from('\u{1f3ff}'),
    Uint8Array.of(0xff),
    Buffer.from('\ufdd0\u{1f3ff}'),
  ]);
  expect(Buffer.from(encodeText(decode(bytes, reject)))).toEqual(bytes);
});

it('holds back no line, however short', () => {
  expect(createTranscoder(reject)('1\n')).toHaveLength(2);
});
