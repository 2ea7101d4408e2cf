import { expect, it } from 'vitest';
import { header, high, low } from './any-json/cases.js';
import { reportsOf, step } from './own-names.js';

const promise = (a: string, b: unknown) => ({ ...step('Phase1b', a), state: { maxBal: { [a]: b } } });
const vote = (b: unknown) => ({
  ...step('Phase2b', 'z'),
  state: { maxVBal: { z: b }, maxVal: { z: 'tea' } },
});
const propose = (b: unknown) => [
  step('Phase1a', b),
  promise('x', b),
  promise('y', b),
  step('Phase2a', b, 'tea'),
];

it.each([
  [9, 10],
  [low, high],
])('calls no fall to %j from %j safe, nor a wrong init', async (first, second) => {
  const run = (last: object, x = 'None') => [
    { ...header, init: { maxVal: { x }, msgs: { '#set': [] } } },
    ...propose(first),
    ...propose(second),
    vote(second),
    last,
  ];
  const late = promise('z', second);
  const reports = await reportsOf(
    [run(late), run(vote(first)), run(promise('z', first)), run(late, 'tea')],
    {},
  );
  expect(reports.map(({ divergence }) => divergence && 'deviation' in divergence)).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
