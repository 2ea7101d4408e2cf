import { expect, it } from 'vitest';
import { findBoundaryViolation, type LogEnd, type LogStart } from './configuration-boundary.js';

const members = ['a1', 'a2', 'a4'];
const end: LogEnd = { index: 7, number: 2, members };
const start: LogStart = { number: 2, members };

it('accepts a configuration that starts where the previous one stopped', () => {
  // The joining member has not seen the stop command.
  expect(
    findBoundaryViolation(
      [end, end],
      [
        { ...start, before: 7 },
        { ...start, members: members.toReversed() },
      ],
    ),
  ).toBe(undefined);
});

it.each<[string, readonly LogEnd[], readonly LogStart[], string]>([
  ['OneSuccessor', [end, { ...end, members: ['a1', 'a2', 'a5'] }], [start], 'a1, a2, a5'],
  ['StartedByStop', [], [start], 'no member'],
  ['StartedByStop', [end], [start, { ...start, members: ['a1', 'a2', 'a3'] }], 'a1, a2, a3'],
  ['StartedByStop', [end], [{ ...start, number: 3 }], 'configuration 3'],
  [
    'SameStart',
    [end],
    [
      { ...start, before: 7 },
      { ...start, before: 8 },
    ],
    'from index 8',
  ],
  ['SameStart', [end, { ...end, index: 9 }], [start], 'commands: 7, 9'],
])('%s fails: %#', (property, ends, starts, expectedReason) => {
  expect(findBoundaryViolation(ends, starts)).toEqual({
    property,
    because: expect.stringContaining(expectedReason),
  });
});
