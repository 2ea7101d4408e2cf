import { expect, test } from 'vitest';
import { encodeData } from '../protocol/data.js';
import { unorderedDigest } from './unordered-digest.js';

const digestOf = (value: unknown) => unorderedDigest(encodeData(value));
const range = (length: number) => Array.from({ length }, (_, i) => i);

/** A value for each tag that the encoder writes. */
const values = [
  null,
  true,
  false,
  0.5,
  ...[1, 100, 200, 30_000, 2 ** 30, 2 ** 40].flatMap((n) => [n, -n]),
  ...[0, 1, -1].map((ms) => new Date(ms)),
  ...[0, 3, 40, 300, 70_000].flatMap((n) => [
    'x'.repeat(n),
    new Uint8Array(n),
    range(n),
    Object.fromEntries(range(n).entries()),
  ]),
];

test('ignores the order of keys, at any depth and next to any value', () => {
  for (const value of values)
    expect(digestOf([{ a: value, b: { c: 1, d: 2 } }, 3])).toBe(
      digestOf([{ b: { d: 2, c: 1 }, a: value }, 3]),
    );
});

test('tells all other values apart', () => {
  const pairs = range(40).flatMap((a) => range(40).flatMap((b) => [{ a, b }, [a, b]]));
  const all = [...values, ...pairs];
  expect(new Set(all.map(digestOf)).size).toBe(all.length);
});

test('never changes, because logs store it', () => {
  expect(digestOf(values)).toMatchInlineSnapshot(`3479318301`);
});
