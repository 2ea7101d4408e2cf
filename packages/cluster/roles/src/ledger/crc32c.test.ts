import { expect, test } from 'vitest';
import { crc32c } from './crc32c.js';

const ascii = (text: string): Uint8Array => new TextEncoder().encode(text);

// The 32-byte cases are from RFC 3720, appendix B.4.
test.each([
  ['empty input', new Uint8Array(), 0],
  ['the standard check string', ascii('123456789'), 0xe3069283],
  ['one letter', ascii('a'), 0xc1d04330],
  ['32 zero bytes', new Uint8Array(32), 0x8a9136aa],
  ['32 bytes of 0xff', new Uint8Array(32).fill(0xff), 0x62a8ab43],
  ['32 incrementing bytes', Uint8Array.from({ length: 32 }, (_, index) => index), 0x46dd794e],
  ['32 decrementing bytes', Uint8Array.from({ length: 32 }, (_, index) => 31 - index), 0x113fdb5c],
])('computes the checksum of %s', (_, bytes, checksum) => {
  expect(crc32c(bytes)).toBe(checksum);
});

test('matches a bitwise implementation for long inputs at any offset', () => {
  const bytes = Uint8Array.from({ length: 5000 }, (_, i) => (i * i) >>> 3);
  for (const [begin, end] of [
    [0, 5000],
    [3, 2051],
    [1, 1024],
    [1, 1025],
  ] as const) {
    let remainder = 0xffffffff;
    for (const byte of bytes.subarray(begin, end)) {
      remainder ^= byte;
      for (let bit = 0; bit < 8; bit += 1)
        remainder = remainder & 1 ? (remainder >>> 1) ^ 0x82f63b78 : remainder >>> 1;
    }
    // The bytes may be a view into a larger buffer.
    const view = new Uint8Array(5100).subarray(7, 5007);
    view.set(bytes);
    expect(crc32c(view, begin, end)).toBe(~remainder >>> 0);
  }
});
