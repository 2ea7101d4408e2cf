import { afterEach, expect, it, vi } from 'vitest';
import { searchHistory } from './check.js';
import type { HistoryEvent } from './history.js';
import type { Model } from './model.js';
import { queue, unorderedQueue } from './models/collections.js';
import { register } from './models/register.js';
import { readHistory } from './read/formats.js';

afterEach(() => vi.restoreAllMocks());

/** The same value is enqueued 6 times and dequeued 7 times, among other values. */
const history = Array.from({ length: 26 }, (_, index): HistoryEvent[] => {
  const f = index < 12 ? 'enqueue' : 'dequeue';
  const value = index % 2 === 0 ? 'same' : index % 12;
  const call = { process: index % 3, f, value };
  return [
    { ...call, type: 'invoke' },
    { ...call, type: 'ok' },
  ];
}).flat();

interface Summary {
  readonly length: number;
  readonly isShortest: boolean | undefined;
  readonly elapsedSeconds: number;
}

/** Runs the check with a clock that advances only with the steps of the model. */
function checkWithSlowModel(secondsPerStep: number, seconds: number): Summary {
  let now = 0;
  vi.spyOn(Date, 'now').mockImplementation(() => now);
  const model = unorderedQueue();
  const slow: typeof model = {
    ...model,
    step(...call) {
      now += secondsPerStep * 1000;
      return model.step(...call);
    },
  };
  const verdict = searchHistory(history, slow, { seconds });
  const { part = [], isShortest } = verdict.type === 'not-linearizable' ? verdict : {};
  return { length: part.length, isShortest, elapsedSeconds: now / 1000 };
}

it('minimizes the counterexample only until the deadline, and reports that it may not be minimal', () => {
  expect(checkWithSlowModel(0, 60)).toEqual({ length: 7, isShortest: true, elapsedSeconds: 0 });
  // A full minimization takes 280 seconds.
  const slow = checkWithSlowModel(1, 60);
  expect(slow).toMatchObject({ length: 13, isShortest: false });
  expect(slow.elapsedSeconds).toBeLessThan(100);
});

it('allows time for minimization even if the search has reached the deadline', () => {
  expect(checkWithSlowModel(0.001, 0.017)).toMatchObject({ length: 7, isShortest: true });
});

/** The lines of the counterexample's operations. */
function counterexampleLines(text: string, model: Model): readonly unknown[] {
  const verdict = searchHistory(readHistory(text).events, model);
  return verdict.type === 'not-linearizable' ? verdict.part.map(({ line }) => line) : [];
}

it('removes an operation that was needed only because of another that is removed later', () => {
  const history = `1 :invoke :write 2
0 :invoke :read nil
1 :ok :write 2
1 :invoke :write 0
1 :ok :write 0
0 :ok :read 0
1 :invoke :read nil
1 :ok :read 2`;
  expect(counterexampleLines(history, register())).toEqual([4, 7]);
});

it('reports the smallest of several counterexamples', () => {
  const history = `0 :invoke :enqueue 1
0 :ok :enqueue 1
1 :invoke :dequeue nil
1 :ok :dequeue 1
2 :invoke :drain nil
2 :ok :drain [1 9]`;
  expect(counterexampleLines(history, queue())).toEqual([5]);
});

it("accounts for strings that are built by other operations' appends", () => {
  const history = `1 :invoke :read nil
2 :invoke :write a
2 :ok :write a
2 :invoke :append c
2 :ok :append c
3 :invoke :read nil
1 :ok :read ac
3 :ok :read ""`;
  // The two reads are not a counterexample: both are valid if the write and the append are treated as pending.
  expect(counterexampleLines(history, register(''))).toEqual([4, 6]);
});
