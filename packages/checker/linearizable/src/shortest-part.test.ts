import { afterEach, expect, it, vi } from 'vitest';
import type { HistoryEvent } from './client-history.js';
import type { Model } from './history-model.js';
import { judge } from './judge-history.js';
import { queue, unorderedQueue } from './models/queue-model.js';
import { register } from './models/register-model.js';
import { readHistory } from './read/read-history.js';

afterEach(() => vi.restoreAllMocks());

/** The same value comes 6 times, and leaves 7 times; other values come and go. */
const history = Array.from({ length: 26 }, (_, index): HistoryEvent[] => {
  const f = index < 12 ? 'enqueue' : 'dequeue';
  const value = index % 2 === 0 ? 'same' : index % 12;
  const call = { process: index % 3, f, value };
  return [
    { ...call, type: 'invoke' },
    { ...call, type: 'ok' },
  ];
}).flat();

interface Shown {
  readonly length: number;
  readonly isShortest: boolean | undefined;
  readonly took: number;
}

/** Judges with a clock that goes on with each step of the model, and with nothing else. */
function judgeSlowly(secondsForStep: number, seconds: number): Shown {
  let now = 0;
  vi.spyOn(Date, 'now').mockImplementation(() => now);
  const model = unorderedQueue();
  const slow: typeof model = {
    ...model,
    step(...call) {
      now += secondsForStep * 1000;
      return model.step(...call);
    },
  };
  const verdict = judge(history, slow, { seconds });
  const { part = [], isShortest } = verdict.type === 'not-linearizable' ? verdict : {};
  return { length: part.length, isShortest, took: now / 1000 };
}

it('looks for the shortest part only while there is time, and says so', () => {
  expect(judgeSlowly(0, 60)).toEqual({ length: 7, isShortest: true, took: 0 });
  // To try all takes 280 seconds.
  const slow = judgeSlowly(1, 60);
  expect(slow).toMatchObject({ length: 13, isShortest: false });
  expect(slow.took).toBeLessThan(100);
});

it('has some time for the shortest part even if the search has left none', () => {
  expect(judgeSlowly(0.001, 0.017)).toMatchObject({ length: 7, isShortest: true });
});

/** The calls that show what is wrong, by their lines. */
function shownOf(text: string, model: Model): readonly unknown[] {
  const verdict = judge(readHistory(text).events, model);
  return verdict.type === 'not-linearizable' ? verdict.part.map(({ line }) => line) : [];
}

it('leaves out what was needed only beside an operation that was left out later', () => {
  const history = `1 :invoke :write 2
0 :invoke :read nil
1 :ok :write 2
1 :invoke :write 0
1 :ok :write 0
0 :ok :read 0
1 :invoke :read nil
1 :ok :read 2`;
  expect(shownOf(history, register())).toEqual([4, 7]);
});

it('shows the shortest of many reasons why an answer is wrong', () => {
  const history = `0 :invoke :enqueue 1
0 :ok :enqueue 1
1 :invoke :dequeue nil
1 :ok :dequeue 1
2 :invoke :drain nil
2 :ok :drain [1 9]`;
  expect(shownOf(history, queue())).toEqual([5]);
});

it('knows that a text can come from what others have appended', () => {
  const history = `1 :invoke :read nil
2 :invoke :write a
2 :ok :write a
2 :invoke :append c
2 :ok :append c
3 :invoke :read nil
1 :ok :read ac
3 :ok :read ""`;
  // Not both reads: if nothing else had returned, they could be right.
  expect(shownOf(history, register(''))).toEqual([4, 6]);
});
