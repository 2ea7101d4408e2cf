import { expect, it } from 'vitest';
import { EventQueue } from './event-queue.js';
import { seededRandom } from './random.js';

it('returns events in time order, and first in, first out at equal times', () => {
  const random = seededRandom(1);
  const queue = new EventQueue<number>();
  const added = Array.from({ length: 500 }, (_, event) => ({ time: random.below(50), what: event }));
  for (const { time, what: event } of added) queue.add(time, event);
  const popped = added.map(() => {
    const next = queue.pop();
    return next === undefined ? undefined : { time: next.time, what: next.event };
  });
  expect(popped).toEqual(added.toSorted((a, b) => a.time - b.time || a.what - b.what));
  expect(queue.pop()).toBeUndefined();
});
