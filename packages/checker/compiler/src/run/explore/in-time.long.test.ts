import { describe, expect, it } from 'vitest';
import { grid, predicate, toyEngine } from '../../../test/toy-engine.js';
import { exploreEngine } from './explore-engine.js';
import { inTime } from './in-time.js';

const forever = (): never => {
  for (;;);
};

describe('the time is over in the middle of', () => {
  it.each([
    ['an initial state', { ...grid(3), init: forever }, 0],
    ['a step', { ...grid(3), steps: forever }, 1],
    ['an invariant', { ...grid(3), invariants: [predicate('Inv', (x) => x === 0 || forever())] }, 2],
    ['an ASSUME', { ...grid(3), assumptions: [{ name: 'A', holds: forever }] }, 0],
  ])('%s: what was found is told', async (_, toy, distinct) => {
    const deadline = performance.now() + 1000;
    const found = await exploreEngine(toyEngine(toy), { deadline });
    expect(found).toMatchObject({ ending: { type: 'cancelled' }, distinct });
  });
});

it('gives what is done in time, and what it throws', () => {
  const within = inTime({ deadline: performance.now() + 60_000 });
  expect(within(() => within(() => 7))).toEqual({ value: { value: 7 } });
  const thrown = new RangeError('mine');
  expect(() =>
    within(() => {
      throw thrown;
    }),
  ).toThrow(thrown);
  expect(inTime({ deadline: 0 })(() => 7)).toBeUndefined();
});
