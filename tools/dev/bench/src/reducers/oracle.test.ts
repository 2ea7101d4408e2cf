import { expect, test } from 'vitest';
import { compareInLockstep, type Program } from './lockstep.js';
import { isConfirmed } from './outcomes.js';

/** A counter whose view is only whether it has reached 10. */
const counter = (reduce: (count: number, step: number) => number): Program<number, number> => ({
  initial: 0,
  reduce,
  view: (count) => count >= 10,
});
const original = counter((count, step) => Math.min(count + step, 10));

test.each([
  ['other hidden states', 'same', counter((count, step) => Math.min(count + step, 12))],
  ['a difference that stays hidden for some steps', 'differs', { ...original, initial: 1 }],
  ['infinitely many states', 'undecided', counter((count, step) => count + step)],
])('a mutant with %s: %s', (_, expected, mutant) => {
  expect(compareInLockstep(original, mutant, [0, 1], 100)).toBe(expected);
});

test.each([
  ['Survives', ['same']],
  ['Diverges', ['differs', 'throws']],
  ['Timeout', ['differs', 'throws', 'hangs']],
  ['Inconclusive', ['differs', 'throws', 'undecided']],
] as const)('the outcome %s is confirmed only by %j', (outcome, expected) => {
  const behaviours = ['same', 'differs', 'throws', 'hangs', 'undecided'] as const;
  expect(behaviours.filter((behaviour) => isConfirmed({ outcome, behaviour }))).toEqual(expected);
});
