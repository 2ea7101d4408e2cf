import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Allowance } from '@synod/checklist/internal';
import { checkLinearizability, type HistoryEvent, register } from '@synod/linearizable';
import { temporaryDir } from '@synod/testing';
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { exitCodeOf } from '../../terminal/conclusion.js';
import { historyCommand } from './handler.js';

afterEach(() => vi.restoreAllMocks());

/** Returns the exit code followed by the doubts and warnings, or the message of an input error. */
async function check(
  events: readonly object[],
  { model = '', ...options }: { model?: string; allow?: readonly Allowance[] } = {},
) {
  vi.spyOn(console, 'log').mockImplementation(() => {});
  const dir = temporaryDir();
  const file = join(dir, 'history.ndjson');
  const object = join(dir, 'model.mjs');
  // A string such as "123n" stands for an integer that JavaScript would round.
  writeFileSync(file, events.map((event) => JSON.stringify(event).replaceAll(/"(\d+)n"/g, '$1')).join('\n'));
  if (model !== '') writeFileSync(object, `export default ${model}`);
  try {
    const conclusion = await historyCommand([file], {
      color: false,
      ...options,
      ...(model !== '' && { object }),
    });
    return [exitCodeOf(conclusion), ...conclusion.unchecked.flatMap(({ waiver }) => waiver ?? [])].join(' ');
  } catch (error) {
    return `2 ${(error as Error).message}`;
  }
}

const op = (f: string, args?: unknown, result?: unknown, process = 1) => [
  { process, type: 'invoke', f, value: args },
  { process, type: 'ok', f, value: result },
];

const writes = (read: number, value = (n: number): unknown => n) => [
  ...op('write', value(3)),
  ...op('write', value(7), undefined, 2),
  ...op('read', undefined, value(read)),
];

const clocks: ((tick: number) => unknown)[] = [
  (tick) => tick,
  (tick) => 1_790_000_000 + tick / 1000,
  (tick) => `179000000000000000${tick}n`,
  (tick) => `179000000000000000${tick}`,
  (tick) => `2026-01-01T00:00:00.00000000${tick}Z`,
  (tick) => `2026-01-01T0${9 - tick}:00:0${tick}+0${9 - tick}:00`,
];
const values: ((n: number) => unknown)[] = [
  (n) => n,
  String,
  (n) => n * 0.1,
  (n) => `900719925474099300${n}n`,
  (n) => ({ n }),
  (n) => [n],
];
const byProcess = (events: { process: number }[]) => events.toSorted((a, b) => a.process - b.process);
const timed = (events: { process: number }[], clock: (tick: number) => unknown) =>
  events.map((event, tick) => ({ ...event, time: clock(tick) }));

it('never passes a rewritten stale read silently', async () => {
  const rewrite = fc.record({
    input: fc.constantFrom('value', 'value', 'input', 'val'),
    output: fc.constantFrom('value', 'value', 'output', 'val'),
    timeField: fc.constantFrom('time', 'time', 'ts', 'index'),
    clock: fc.constantFrom(
      ...clocks,
      (tick) => `at ${tick}`,
      (tick) => [1, tick],
    ),
    value: fc.constantFrom(...values),
    turns: fc.shuffledSubarray([1, 1, 1, 1, 2, 2], { minLength: 6 }),
  });
  const property = fc.property(rewrite, async ({ input, output, timeField, clock, value, turns }) => {
    const left = writes(3, value).map(({ value: content, ...event }, tick) => ({
      ...event,
      [event.type === 'ok' ? output : input]: content,
      [timeField]: clock(tick),
    }));
    const lines = turns.flatMap((turn) =>
      left.splice(
        left.findIndex(({ process }) => process === turn),
        1,
      ),
    );
    expect(await check(lines)).not.toBe('0');
  });
  await fc.assert(property, { seed: 75, numRuns: 400 });
});

it.each(clocks)('uses the timestamps %s', async (clock) => {
  expect(await check(timed(writes(7), clock))).toBe('0');
  expect(await check(timed(writes(3), clock))).toBe('1');
  expect(await check(byProcess(timed(writes(3), clock)))).toBe('2');
  expect(await check(byProcess(timed(writes(7), clock)))).toBe('2');
  expect(
    await check(
      byProcess(
        timed(
          writes(7, () => 1),
          clock,
        ),
      ),
    ),
  ).toBe('0');
});

