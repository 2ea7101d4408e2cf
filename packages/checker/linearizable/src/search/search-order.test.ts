import { expect, it } from 'vitest';
import type { HistoryEvent } from '../client-history.js';
import { judge } from '../judge-history.js';
import { register } from '../models/register-model.js';

/** Many clients write at once, and one reads some of their values before any of them has returned. */
function rounds(count: number, writers: number): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  for (let round = 0; round < count; round++) {
    const writes = Array.from({ length: writers }, (_, process) => ({ process, f: 'write', value: process }));
    events.push(...writes.map((one): HistoryEvent => ({ ...one, type: 'invoke' })));
    for (const value of [7, 1, 12, 4])
      events.push(
        { process: 'reader', type: 'invoke', f: 'read' },
        { process: 'reader', type: 'ok', f: 'read', value },
      );
    events.push(...writes.map((one): HistoryEvent => ({ ...one, type: 'ok' })));
  }
  return events;
}

it('lets only those take effect early whose values are read', () => {
  // If others take effect too, no later read finds them, and the search takes 100 times as many.
  expect(judge(rounds(20, 24), register(), { configurations: 5000 }).type).toBe('linearizable');
});
