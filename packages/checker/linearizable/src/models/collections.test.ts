import { expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import type { HistoryEvent } from '../history.js';
import { queue, valueSet } from './collections.js';

/** In each round, three clients enqueue concurrently, and their values are dequeued in reverse invocation order. */
function rounds(count: number): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  for (let round = 0; round < count; round++) {
    const values = [0, 1, 2].map((client) => round * 3 + client);
    for (const [process, value] of values.entries())
      events.push({ process, type: 'invoke', f: 'enqueue', value });
    for (const process of values.keys()) events.push({ process, type: 'ok', f: 'enqueue' });
  }
  for (let round = 0; round < count; round++) {
    for (const client of [2, 1, 0]) {
      events.push({ process: 0, type: 'invoke', f: 'dequeue' });
      events.push({ process: 0, type: 'ok', f: 'dequeue', value: round * 3 + client });
    }
  }
  return events;
}

it('infers the enqueue order of a long queue from the dequeues', () => {
  expect(searchHistory(rounds(50), queue(), { configurations: 5000 }).type).toBe('linearizable');
  const wrong = [...rounds(2), ...rounds(1).slice(-2)];
  expect(searchHistory(wrong, queue()).type).toBe('not-linearizable');
});

it('rejects a read of a set that returns a number', () => {
  const history: readonly HistoryEvent[] = [
    { process: 1, type: 'invoke', f: 'read' },
    { process: 1, type: 'ok', f: 'read', value: 0 },
  ];
  expect(() => searchHistory(history, valueSet())).toThrow(
    '"read" on a set must return a list of values, got 0',
  );
});
