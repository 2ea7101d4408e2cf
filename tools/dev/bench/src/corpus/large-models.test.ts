import { expect, it } from 'vitest';
import { isLarge, largeModelRows } from './large-models.js';

const result = (seconds: number) => ({ seconds, verdict: 'holds', distinct: 5000, peakBytes: 2e8 });

it('times only models on which the checkers agree and TLC needs more than 10 s', () => {
  const model = { name: 'M', synod: result(1), tlc: result(11), category: 'agrees' } as const;
  expect(isLarge(model)).toBe(true);
  expect(isLarge({ ...model, tlc: result(9) })).toBe(false);
  expect(isLarge({ ...model, category: 'disagrees' })).toBe(false);
});

it('lists the smallest speedup first, and the gain from threads only for runs of over 10 s', () => {
  const rows = largeModelRows([
    { name: 'Fast', synod: result(2), tlc: result(36), oneThreadSeconds: 8 },
    { name: 'Slow', synod: result(10), tlc: result(20), oneThreadSeconds: 15 },
  ]);
  expect(rows).toEqual([
    ['Slow', '5,000', '10.0', '20.0', '2.0', '1.5', '200 MB'],
    ['Fast', '5,000', '2.0', '36.0', '18.0', '', '200 MB'],
    ['Geometric mean of 2 models', '', '', '', '6.0', '', ''],
  ]);
});
