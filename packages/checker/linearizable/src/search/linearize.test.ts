import { expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import type { HistoryEvent } from '../history.js';
import { register } from '../models/register.js';

/** Many clients write concurrently, and another reads some of their values before any write has completed. */
function rounds(count: number, writers: number): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  for (let round = 0; round < count; round++) {
    const writes = Array.from({ length: writers }, (_, process) => ({ process, f: 'write', value: process }));
    events.push(...writes.map((write): HistoryEvent => ({ ...write, type: 'invoke' })));
    for (const value of [7, 1, 12, 4])
      events.push(
        { process: 'reader', type: 'invoke', f: 'read' },
        { process: 'reader', type: 'ok', f: 'read', value },
      );
    events.push(...writes.map((write): HistoryEvent => ({ ...write, type: 'ok' })));
  }
  return events;
}

it('linearizes a pending write early only if its value is read', () => {
  // If other writes took effect early too, later reads could not see them, and the search would need 100 times as many
  // configurations.
  expect(searchHistory(rounds(20, 24), register(), { configurations: 5000 }).type).toBe('linearizable');
});
