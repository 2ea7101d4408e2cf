import { expect, it } from 'vitest';
import { headingOf, ndjson, open, redRows } from './render-trace.js';

const model = {
  'Crit.tla': String.raw`---- MODULE Crit ----
EXTENDS FiniteSets, Naturals
VARIABLE inside
Init == inside = {}
Enter(p) == inside' = inside \cup {p}
Acquire(p) == inside = {} /\ inside' = {p}
Leave(p) == inside' = inside \ {p}
Next == \E p \in {"a", "b", "c"} : Enter(p) \/ Acquire(p) \/ Leave(p)
Exclusive == Cardinality(inside) <= 1
====`,
  'Crit.cfg': 'INIT Init NEXT Next INVARIANT Exclusive',
};

const event = (action: string, process: string, seq: number, stamp: object): object => ({
  action,
  params: [process],
  process,
  seq,
  ...stamp,
});

const show = (order: string, events: readonly object[]): ReturnType<typeof open> =>
  open({ ...model, 'run.ndjson': ndjson({ trace: 1, spec: 'Crit', order }, ...events) });

const marked = (html: string, mark: string): number[] =>
  html
    .split('class="number">')
    .filter((row) => row.includes(`class="${mark}"`))
    .map((row) => Number.parseInt(row, 10));

const handover = (action: string, heard: number): readonly object[] => [
  event('Leave', 'c', 0, { clock: { c: 1 } }),
  event(action, 'a', 0, { clock: { a: 1 } }),
  event('Leave', 'a', 1, { clock: { a: 2 } }),
  event(action, 'b', 0, { clock: { a: heard, b: 1 } }),
];

it('marks the causal past of a rejected step, and the event that was not heard', async () => {
  const { html, result } = await show('causal', handover('Acquire', 1));
  expect([marked(html, 'heard'), marked(html, 'unheard'), redRows(html)]).toEqual([[3], [4], [5]]);
  expect(html).toMatch(/Failed condition.*Not heard: .*run.ndjson:4/s);
  expect(result.steps.filter(({ isCause }) => isCause)).toMatchObject([{ line: 3 }]);
});

it('marks the causal past of a violation', async () => {
  const { html } = await show('causal', handover('Enter', 1));
  expect([marked(html, 'heard'), redRows(html)]).toEqual([[3], [5]]);
});

it('marks nothing in a correct causal run', async () => {
  const { html, result } = await show('causal', handover('Acquire', 2));
  expect(result.steps).toHaveLength(4);
  expect([marked(html, 'heard'), redRows(html)]).toEqual([[], []]);
});

it('never shows a waiting process inside a lock', async () => {
  const correct = [
    event('Enter', 'b', 0, { start: 10, end: 11 }),
    event('Enter', 'a', 0, { start: 15, end: 31 }),
    event('Leave', 'b', 1, { start: 30, end: 32 }),
  ];
  const passed = await show('interval', correct);
  expect(passed.result.steps.map(({ line }) => line)).toEqual([2, 4, 3]);
  const { html, result } = await show('interval', [
    ...correct,
    event('Enter', 'c', 0, { start: 20, end: 21 }),
  ]);
  expect(headingOf(html)).toContain('line 5');
  expect(result.steps.filter(({ state }) => state).map(({ line }) => line)).toEqual([2, 5]);
});
