import { describe, expect, it } from 'vitest';
import {
  addBit,
  addBits,
  bitsWithout,
  countBits,
  decodeBits,
  emptyBits,
  encodeBits,
  hasBit,
} from './bit-set.js';

function setOf(size: number, ...numbers: readonly number[]): Uint8Array {
  const bits = emptyBits(size);
  for (const number of numbers) addBit(bits, number);
  return bits;
}

describe('bit sets', () => {
  it('store item i in byte i >> 3, least significant bit first', () => {
    expect([...setOf(18, 0, 7, 9, 16)]).toEqual([0b10000001, 0b10, 0b1]);
    expect(encodeBits(setOf(18, 0, 7, 9, 16))).toBe('gQIB');
  });

  it('support membership tests and counting', () => {
    const bits = setOf(20, 3, 19);
    expect([hasBit(bits, 3), hasBit(bits, 4), countBits(bits)]).toEqual([true, false, 2]);
    expect([addBit(bits, 3), addBit(bits, 4), countBits(bits)]).toEqual([false, true, 3]);
  });

  it('support union and difference', () => {
    const bits = setOf(12, 1, 2);
    addBits(bits, setOf(12, 2, 11));
    expect(bits).toEqual(setOf(12, 1, 2, 11));
    expect(bitsWithout(bits, setOf(12, 1, 3))).toEqual(setOf(12, 2, 11));
  });

  it('round-trip through base64', () => {
    for (const size of [0, 1, 7, 8, 9, 16, 24, 25]) {
      const bits = setOf(size, ...Array.from({ length: size }, (_, i) => i).filter((i) => i % 3 === 0));
      expect(decodeBits(encodeBits(bits), size)).toEqual(bits);
    }
  });

  it.each([
    ['wrong length', 'AAA='],
    ['truncated', 'AA'],
    ['invalid character', 'A!=='],
    ['bit out of range', 'gA=='],
    ['non-canonical encoding', 'AR=='],
  ])('reject invalid base64: %s', (_, text) => {
    expect(decodeBits('AQ==', 7)).toEqual(setOf(7, 0));
    expect(decodeBits(text, 7)).toBeUndefined();
  });
});
