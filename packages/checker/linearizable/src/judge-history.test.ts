import { describe, expect, it } from 'vitest';
import { byTrying, randomHistory } from '../test/by-trying.js';
import { type HistoryEvent, operationsOf } from './client-history.js';
import { canonical, type Model } from './history-model.js';
import { judge } from './judge-history.js';
import { lock, mutex } from './models/lock-model.js';
import { queue, unorderedQueue } from './models/queue-model.js';
import { register } from './models/register-model.js';
import { store } from './models/store-model.js';

describe('judge', () => {
  it.each<[string, Model, Parameters<typeof randomHistory>[1]]>([
    ['a register', register(), ['read', 'write', 'cas']],
    ['a mutex', mutex(), ['acquire', 'release']],
    ['a lock', lock(), ['token', 'release']],
    ['a queue', queue(), ['enqueue', 'dequeue']],
    ['a store', store(), ['get', 'put', 'delete', 'txn']],
    ['an unordered queue', unorderedQueue(), ['enqueue', 'dequeue']],
  ])('says the same of %s as trying all orders', (_, model, operations) => {
    const wrong: string[] = [];
    const verdicts = { true: 0, false: 0 };
    for (let seed = 1; seed <= 40; seed++) {
      const history = randomHistory(seed, operations);
      const expected = byTrying(operationsOf(history), model);
      const verdict = judge(history, model);
      verdicts[`${expected}`]++;
      // The part alone is wrong too.
      const isWrong = verdict.type === 'not-linearizable' && !byTrying(verdict.part, model);
      if (isWrong === expected) wrong.push(`seed ${seed}: ${canonical(history)}`);
    }
    expect(wrong).toEqual([]);
    // Else one of the verdicts was not tried.
    expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(3);
  });

  it.each([
    [1, 2],
    [2, 1],
  ])('goes back to another unknown outcome when one is needed later (%i, %i)', (write, cas) => {
    const call = (process: number, f: string, value: unknown): HistoryEvent => ({
      process,
      type: 'invoke',
      f,
      value,
    });
    const done = (f: string, value: unknown): HistoryEvent[] => [
      call(0, f, f === 'read' ? null : value),
      { process: 0, type: 'ok', f, value },
    ];
    const lost = [call(write, 'write', 1), call(cas, 'cas', [0, 1])].sort((a, b) => +a.process - +b.process);
    // After 0, both can have written 1. After 2, only the write can.
    const history = [
      ...lost,
      ...done('write', 0),
      ...done('read', 1),
      ...done('write', 2),
      ...done('read', 1),
    ];
    expect(judge(history, register()).type).toBe('linearizable');
    expect(judge([...history, ...done('write', 0), ...done('read', 1)], register()).type).toBe(
      'not-linearizable',
    );
  });
});
