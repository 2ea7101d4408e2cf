// @module-tag tlc
import { key } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { type TlcRunner, type TlcTraceOutcome, validateWithTlc } from '../../src/tlc/validate.js';
import { storeModel } from './store.js';
import { installedTlc, traceOf } from './tlc.js';

const tlc = (await installedTlc()) as TlcRunner;

const write = (n: string, k: number): object => ({ action: 'Write', params: { n, k } });
const opened = { init: { open: true } };

/** The verdict on a trace: `conforms`, or the number of events that match. */
const verdict = ({ conforms, matched }: TlcTraceOutcome): string => (conforms ? 'conforms' : `${matched}`);

/** Each case has a title, the expected verdict, the header and the events. */
const cases: readonly (readonly [string, string, object, readonly object[]])[] = [
  ['parameters by name', 'conforms', opened, [write('a', 1), write('b', 3)]],
  ['parameters by position', 'conforms', opened, [{ action: 'Write', params: ['a', 1] }]],
  ['some of the parameters', 'conforms', opened, [{ action: 'Write', params: { k: 3 } }]],
  [
    'an action named by an intermediate definition',
    'conforms',
    opened,
    [{ action: 'Do', params: { n: 'a' } }],
  ],
  ['a disabled action', '1', opened, [write('a', 1), { action: 'Forget', params: ['b'] }]],
  ['a guard conjoined with the action in Next', '0', opened, [write('a', 2)]],
  ['an initial state in which the action is disabled', '0', { init: { open: false } }, [write('a', 1)]],
  ['a nonexistent initial state', '0', { init: { open: 7 } }, [write('a', 1)]],
  ['any initial state', 'conforms', {}, [write('a', 1)]],
  ['a state outside of the constraint', '2', opened, [write('a', 1), write('a', 1), write('a', 1)]],
  ['a step that the action constraint forbids', '1', opened, [write('a', 3), { action: 'Toggle' }]],
  [
    'a hidden step that the action constraint forbids',
    '1',
    { ...opened, hidden: ['Toggle'] },
    [write('a', 3), { state: { open: false } }],
  ],
  ['a stuttering step', 'conforms', opened, [write('a', 3), { state: { open: true } }]],
  ['a hidden step', 'conforms', { init: { open: false }, hidden: ['Toggle'] }, [write('a', 1)]],
  [
    'a hidden step that is also logged',
    'conforms',
    { ...opened, hidden: ['Toggle'] },
    [{ action: 'Toggle' }, write('a', 1)],
  ],
  [
    'an observation that holds only after a later hidden step',
    '0',
    { ...opened, hidden: ['Toggle'] },
    [{ ...write('a', 1), state: { open: false } }],
  ],
  [
    'events without an action, which match stuttering or any step',
    'conforms',
    opened,
    [{ state: { trace: { '#set': [] } } }, { state: { log: { a: [3] } } }],
  ],
  ['"step": false, where a step is needed', '0', opened, [{ step: false, state: { log: { a: [3] } } }]],
  [
    '"step": false, after that step',
    'conforms',
    opened,
    [write('a', 3), { step: false, state: { log: { a: [3] } } }],
  ],
  [
    '"step": false, after a hidden step',
    'conforms',
    { ...opened, hidden: ['Toggle'] },
    [{ step: false, state: { open: false } }],
  ],
  ['a state that needs two steps', '0', opened, [{ state: { log: { a: [3, 1] } } }]],
  [
    'records, functions and sets',
    'conforms',
    opened,
    [
      {
        ...write('a', 1),
        state: { log: { a: [1], b: [] }, trace: { '#set': [{ node: 'a', key: 1, by: 'Any' }] }, open: true },
      },
      { ...write('b', 3), state: { trace: { '#contains': [{ node: 'b' }, { key: 1 }] } } },
    ],
  ],
  [
    'a record with a missing field',
    '0',
    opened,
    [{ ...write('a', 1), state: { trace: { '#set': [{ node: 'a', key: 1 }] } } }],
  ],
  ['a value of another type', '0', opened, [{ ...write('a', 1), state: { open: 3 } }]],
  ['a set instead of a function', '0', opened, [{ ...write('a', 1), state: { log: { '#set': [1] } } }]],
  ['a function instead of a set', '0', opened, [{ ...write('a', 1), state: { trace: { a: 1 } } }]],
  [
    'elements of other types',
    '0',
    opened,
    [{ ...write('a', 1), state: { trace: { '#contains': [1, 'a', [true]] } } }],
  ],
  ['parameters of other types', '0', opened, [{ action: 'Write', params: [{ '#set': [] }, 'one'] }]],
  ['operators', 'conforms', opened, [{ ...write('a', 3), derived: { used: { '#set': [3] }, weight: 7 } }]],
  ['a wrong operator value', '0', opened, [{ ...write('a', 3), derived: { used: { '#set': [1] } } }]],
  [
    'an operator of an instance',
    'conforms',
    opened,
    [{ action: 'Toggle', derived: { deep: { '#set': ['a', 'b'] }, 'I!deep': { '#contains': [] } } }],
  ],
  [
    'Next as an action',
    'conforms',
    opened,
    [
      { action: 'Next', state: { open: false } },
      { action: 'Next', state: { open: true } },
    ],
  ],
];

