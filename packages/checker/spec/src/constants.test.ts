import { InputError, modelValue, set, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { assume, integer, readConstants, scalar, setOf } from './constants.js';

const shapes = { Value: setOf(scalar), Quorum: setOf(setOf(scalar)), Max: integer };
const good = { Value: set([modelValue('v1')]), Quorum: set([set([1, 2])]), Max: 3 };

/** Returns the code and message of the InputError that `work` throws, or "accepted". */
function rejection(work: () => unknown): string {
  try {
    work();
  } catch (error) {
    if (error instanceof InputError) return `${error.code}: ${error.message}`;
    throw error;
  }
  return 'accepted';
}

describe('readConstants', () => {
  it('rejects NaN as a scalar, because it does not equal itself', () => {
    expect(rejection(() => readConstants('M', { None: scalar }, { None: Number.NaN }))).toMatch(
      /^bad-constant/,
    );
  });

  it('returns valid constants unchanged', () => {
    expect(readConstants('M', shapes, good)).toBe(good);
  });

  it.each<[string, { readonly [name: string]: TlaValue }]>([
    ['missing-constant: the constant Max of M has no value', { Value: set([]), Quorum: set([]) }],
    [
      'unknown-constant: Values is not a constant of M; its constants are Value, Quorum, Max',
      { ...good, Values: set([]) },
    ],
    [
      'bad-constant: the constant Value of M must be a set in which each element is a model value, a string or an integer, got {{}}',
      { ...good, Value: set([set([])]) },
    ],
    ['bad-constant: the constant Max of M must be an integer, got "3"', { ...good, Max: '3' }],
  ])('rejects: %s', (message, assignment) => {
    expect(rejection(() => readConstants('M', shapes, assignment))).toBe(message);
  });
});

describe('shapes', () => {
  it.each([
    ['a scalar', scalar, [modelValue('a'), 'a', 1], [set([1]), true, [1]]],
    ['an integer', integer, [-1, 0, 7], ['7', 10n ** 20n, 0.5, modelValue('a')]],
    ['a set', setOf(integer), [set([]), set([1, 2])], [1, [1], set(['1']), set([1, 'x'])]],
  ] as const)('the shape of %s accepts only matching values', (_, shape, matching, nonMatching) => {
    expect(matching.map((value) => shape.fits(value))).toEqual(matching.map(() => true));
    expect(nonMatching.map((value) => shape.fits(value as TlaValue))).toEqual(nonMatching.map(() => false));
  });
});

it('assume throws an error that includes the hint if the assumption is false', () => {
  expect(rejection(() => assume('M', 'Some', true, 'do this'))).toBe('accepted');
  expect(rejection(() => assume('M', 'Some', false, 'do this'))).toBe(
    'assumption: the constants violate Some of M: do this',
  );
});
