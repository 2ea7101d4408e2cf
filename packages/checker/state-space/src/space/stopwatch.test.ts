import { afterEach, expect, it, vi } from 'vitest';
import { Stopwatch } from './stopwatch.js';

afterEach(() => vi.restoreAllMocks());

it('estimates the time of quick and slow formulas from few readings of the clock', () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  const stopwatch = new Stopwatch();
  const quick = stopwatch.timed('quick', () => (now += 0.01));
  const slow = stopwatch.timed('slow', () => (now += 3));
  for (let i = 0; i < 10_000; i++) (i % 1000 === 0 ? slow : quick)();
  expect(Object.fromEntries(stopwatch.take())).toEqual({
    quick: expect.closeTo(100, 0),
    slow: expect.closeTo(30),
  });
  expect(clock.mock.calls.length).toBeLessThan(1000);
});