it.each(values)('compares the values %s', async (value) => {
  expect([await check(writes(7, value)), await check(writes(3, value))]).toEqual(['0', '1']);
});

const get = { compare: [], success: [{ type: 'get', key: 'a' }] };
const put = op('put', ['a', 1]);

it.each([
  [writes(3).map(({ value, ...event }) => ({ ...event, output: value })), /^2 .*"output"/],
  [writes(7).map((event) => ({ ...event, host: 'a' })), /^0 unused-fields$/],
  [writes(7).map((event, index) => ({ ...event, node: 'a', index })), /^0$/],
  [timed(writes(7), (tick) => -tick), /^0 unused-timestamps$/],
  [[...put, ...op('txn', get, { succeeded: true, results: [9] })], /^2 .*"results"/],
  [[...put, ...op('txn', get, { succeeded: true, responses: [9] })], /^1$/],
  [[...put, ...op('txn', get, { succeeded: true, responses: [1] })], /^0$/],
  [[...put, ...op('get', 'a', 1), ...op('txn', get, { responses: [] })], /^2 uncompared-results$/],
  [[...op('put', ['a', 1], { revision: '9' }), ...op('get', 'a', 1)], /^2 uncompared-results$/],
  [[...op('add', 3, true), ...op('add', 3, true)], /^1/],
  [[...op('add', 3, true), ...op('add', 3, false)], /^0$/],
  [[...op('add', 3, false)], /^1/],
  [[...op('add', 3, 3), ...op('remove', 3, false)], /^1/],
  [[...op('add', 3, 3), ...op('remove', 3, true), ...op('remove', 3, true)], /^1/],
  [[...op('add', 3, 3), ...op('remove', 3, true), ...op('remove', 3, false)], /^0$/],
  [[...op('add', true, true), ...op('add', true, true), ...op('read', null, [true])], /^0$/],
  [[...op('add', 3, 1), ...op('add', 3, 1)], /^2 uncompared-results no-responses$/],
  [[...op('add', 3, 3), ...op('read', null, [3])], /^0$/],
  [[...writes(7), ...op('cas', [7, 8], 'false')], /^2 uncompared-results$/],
  [[...writes(7), ...op('cas', [7, 8], true)], /^0$/],
  [op('write', 3), /^2 no-responses$/],
  [timed(writes(7), () => null), /^0$/],
  [writes(7).map((event) => ({ ...event, key: event.type })), /^0 unused-fields$/],
  [writes(7).map((event) => ({ ...event, key: ['a'] })), /^0$/],
  [[...op('put', { key: 'a', val: 1 }), ...op('get', 'a', null)], /^2 uncompared-results$/],
  [[...op('put', { key: 'a', value: 1 }), ...op('get', 'a', 1)], /^0$/],
  [[...put, ...op('txn', { compare: [{ key: 'a', op: '!=', value: 1 }] }, true)], /^2 uncompared-results/],
  [[...put, ...op('txn', { compare: [{ key: 'a', result: '=', value: 1 }] }, true)], /^0$/],
  [[...put, ...op('txn', [['r', 'a', null]], [['r', 'b', 1]])], /^2 uncompared-results/],
  [[...put, ...op('txn', [['r', 'a', null]], [['r', 'a', 1]])], /^0$/],
])('accounts for every field and result of history %#', async (events, expected) => {
  expect(await check(events)).toMatch(expected);
});

