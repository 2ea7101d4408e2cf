import { expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import type { HistoryEvent } from '../history.js';
import type { Model } from '../model.js';
import { store } from './store.js';

it('a write of unknown outcome may be linearized before a read of another key', () => {
  const both = ['a', 'b'].map((key) => ['get', key, null]);
  const events: readonly HistoryEvent[] = [
    { process: 1, type: 'invoke', f: 'txn', value: both },
    { process: 1, type: 'ok', f: 'txn', value: { revision: 1, responses: [null, null] } },
    { process: 1, type: 'invoke', f: 'put', value: ['a', 1] },
    { process: 1, type: 'ok', f: 'put', value: { revision: 2 } },
    { process: 2, type: 'invoke', f: 'delete', value: 'a' },
    { process: 3, type: 'invoke', f: 'put', value: ['b', 1] },
    { process: 4, type: 'invoke', f: 'get', value: 'b' },
    { process: 5, type: 'invoke', f: 'get', value: 'a' },
    // Revision 3 deleted a, and revision 4 wrote b.
    { process: 4, type: 'ok', f: 'get', value: { revision: 4, value: 1 } },
    { process: 5, type: 'ok', f: 'get', value: { revision: 4, value: null } },
  ];
  expect(searchHistory(events, store() as Model<never>).type).toBe('linearizable');
});

it.each([
  [2, 'linearizable'],
  [3, 'not-linearizable'],
])('a read at revision 2 that returns mod revision %i is %s', (modRevision, type) => {
  const events: readonly HistoryEvent[] = [
    { process: 1, type: 'invoke', f: 'put', value: ['a', 1] },
    { process: 2, type: 'invoke', f: 'get', value: 'a' },
    { process: 2, type: 'ok', f: 'get', value: { revision: 2, kvs: [{ key: 'a', value: 1, modRevision }] } },
  ];
  expect(searchHistory(events, store() as Model<never>).type).toBe(type);
});
