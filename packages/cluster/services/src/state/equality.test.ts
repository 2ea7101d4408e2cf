import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSame, type OwnDigest } from './equality.js';
import { imageOf } from './image.js';
import { JsonDigest } from './json-digest.js';

const image = (chunks: readonly (string | Uint8Array)[], own?: OwnDigest) =>
  imageOf(Readable.from(chunks), own);
const areSame = async (a: string, b: string, own?: OwnDigest) =>
  isSame(await image([a], own), await image([b], own));

test.each([
  ['the keys of an object', '{"a":1,"b":2}', '{"b":2,"a":1}', true],
  ['the keys in JSON Lines', '{"a":1,"b":2}\n3\n', '{"b":2,"a":1}\n3\n', true],
  ['swapped lines', '{"a":1}\n{"b":2}\n', '{"b":2}\n{"a":1}\n', false],
  ['swapped values', '{"a":1,"b":2}', '{"a":2,"b":1}', false],
  ['a key in another object', '[{"a":1,"b":2},{"c":3}]', '[{"a":1},{"b":2,"c":3}]', false],
  ['swapped objects', '[{"a":1},{"b":2}]', '[{"b":2},{"a":1}]', false],
  ['swapped keys of two levels', '{"a":{"b":1}}', '{"b":{"a":1}}', false],
  ['a reversed queue', '{"q":[["a",1],["b",2]]}', '{"q":[["b",2],["a",1]]}', false],
  ['a rounded integer', '{"n":9007199254740993}', '{"n":9007199254740992}', false],
  ['keys inside a string', '{"s":"\\"{1:1,2:2}"}', '{"s":"\\"{2:2,1:1}"}', false],
  ['a list in braces', '{"a","b"}', '{"b","a"}', false],
  ['JSON inside another format', 'v1 {"a":1,"b":2}', 'v1 {"b":2,"a":1}', false],
])('%s', async (_, a, b, expected) => {
  expect(await areSame(a, b)).toBe(expected);
});

function reverseKeys(_: string, value: unknown): unknown {
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? Object.fromEntries(Object.entries(value).toReversed()) : value;
}

test('any JSON equals itself with reversed keys, however it is split, and not with another byte', async () => {
  const property = fc.property(fc.jsonValue(), fc.nat(2), fc.nat(), async (value, indent, n) => {
    const original = await image([JSON.stringify({ value, n }, undefined, indent)]);
    const bytes = Buffer.from(JSON.stringify({ value, n }, reverseKeys, indent));
    const at = n % bytes.length;
    expect(isSame(original, await image([bytes.subarray(0, at), bytes.subarray(at)]))).toBe(true);
    expect(isSame(original, await image([bytes.map((byte, i) => byte ^ Number(i === at))]))).toBe(false);
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});

test('no exchange of two values keeps the digest', () => {
  const digestOf = (value: object) => {
    const digest = new JsonDigest();
    digest.add(Buffer.from(JSON.stringify(value)));
    return digest.value;
  };
  const pairs = Array.from({ length: 50_000 }, (_, i) => [i % 250, 250 + Math.floor(i / 250)]);
  expect(pairs.filter(([a, b]) => digestOf({ a, b }) === digestOf({ a: b, b: a }))).toEqual([]);
});

test('a large state is compared too, and other work runs meanwhile', async () => {
  const padding = 'x'.repeat(17 * 2 ** 20);
  let turns = 0;
  const count = () => {
    turns += 1;
    timer = setImmediate(count);
  };
  let timer = setImmediate(count);
  const result = await areSame(`{"a":"${padding}","b":1}`, `{"b":1,"a":"${padding}"}`);
  clearImmediate(timer);
  expect([result, turns > 100]).toEqual([true, true]);
});

const lowerCase: OwnDigest = async (chunks) => (await text(chunks)).toLowerCase();

test("a state machine's own digest decides", async () => {
  expect([await areSame('a', 'A', lowerCase), await areSame('a', 'b', lowerCase)]).toEqual([true, false]);
});

test.each<[string, OwnDigest]>([
  ['ignores the snapshot', () => 'live state'],
  ['returns nothing', async (chunks) => void (await text(chunks))],
  ['throws', () => JSON.parse('')],
])('only equal bytes count if that digest %s', async (_, own) => {
  expect([await areSame('a', 'a', own), await areSame('a', 'b', own)]).toEqual([true, false]);
});

test('that digest cannot hide an unreadable snapshot', async () => {
  async function* damaged() {
    yield 'a';
    throw new Error('damaged');
  }
  await expect(imageOf(damaged(), (chunks) => text(chunks).catch(() => ''))).rejects.toThrow('damaged');
});
