import { expect, it } from 'vitest';
import { failure } from '../test/fixture.js';
import { isOutOfMemory } from './error.js';

it('isOutOfMemory is true if a buffer is too large for a string', async () => {
  const error = await failure(() => Buffer.alloc(2 ** 29 + 2 ** 20).toString('latin1'));
  expect(isOutOfMemory(error)).toBe(true);
});
