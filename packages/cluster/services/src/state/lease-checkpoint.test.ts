import { expect, test } from 'vitest';
import { appliedByTick, summarize } from './lease-checkpoint.js';

test('a summary of many timers is small, never overstates an idle time, and understates it by at most 2%', () => {
  const now = 36_000;
  const timers = Array.from({ length: now }, (_, tick) => ({ activity: 3 * tick + 1, sinceTick: tick }));
  const summary = summarize(timers, now);
  expect(summary.length).toBeLessThan(400);
  const wrong = timers.filter(({ activity, sinceTick }) => {
    const lost = appliedByTick(summary, activity) - sinceTick;
    return lost < 0 || lost > 0.02 * (now - sinceTick);
  });
  expect(wrong).toEqual([]);
  expect(appliedByTick(summary, 3 * now)).toBe(Infinity);
});
