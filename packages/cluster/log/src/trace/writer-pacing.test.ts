import { expect, test } from 'vitest';
import { createPacer } from './writer-pacing.js';

test('the writer pauses only under sustained load, and less if the pipe would fill up', () => {
  const pauseAfter = createPacer();
  const pauses = Array.from({ length: 1100 }, (_, ms) => pauseAfter(100, ms));
  expect([pauses[900], pauses[1099]]).toEqual([0, 100]);
  expect(pauseAfter(122_880, 1199)).toBe(10);
  expect(pauseAfter(100, 5000)).toBe(0);
});