it.each([
  ['latencyMs', [2, 2, 3], /^0 .*unused-fields/],
  ['server', ['a', 'b', 'c'], /^0 .*unused-fields/],
  ['trace_id', ['x', 'y', 'z'], /^0 .*unused-fields/],
  ['durationMs', [2, 2, 1], /^0 .*unused-fields/],
  ['server', [0, 0, '3'], /^2 .*"server"/],
  ['timestamp', [3, undefined, 9], /^2 .*"timestamp"/],
  ['timestamp', [undefined, undefined, 9], /^2 .*"timestamp"/],
  ['ttlMs', [1, 1, 9], /^2 .*"ttlMs"/],
  ['answer', ['OK', 'OK', 'ghost'], /^2 .*"answer".*"value": null/],
  ['answer', ['OK', 'OK', '3'], /^2 .*"answer"/],
  ['got', [0, 3, 3], /^2 .*"got"/],
  ['output', [1, 1, 9], /^2 .*"output"/],
  ['got', [undefined, undefined, 9], /^2 .*"got"/],
  ['got', [3, undefined, 9], /^2 .*"got"/],
  ['got', ['OK', 'OK', 9], /^2 .*"got"/],
  ['got', [1, 1, 3], /^2 .*"got"/],
])('tells whether %s with the values %j holds the result of a read', async (field, contents, expected) => {
  const events = [op('write', 3), op('delete'), op('read')].flatMap(([invocation, completion], i) => [
    { ...invocation },
    { ...completion, [field]: contents[i] },
  ]);
  expect(await check(events)).toMatch(expected);
  // The step that the error names gives a verdict on either result.
  const returning = (value: unknown) => check([...events.slice(0, -1), { ...events.at(-1), value }]);
  expect(await returning(null)).toMatch(/^0/);
  expect(await returning(3)).toMatch(/^1/);
  // Without the deletion, an empty read has lost the write.
  expect(await check(events.toSpliced(2, 2))).toMatch(/^[12]/);
});

it.each([
  ['no-responses', op('write', 3)],
  ['unobserved-writes', [...op('read', undefined, null), ...op('write', 3)]],
  ['uncompared-results', [...writes(7), ...op('cas', [7, 8], 'false')]],
] as const)(
  'has the doubt %s in the command and in the library, unless it is allowed',
  async (doubt, events) => {
    const library = (history: readonly object[], allow: readonly Allowance[] = []): string =>
      checkLinearizability(history as HistoryEvent[], register(), { allow }).type;
    expect([await check(events), library(events)]).toEqual([`2 ${doubt}`, 'unknown']);
    expect([await check(events, { allow: [doubt] }), library(events, [doubt])]).toEqual([
      `0 ${doubt}`,
      'linearizable',
    ]);
    expect([await check(writes(7), { allow: [doubt] }), library(writes(7))]).toEqual([
      '0 unused-allowance',
      'linearizable',
    ]);
  },
);

it.each([
  ['(n, f, args, result) => (result === n + 1 ? n + 1 : undefined)', 2, /^0$/],
  ['(n, f, args, result) => (result === n + 1 ? n + 1 : undefined)', 1, /^1$/],
  ['(n, f, args, result) => (result === n + 1 ? n + 1 : null)', 1, /^2 null-state$/],
  ['(n, f, args, result) => result === n + 1 && n + 1', 1, /^2 null-state$/],
  ['(n, f, args, result) => (result === n + 1 ? n + 1 : null)', 2, /^0$/],
  ['(n) => n + 1', 1, /^2 uncompared-results no-responses$/],
  ['(n, f, args, result) => ({ ok: result === n + 1 })', 1, /^2 uncompared-results no-responses$/],
  ['async (n) => n + 1', 1, /^2 .*Promise/],
])('checks the counter %s, whose second result is %d', async (step, second, expected) => {
  const events = [...op('increment', null, 1), ...op('increment', null, second)];
  expect(await check(events, { model: `{ init: 0, step: ${step} }` })).toMatch(expected);
});

it.each([
  ['[...list, args]', 1, '0'],
  ['[...list, args]', 6, '1'],
  ['(list.push(args), list)', 1, '2'],
  ['(list.push(args), list)', 6, '2'],
])('checks a list that grows by %s, and reports the size %d', async (push, size, expected) => {
  const step = `(list, f, args, result) => f === 'push' ? ${push} : result === list.length ? list : undefined`;
  const events = [...op('push', 3, 'ok'), ...op('size', null, size)];
  expect(await check(events, { model: `{ init: [], step: ${step} }` })).toBe(expected);
});

it('counts the completion of an operation that a custom model can refuse', async () => {
  const model = `{ init: false, step: (isHeld, f) => isHeld === (f === 'lock') ? undefined : !isHeld }`;
  expect(await check([...op('lock'), ...op('unlock')], { model })).toBe('0');
  expect(await check([...op('lock'), ...op('lock')], { model })).toBe('1');
});

it('distinguishes the states of a custom model that are Maps', async () => {
  const step = `(map, f, args, result) => f === 'write' ? new Map([[0, args]]) : result === map.get(0) ? map : undefined`;
  const model = `{ init: new Map(), step: ${step} }`;
  expect([await check(writes(7), { model }), await check(writes(3), { model })]).toEqual(['0', '1']);
});
