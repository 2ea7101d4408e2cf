import { expect, test } from 'vitest';
import { searchHistory } from './check.js';
import type { HistoryEvent } from './history.js';
import { register } from './models/register.js';

const write = [
  { process: 0, type: 'invoke', f: 'write', value: 1 },
  { process: 0, type: 'ok', f: 'write' },
];
const read = (type: unknown, value: number) => [
  { process: 0, type: 'invoke', f: 'read' },
  { process: 0, type, f: 'read', value },
];
const afterWrite = (events: readonly unknown[]) =>
  searchHistory([...write, ...events] as HistoryEvent[], register()).type;
const syntaxErrorAt = (event: number) => expect.objectContaining({ code: 'syntax', event });

test.each(['OK', ':ok', 'return', undefined])('does not pass a wrong read of type %s', (type) => {
  expect(() => afterWrite(read(type, 7))).toThrow(syntaxErrorAt(3));
});

test.each([null, undefined, 'ok'])('rejects %s as an event', (event) => {
  expect(() => afterWrite([event])).toThrow(syntaxErrorAt(2));
});

test.each([
  ['ok', 1, 'linearizable'],
  ['ok', 7, 'not-linearizable'],
  ['info', 7, 'linearizable'],
  [':info', 7, 'linearizable'],
  ['timeout', 7, 'linearizable'],
  ['error', 7, 'linearizable'],
  ['fail', 7, 'linearizable'],
])('a read of type %s that returns %d is %s', (type, value, verdict) => {
  expect(afterWrite(read(type, value))).toBe(verdict);
});

test('ignores events of the nemesis, whatever their type', () => {
  expect(afterWrite([{ process: 'nemesis', type: 'partition' }, ...read('ok', 1)])).toBe('linearizable');
});

test.each([
  [{ data: 7 }, ['data']],
  [{ key: 'a' }, ['key']],
  [{ value: null, time: 5, line: 2 }, undefined],
])('a pass lists the fields of %j that it did not read', (fields, unused) => {
  const history = [
    { process: 'nemesis', type: 'invoke', f: 'kill', target: 'n1' },
    { process: 0, type: 'invoke', f: 'read' },
    { process: 0, type: 'ok', f: 'read', ...fields },
  ] as HistoryEvent[];
  const verdict = searchHistory(history, register());
  expect(verdict.type === 'linearizable' && verdict.unusedFields).toEqual(unused);
});

test('leaves keys with private fields to a custom model', () => {
  class Id {
    readonly #name = 'a';
    toString() {
      return this.#name;
    }
  }
  const history = write.map((event) => ({ ...event, key: new Id() })) as HistoryEvent[];
  const model = { name: 'cell', init: 0, parts: () => ['a'], step: () => 1 };
  expect(searchHistory(history, model).type).toBe('linearizable');
});

test.each([
  ['time', [3, 4, 1, 2], ['time']],
  ['time', [1, 2, 2, 4], undefined],
  ['time', [1, 2, 3, 4].map((ms) => new Date(ms)), undefined],
  ['key', [null, null, undefined, undefined], ['key']],
  ['key', [null, null, null, null], undefined],
  ['key', [[1], [2], [1], [1]], ['key']],
  ['key', [[1], [1], [2], [2]], undefined],
])('a pass whose events have the %s %j lists %j', (field, values, unused) => {
  const events = [...write, ...write.map((event) => ({ ...event, process: 1 }))];
  const history = events.map((event, index) => ({ ...event, [field]: values[index] })) as HistoryEvent[];
  const verdict = searchHistory(history, register());
  expect(verdict.type === 'linearizable' && verdict.unusedFields).toEqual(unused);
});
