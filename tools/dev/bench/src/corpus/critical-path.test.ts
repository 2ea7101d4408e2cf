import { expect, it } from 'vitest';
import { roundMs } from './critical-path.js';

it.each([
  ['divides equal chunks evenly', [1, 1, 1, 1], 0, 2],
  ['waits for a slow chunk', [1, 1, 1, 9], 0, 10],
  ['overlaps the commits of all but the last chunks', [1, 1, 1, 1], 4, 5],
])('a round of two threads %s', (_, chunks, commitMs, expected) => {
  expect(roundMs({ chunks, commitMs }, 2)).toBe(expected);
});
