import { describe, expect, it } from 'vitest';
import { grid, predicate, toyEngine } from '../../test/toy-engine.js';
import { RestartSearch } from '../engine.js';
import { withTimeLimit } from './deadline.js';
import { exploreEngine } from './explore.js';

const forever = (): never => {
  for (;;);
};

describe('the deadline interrupts', () => {
  it.each([
    ['an initial state', { ...grid(3), init: forever }, 0],
    ['a step', { ...grid(3), steps: forever }, 1],
    ['an invariant', { ...grid(3), invariants: [predicate('Inv', (x) => x === 0 || forever())] }, 2],
    ['an ASSUME', { ...grid(3), assumptions: [{ name: 'A', holds: forever }] }, 0],
  ])('%s, and the counts so far are reported', async (_, toy, distinct) => {
    const deadline = performance.now() + 1000;
    const found = await exploreEngine(toyEngine(toy), { deadline });
    expect(found).toMatchObject({ ending: { type: 'cancelled' }, distinct });
  });

  const restart = (): never => {
    throw new RestartSearch(forever);
  };
  it.each([
    ['the creation of the memoizing engine', { forSearch: forever }],
    ['a restart', { forSearch: () => ({ ...toyEngine(grid(60)), init: restart }) }],
    ['the constants of temporal properties', { hasEffects: true, behaviour: forever }],
  ])('%s', async (_, parts) => {
    const deadline = performance.now() + 1000;
    const found = await exploreEngine({ ...toyEngine(grid(60)), ...parts }, { deadline });
    expect(found.ending).toEqual({ type: 'cancelled' });
  });
});

it('withTimeLimit returns the result or rethrows the error before the deadline', () => {
  const run = withTimeLimit({ deadline: performance.now() + 60_000 });
  expect(run(() => run(() => 7))).toEqual({ value: { value: 7 } });
  const thrown = new RangeError('mine');
  expect(() =>
    run(() => {
      throw thrown;
    }),
  ).toThrow(thrown);
  expect(withTimeLimit({ deadline: 0 })(() => 7)).toBeUndefined();
});
