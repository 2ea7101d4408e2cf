import { expect, it } from 'vitest';
import type { HistoryEvent } from './client-history.js';
import { explain } from './draw-part.js';
import { judge } from './judge-history.js';
import { store } from './models/store-model.js';

const lost: readonly HistoryEvent[] = ['a', 'b', 'c', 'd'].map((process) => ({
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

/** The verdict on answers that come one after another, while others change the key and nobody knows when. */
function said(...answers: readonly (readonly [args: unknown, answer: object])[]): string {
  const calls = answers.flatMap(([value, answer]): HistoryEvent[] => {
    const f = typeof value === 'string' ? 'get' : 'txn';
    return [
      { process: 1, type: 'invoke', f, value },
      { process: 1, type: 'ok', f, value: answer },
    ];
  });
  const verdict = judge([...lost, ...calls], store());
  return verdict.type === 'not-linearizable' ? (explain(verdict)[0] ?? '') : verdict.type;
}

it('a state that others have made is the same in all answers', () => {
  expect(said([get, { revision: 2, ...kv(1, 2, 2) }], [get, { revision: 4, ...kv(1, 3, 3) }])).toBe(
    'linearizable',
  );
  expect(said([get, { revision: 1, ...none }], [get, { revision: 3, ...kv(2, 3, 2) }])).toBe('linearizable');
  expect(said([get, { revision: 1, ...none }], [get, { revision: 3, ...kv(1, 3, 2) }])).toMatch(
    /contradicts that of/,
  );
  expect(said([get, { revision: 3, ...kv(1, 2, 2) }], [get, { revision: 4, ...kv(1, 3, 3) }])).toMatch(
    /contradicts that of/,
  );
  expect(said([get, { revision: 2, ...kv(1, 2, 2) }], [get, { revision: 4, ...kv(1, 3, 2) }])).toMatch(
    /contradicts that of/,
  );
});

it('a condition tells how a key was', () => {
  const ifNew = { compare: [{ key: 'x', target: 'create', value: 0 }], success: [] };
  const later = [get, { revision: 3, ...kv(1, 1, 1) }] as const;
  expect(said([ifNew, { revision: 2, succeeded: false, responses: [] }], later)).toBe('linearizable');
  expect(said([ifNew, { revision: 2, succeeded: true, responses: [] }], later)).toMatch(
    /contradicts that of/,
  );
});

it.each([
  ['created after it was changed', kv(3, 2, 1)],
  ['changed later than its answer', kv(1, 5, 2)],
  ['changed more often than there are revisions', kv(2, 3, 3)],
  ['changed, and counted once', kv(1, 3, 1)],
])('an answer contradicts itself: %s', (_, answer) => {
  expect(said([get, { revision: 4, ...answer }])).toMatch(/: the revisions in get .* contradict each other$/);
});
