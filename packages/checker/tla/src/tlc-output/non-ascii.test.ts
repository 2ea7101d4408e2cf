import { expect, it } from 'vitest';
import { nonAsciiGuard } from './non-ascii.js';

it.each([
  ['"⊥"', '"¥"'],
  ['"š"', '"a"'],
])('rejects %s together with %s', (...code) => {
  expect(() => nonAsciiGuard(code)).toThrow('the same fingerprint');
});

it('limits the states only if a string is not ASCII', () => {
  expect(() => nonAsciiGuard(['x ∈ {"a", "b"}']).checkStateCount(5e6)).not.toThrow();
  const { checkStateCount } = nonAsciiGuard(['{"é", "é", "e"}']);
  expect(() => checkStateCount(4e6)).not.toThrow();
  expect(() => checkStateCount(5e6)).toThrow('may corrupt "é"');
});
