import { expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import type { HistoryEvent } from '../history.js';
import { register } from './register.js';

/** Six clients append concurrently in many rounds, and only a final read reveals the order. */
function appends(rounds: number, isText: boolean): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  const values: unknown[] = [];
  const valueOf = (process: number, round: number): unknown =>
    isText ? `${process}.${round} ` : 100 * process + round;
  for (let round = 0; round < rounds; round++) {
    const calls = [3, 0, 5, 1, 4, 2].map((process) => ({
      process,
      f: 'append',
      value: valueOf(process, round),
    }));
    events.push(...calls.map((call): HistoryEvent => ({ ...call, type: 'invoke' })));
    events.push(...calls.toReversed().map((call): HistoryEvent => ({ ...call, type: 'ok' })));
    values.push(...[1, 5, 2, 0, 3, 4].map((process) => valueOf(process, round)));
  }
  const value = isText ? values.join('') : values;
  return [...events, { process: 9, type: 'invoke', f: 'read' }, { process: 9, type: 'ok', f: 'read', value }];
}

it.each([
  ['strings', ''],
  ['lists', null],
])('infers the order of many appends from a later read (%s)', (_, initial) => {
  const history = appends(20, initial === '');
  expect(searchHistory(history, register(initial), { configurations: 5000 }).type).toBe('linearizable');
});

it('orders appends that were never read before the write that overwrote them', () => {
  const history = appends(20, true).slice(0, -2);
  const written: readonly HistoryEvent[] = [
    { process: 8, type: 'invoke', f: 'write', value: 'new ' },
    ...history,
    { process: 8, type: 'ok', f: 'write' },
    { process: 8, type: 'invoke', f: 'read' },
    { process: 8, type: 'ok', f: 'read', value: 'new 4.19 2.19 ' },
  ];
  expect(searchHistory(written, register(''), { configurations: 5000 }).type).toBe('linearizable');
});
