import { Readable } from 'node:stream';
import { serialize } from 'node:v8';
import { expect, test } from 'vitest';
import { imageOf } from './image.js';
import { isFaithfulRoundTrip } from './image-order.js';

const image = (bytes: string | Uint8Array) => imageOf(Readable.from([bytes]));

test.each([
  ['reversed entries', '[["a",1],["b",2]]', '[["b",2],["a",1]]', 'undone', true],
  ['a reversed set of V8', serialize(new Set('ab')), serialize(new Set('ba')), 'undone', true],
  ['sorted records', 'b=2 a=1', 'a=1 b=2', 'kept', true],
  ['reversed pairs with one key', '[["a",1],["a",2]]', '[["a",2],["a",1]]', 'undone', false],
  ['a reversed queue', '[1,2]', '[2,1]', 'undone', false],
  ['a reversed queue of V8', serialize([1, 2]), serialize([2, 1]), 'undone', false],
  ['swapped values', 'a=1 b=2', 'a=2 b=1', 'undone', false],
  ['a field that is reset', 'a=1 b=2', 'a=1 b=0', 'kept', false],
])('in a trial: %s', async (_, stored, restored, second, expected) => {
  const again = () => image(second === 'kept' ? restored : stored);
  expect(await isFaithfulRoundTrip(await image(stored), await image(restored), again)).toBe(expected);
});
