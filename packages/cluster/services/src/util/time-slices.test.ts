import { setImmediate as turn } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runInSlices, type YieldingTask } from './time-slices.js';

it('yields to the event loop after one slice, however many computations are running', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const order: number[] = [];
  function* work(id: number): YieldingTask<number> {
    for (let step = 0; step < 2; step += 1) {
      order.push(id);
      vi.advanceTimersByTime(1);
      yield;
    }
    return id;
  }
  const ids = Array.from({ length: 50 }, (_, id) => id);
  const results = Promise.all(ids.map((id) => runInSlices(work(id))));
  await turn();
  expect(order).toHaveLength(5);
  expect(await results).toEqual(ids);
  expect(order).toEqual([...ids, ...ids]);
});