const clock = (process: string, seq: number, known: object, event: object): object => ({
  process,
  seq,
  clock: { [process]: seq + 1, ...known },
  ...event,
});
const interval = (process: string, seq: number, start: number, end: number, event: object): object => ({
  process,
  seq,
  start,
  end,
  ...event,
});

const partialOrderCases: typeof cases = [
  [
    'clocks that allow several orders',
    'conforms',
    { ...opened, order: 'clock' },
    [clock('p', 0, {}, { action: 'Forget', params: ['b'] }), clock('q', 0, {}, write('b', 3))],
  ],
  [
    'clocks that fix the order',
    '0',
    { ...opened, order: 'clock' },
    [clock('p', 0, {}, { action: 'Forget', params: ['b'] }), clock('q', 0, { p: 1 }, write('b', 3))],
  ],
  [
    'times that allow several orders',
    'conforms',
    { ...opened, order: 'interval' },
    [interval('p', 0, 5, 9, { action: 'Forget', params: ['b'] }), interval('q', 0, 6, 7, write('b', 3))],
  ],
  [
    'times that fix the order',
    '0',
    { ...opened, order: 'interval' },
    [interval('p', 0, 1, 2, { action: 'Forget', params: ['b'] }), interval('q', 0, 6, 7, write('b', 3))],
  ],
];

describe.skipIf((tlc as TlcRunner | undefined) === undefined)(
  'validation of a user specification with TLC',
  () => {
    it('validates all cases in one run', async () => {
      const all = [...cases, ...partialOrderCases];
      const traces = await Promise.all(all.map(([, , header, events]) => traceOf(header, ...events)));
      const outcomes = await validateWithTlc({ ...storeModel(), traces, tlc });
      expect(outcomes.map((outcome, i) => `${all[i]?.[0]}: ${verdict(outcome)}`)).toEqual(
        all.map(([name, expected]) => `${name}: ${expected}`),
      );
    });

    it('reports the maximal cuts, their states and the first unmatched event', async () => {
      const forget = { action: 'Forget', params: ['b'] };
      const total = await traceOf({ hidden: ['Toggle'] }, write('a', 1), forget);
      // The first events of p and q disable each other.
      const partial = await traceOf(
        { ...opened, order: 'clock' },
        clock('q', 0, {}, { action: 'Toggle', state: { log: { a: [] } } }),
        clock('p', 0, {}, write('a', 3)),
        clock('p', 1, {}, forget),
      );
      const [totalOutcome, partialOutcome] = await validateWithTlc({
        ...storeModel(),
        traces: [total, partial],
        tlc,
      });
      const states = (outcome: TlcTraceOutcome | undefined): readonly (readonly string[])[] | undefined =>
        outcome?.maximal.map((cut) => cut.states.map((values) => values.map(key).join(' ')).toSorted());
      expect(totalOutcome).toMatchObject({
        conforms: false,
        matched: 1,
        variables: ['log', 'trace', 'open'],
      });
      expect(totalOutcome?.maximal.map(({ cut }) => cut)).toEqual([[1]]);
      expect(states(totalOutcome)).toEqual([
        ['(a :> <<1>> @@ b :> <<>>) {[by |-> Any, key |-> 1, node |-> a]} TRUE'],
      ]);
      expect(totalOutcome?.first).toBe(total.events[1]);
      expect(partialOutcome?.maximal.map(({ cut }) => cut)).toEqual([
        [0, 1],
        [1, 0],
      ]);
      expect(states(partialOutcome)).toEqual([
        ['(a :> <<>> @@ b :> <<>>) {} FALSE'],
        ['(a :> <<3>> @@ b :> <<>>) {[by |-> Any, key |-> 3, node |-> a]} TRUE'],
      ]);
      expect(partialOutcome?.first).toBe(partial.events[1]);
    });

    it('lets constants override those of the cfg file', async () => {
      const events = [write('c', 1), write('c', 1), write('c', 1)];
      const traces = [await traceOf(opened, ...events, { action: 'Toggle', derived: { weight: 'c' } })];
      const constants = new Map([
        ['Node', '{c}'],
        ['Limit', '3'],
        ['Weight', '(1 :> c @@ 2 :> {[x |-> -4]})'],
      ]);
      const [outcome] = await validateWithTlc({ ...storeModel(), constants, traces, tlc });
      expect(outcome).toMatchObject({ conforms: true, matched: 4, maximal: [] });
    });
  },
);
