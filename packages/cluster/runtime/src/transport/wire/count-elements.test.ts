import { Encoder } from '@msgpack/msgpack';
import { expect, it } from 'vitest';
import { countElements } from './msgpack-scan.js';

const encoder = new Encoder();

/** Counts the elements of a JavaScript value, including map keys. */
function elements(value: unknown): number {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array || value instanceof Date)
    return 1;
  const names = Array.isArray(value) ? 0 : Object.keys(value).length;
  return Object.values(value).reduce((sum: number, inner) => sum + elements(inner), 1 + names);
}

it('counts every element, in every size class', () => {
  const smallSizes = [0, 1, 15, 16];
  const sizes = [...smallSizes, 31, 32, 255, 256, 65_535, 65_536];
  const numbers = [7, 8, 15, 16, 31, 32, 52].flatMap((bits) => [2 ** bits, -(2 ** bits), 2 ** bits + 0.5]);
  const all = [
    ...numbers,
    null,
    true,
    new Date(0),
    new Date(0.5),
    new Date(2 ** 43),
    ...sizes.map((size) => 'x'.repeat(size)),
    ...sizes.map((size) => new Uint8Array(size)),
    ...smallSizes.map((size) => Array.from({ length: size }, () => [])),
    ...smallSizes.map((size) => Object.fromEntries(Array.from({ length: size }, (_, i) => [`n${i}`, {}]))),
  ];
  for (const value of all) expect(countElements(encoder.encode(value), 1e6)).toBe(elements(value));
  expect(countElements(encoder.encode(all), 1e6)).toBe(elements(all));
  // Arrays and maps of 65,536 elements.
  expect(countElements(Buffer.from(`dd00010000${'c0'.repeat(65_536)}`, 'hex'), 1e6)).toBe(65_537);
  expect(countElements(Buffer.from(`df00010000${'a0c0'.repeat(65_536)}`, 'hex'), 1e6)).toBe(131_073);
});

it('reads no more bytes than it counts elements, whatever the input length', () => {
  let reads = 0;
  const endless = new Proxy(new Uint8Array(0), {
    get: (_, name) => {
      if (name === 'length') return 2 ** 40;
      reads += 1;
      return 0x81;
    },
  });
  expect(countElements(endless, 2200)).toBeGreaterThan(2200);
  expect(reads).toBeLessThan(2200);
});
