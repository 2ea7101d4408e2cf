import { expect, it } from 'vitest';
import { checkTrace, reportTrace } from '../src/run/check-trace.js';
import { modelOfText, traceOfLines } from './text-model.js';

const counter = String.raw`---- MODULE Counter ----
EXTENDS Naturals
VARIABLE n
Init == n \in {0, 5}
Add(k) == n' = n + k
Tick == n' = n + 1
Ring == n = 4 /\ UNCHANGED n
Never == n < 0 /\ n' = 0
Next == Tick \/ Ring \/ Never \/ \E k \in 1..2 : Add(k)
Bound == n <= 2
Loose == n <= 100
Gentle == n' <= n + 1
====`;

const open = (cfg: string) => modelOfText(counter, `INIT Init NEXT Next ${cfg}`);
const traceOf = (events: readonly object[], header: object = {}) =>
  traceOfLines({ trace: 1, spec: 'Counter', init: { n: 0 }, ...header }, events);
const [tick, ring, never] = [{ action: 'Tick' }, { action: 'Ring' }, { action: 'Never' }];

it.each([
  ['a step', 'CONSTRAINT Bound', [tick, tick, tick], {}],
  ['a step', 'ACTION_CONSTRAINT Gentle', [{ action: 'Add', params: [2] }], {}],
  ['an initial state', 'CONSTRAINT Bound', [tick], { init: { n: 5 } }],
  ['hidden steps', 'CONSTRAINT Bound', [ring], { hidden: ['Tick'] }],
  ['an earlier choice', 'ACTION_CONSTRAINT Gentle', [{ action: 'Add' }, tick, tick, ring], {}],
  [
    'concurrent steps',
    'CONSTRAINT Bound',
    ['a', 'b', 'c'].map((process) => ({ ...tick, process, seq: 0, clock: { [process]: 1 } })),
    { order: 'clock' },
  ],
])('is inconclusive about %s beyond %s, and names it', async (_, constraint, events, header) => {
  const model = await open(`CONSTRAINT Loose ${constraint}`);
  const trace = traceOf(events, header);
  const { verdict, reason } = reportTrace(trace, model, ['run']);
  expect([verdict, reason]).toEqual([
    'could not tell',
    expect.stringContaining(`but ${constraint} excludes`),
  ]);
  expect(() => checkTrace(trace, model, ['run'])).toThrow(expect.objectContaining({ code: 'beyond-model' }));
});

it('still rejects a disabled step at the bound', async () => {
  const report = reportTrace(traceOf([tick, tick, never]), await open('CONSTRAINT Bound'), ['run']);
  expect(report).toMatchObject({ verdict: 'diverges', matched: 2, warnings: [] });
});

it('names the constraint if the hidden steps beyond it are too many to rule out', async () => {
  const report = reportTrace(traceOf([never], { hidden: ['Tick'] }), await open('CONSTRAINT Bound'), ['run']);
  expect(report).toMatchObject({
    verdict: 'diverges',
    warnings: [expect.stringContaining('CONSTRAINT Bound')],
  });
});
