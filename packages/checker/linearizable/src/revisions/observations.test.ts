import { expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import type { HistoryEvent } from '../history.js';
import { store } from '../models/store.js';
import { explain } from '../report.js';

const unknownPuts: readonly HistoryEvent[] = ['a', 'b', 'c', 'd'].map((process) => ({
  process,
  type: 'invoke',
  f: 'put',
  value: ['x', 1],
}));

const kv = (createRevision: number, modRevision: number, version: number): object => ({
  kvs: [{ key: 'x', value: 1, createRevision, modRevision, version }],
});
const none = { kvs: [] };
const get = 'x';

/** Checks sequential operations with these results, concurrent with four puts of unknown outcome to the same key. */
function verdictOf(...results: readonly (readonly [args: unknown, result: object])[]): string {
  const calls = results.flatMap(([value, result]): HistoryEvent[] => {
    const f = typeof value === 'string' ? 'get' : 'txn';
    return [
      { process: 1, type: 'invoke', f, value },
      { process: 1, type: 'ok', f, value: result },
    ];
  });
  const verdict = searchHistory([...unknownPuts, ...calls], store());
  return verdict.type === 'not-linearizable' ? (explain(verdict)[0] ?? '') : verdict.type;
}

it('all results must agree on a state that operations of unknown outcome created', () => {
  expect(verdictOf([get, { revision: 2, ...kv(1, 2, 2) }], [get, { revision: 4, ...kv(1, 3, 3) }])).toBe(
    'linearizable',
  );
  expect(verdictOf([get, { revision: 1, ...none }], [get, { revision: 3, ...kv(2, 3, 2) }])).toBe(
    'linearizable',
  );
  expect(verdictOf([get, { revision: 1, ...none }], [get, { revision: 3, ...kv(1, 3, 2) }])).toMatch(
    /contradicts that of/,
  );
  expect(verdictOf([get, { revision: 3, ...kv(1, 2, 2) }], [get, { revision: 4, ...kv(1, 3, 3) }])).toMatch(
    /contradicts that of/,
  );
  expect(verdictOf([get, { revision: 2, ...kv(1, 2, 2) }], [get, { revision: 4, ...kv(1, 3, 2) }])).toMatch(
    /contradicts that of/,
  );
});

it('the comparison in a transaction reveals the state of a key', () => {
  const ifNew = { compare: [{ key: 'x', target: 'create', value: 0 }], success: [] };
  const later = [get, { revision: 3, ...kv(1, 1, 1) }] as const;
  expect(verdictOf([ifNew, { revision: 2, succeeded: false, responses: [] }], later)).toBe('linearizable');
  expect(verdictOf([ifNew, { revision: 2, succeeded: true, responses: [] }], later)).toMatch(
    /contradicts that of/,
  );
});

it.each([
  ['created after it was changed', kv(3, 2, 1)],
  ['changed after the revision of the result', kv(1, 5, 2)],
  ['changed more often than there are revisions', kv(2, 3, 3)],
  ['changed, but still at version 1', kv(1, 3, 1)],
])('detects a self-contradictory result: %s', (_, result) => {
  expect(verdictOf([get, { revision: 4, ...result }])).toMatch(
    /: the revisions in get .* contradict each other$/,
  );
});
