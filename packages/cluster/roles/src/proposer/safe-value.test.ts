import { expect, it } from 'vitest';
import { safeValue } from './proposer.js';
import type { ReportedVote } from './state.js';

const none: ReportedVote = { mbal: -1, mval: undefined };

it.each<[string, readonly ReportedVote[], string | undefined]>([
  ["is the proposer's own value if no acceptor has voted", [none, none], 'M'],
  ['is the only value reported', [none, { mbal: 0, mval: 'A' }], 'A'],
  [
    'is the value of the highest ballot, reported last',
    [
      { mbal: 1, mval: 'A' },
      { mbal: 2, mval: 'K' },
    ],
    'K',
  ],
  [
    'is the value of the highest ballot, reported first',
    [
      { mbal: 2, mval: 'K' },
      { mbal: 1, mval: 'A' },
    ],
    'K',
  ],
  [
    'is not the most frequent value',
    [
      { mbal: 1, mval: 'A' },
      { mbal: 1, mval: 'A' },
      { mbal: 2, mval: 'K' },
    ],
    'K',
  ],
])('the safe value %s', (_, reported, value) => {
  expect(safeValue(reported, 'M')).toBe(value);
});

it('the safe value is undefined if there is no vote and no client value', () => {
  expect(safeValue([none], undefined)).toBeUndefined();
});
