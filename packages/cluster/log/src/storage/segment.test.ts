import { encodeRecord } from '@synod/replica';
import { frame } from '@synod/roles';
import { expect, it } from 'vitest';
import { framedJson, readSegment } from './segment.js';

const header = {
  segment: 1,
  cluster: 'c',
  node: 'a1',
  configuration: 1,
  members: 'm',
  identity: 'i',
  position: 0,
};
const vote = encodeRecord({
  type: 'vote',
  bal: 1,
  slot: 1,
  chosen: 0,
  batch: { bal: 1, slot: 1, commands: [] },
});

// The remedies differ: a damaged member is replaced, but one with newer data is upgraded.
it.each([
  ['a record', 'clean', vote],
  ['a record of an unknown kind', 'newer', Uint8Array.of(0xfe, 1)],
  ['a known record with trailing bytes', 'damaged', Uint8Array.of(...vote, 1)],
])('a segment with %s is %s', (_, tail, payload) => {
  expect(readSegment(Buffer.concat([framedJson(header), frame(payload)])).tail).toBe(tail);
});

it.each([
  [1, 'clean'],
  [0, 'damaged'],
  [-1, 'damaged'],
  [undefined, 'damaged'],
])('a header with the version %s is %s', (segment, tail) => {
  expect(readSegment(framedJson({ ...header, segment })).tail).toBe(tail);
});

it.each([
  [{ configuration: 2, members: 'n' }, 'clean'],
  [{ configuration: -1 }, 'damaged'],
  [{ members: 1 }, 'damaged'],
])('a header with the owner fields %j is %s', (fields, tail) => {
  expect(readSegment(framedJson({ ...header, ...fields })).tail).toBe(tail);
});
