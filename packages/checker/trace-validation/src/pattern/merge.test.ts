import { matches } from '@synod/state-space/internal';
import { type Json, parseValue } from '@synod/tla';
import { expect, it } from 'vitest';
import { mergePatterns } from './merge.js';
import { readPattern } from './read.js';

const pattern = (json: string): ReturnType<typeof readPattern> =>
  readPattern(JSON.parse(json) as Json, 'x', {});

it.each([
  ['1', '1', '1'],
  ['1', '2', undefined],
  ['{"a":1}', '{"b":2}', '{"a":1,"b":2}'],
  ['{"a":{"c":1}}', '{"a":{"d":2}}', '{"a":{"c":1,"d":2}}'],
  ['{"a":{"c":1}}', '{"a":{"c":2}}', undefined],
  ['{"a":[1]}', '{"a":[1]}', '{"a":[1]}'],
  ['{"a":[1]}', '{"a":[2]}', undefined],
  ['{"#map":[[1,"x"]]}', '{"#map":[[2,"y"]]}', '{"#map":[[1,"x"],[2,"y"]]}'],
  ['{"#map":[[1,"x"]]}', '["x","y"]', '["x","y"]'],
  ['["x","y"]', '{"#map":[[1,"z"]]}', undefined],
  ['{"#contains":[1]}', '{"#contains":[2]}', '{"#contains":[1,2]}'],
  ['{"#contains":[1]}', '{"#set":[1,2]}', '{"#set":[1,2]}'],
  ['{"#set":[2]}', '{"#contains":[1]}', undefined],
  ['{}', '{"#contains":[1]}', undefined],
  ['{"#contains":[]}', '{}', '{"#set":[]}'],
  ['{"a":1}', '{"#contains":[1]}', undefined],
  ['{}', '7', undefined],
  ['{"a":1,"b":2}', '{"#map":[["b",2],["c",3]]}', '{"a":1,"b":2,"c":3}'],
])('merging %s and %s gives %s', (a, b, both) => {
  const expected = both === undefined ? undefined : pattern(both);
  expect(mergePatterns(pattern(a), pattern(b))).toEqual(expected);
});

it('a value matches the merged pattern if and only if it matches both patterns', () => {
  const patterns = [
    '{}',
    '{"a":1}',
    '{"b":1}',
    '{"a":2}',
    '{"#contains":[1]}',
    '{"#contains":[2]}',
    '{"#set":[1,2]}',
    '{"#set":[1]}',
    '1',
    '{"a":{"b":1}}',
    '{"a":{"c":1}}',
    '[]',
  ];
  const values = [
    '1',
    '<<>>',
    '{}',
    '{1}',
    '{1, 2}',
    '{1, 2, 3}',
    '[a |-> 1]',
    '[a |-> 1, b |-> 1]',
    '[a |-> 2, b |-> 1]',
    '[a |-> [b |-> 1, c |-> 1]]',
    '[a |-> [b |-> 1]]',
  ].map((text) => parseValue(text));
  const counts = { both: 0, all: 0 };
  for (const a of patterns.map(pattern)) {
    for (const b of patterns.map(pattern)) {
      const merged = mergePatterns(a, b);
      for (const value of values) {
        const both = matches(a, value) && matches(b, value);
        expect(merged !== undefined && matches(merged, value)).toBe(both);
        if (both) counts.both += 1;
        counts.all += 1;
      }
    }
  }
  expect(counts.both).toBeGreaterThan(counts.all / 40);
});
