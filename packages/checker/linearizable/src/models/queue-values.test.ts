import { expect, it } from 'vitest';
import { byTrying, chance } from '../../test/by-trying.js';
import { type HistoryEvent, operationsOf } from '../client-history.js';
import { canonical } from '../history-model.js';
import { judge } from '../judge-history.js';
import { queue } from './queue-model.js';
import { impossibleInQueue } from './queue-values.js';

interface Call {
  readonly event: HistoryEvent;
  answer?: unknown;
}

/**
 * Three clients of a queue, each value of which is enqueued once. A call takes effect at some time before its return.
 *
 * @param wrong one of so many answers is another value, or none
 * @param lost one of so many outcomes is unknown; 0 if all are known
 */
function random(seed: number, wrong: number, lost: number): HistoryEvent[] {
  const below = chance(seed);
  const events: HistoryEvent[] = [];
  const open = new Map<number, Call>();
  let values: number[] = [];
  let count = 0;
  for (let step = 0; step < 22; step++) {
    const process = below(3);
    const call = open.get(process);
    if (call === undefined) {
      const f =
        (['enqueue', 'enqueue', 'dequeue', 'dequeue', 'dequeue', 'drain'] as const)[below(6)] ?? 'drain';
      const event: HistoryEvent = { process, type: 'invoke', f, value: f === 'enqueue' ? count++ : null };
      events.push(event);
      open.set(process, { event });
    } else if (call.answer === undefined && below(8) > 0) {
      const { f, value } = call.event;
      if (f === 'enqueue') values.push(value as number);
      call.answer = f === 'enqueue' ? value : f === 'drain' ? values : (values.shift() ?? null);
      if (f === 'drain') values = [];
      if (f === 'dequeue' && below(wrong) === 0)
        call.answer = [null, ...Array(count).keys()][below(count + 1)];
    } else {
      const isLost = call.answer === undefined || (lost > 0 && below(lost) === 0);
      events.push({ ...call.event, type: isLost ? 'info' : 'ok', value: isLost ? null : call.answer });
      open.delete(process);
    }
  }
  return events;
}

it.each([
  ['known', 50],
  ['often unknown', 4],
])('calls a queue wrong only if no order explains it: outcomes are %s', (_, lost) => {
  const mistaken: string[] = [];
  const counts = { right: 0, wrong: 0, proved: 0 };
  for (let seed = 1; seed <= 150; seed++) {
    const history = random(seed, 2, lost);
    const operations = operationsOf(history);
    const isRight = byTrying(operations, queue());
    counts[isRight ? 'right' : 'wrong']++;
    const impossible = impossibleInQueue(operations);
    if (impossible === undefined) continue;
    counts.proved++;
    // The calls that are shown are wrong alone, too.
    if (isRight || byTrying(impossible.part, queue())) mistaken.push(`seed ${seed}: ${canonical(history)}`);
  }
  expect(mistaken).toEqual([]);
  expect(counts.right).toBeGreaterThan(50);
  // A call of unknown outcome may hide what is wrong from it, but rarely does.
  expect(counts.proved).toBeGreaterThan(counts.wrong * 0.9);
  expect(counts.wrong).toBeGreaterThan(15);
});

it.each<[what: string, change: (values: unknown[]) => void, wrong: unknown, part: readonly string[]]>([
  [
    'a value overtakes another',
    (values) => values.splice(10, 3, 12, 11, 10),
    12,
    ['enqueue 10', 'enqueue 12', 'dequeue 12', 'dequeue 10'],
  ],
  ['a value leaves twice', (values) => values.push(39), 39, ['dequeue 39', 'dequeue 39']],
  ['a value comes from nowhere', (values) => values.push(40), 40, ['dequeue 40']],
  [
    'it is empty too soon',
    (values) => values.splice(39, 0, null),
    null,
    ['enqueue 39', 'dequeue null', 'dequeue 39'],
  ],
])(
  'finds what is wrong with a queue of 40 values without trying their orders: %s',
  (_, change, wrong, part) => {
    const events: HistoryEvent[] = [];
    for (let value = 0; value < 40; value += 2) {
      const calls = [0, 1].map((process) => ({ process, f: 'enqueue', value: value + process }));
      events.push(...calls.map((call) => ({ ...call, type: 'invoke' as const })));
      events.push(...calls.map((call) => ({ ...call, type: 'ok' as const })));
    }
    const left: unknown[] = Array.from({ length: 40 }, (_, value) => value);
    change(left);
    for (const value of left) {
      events.push(
        { process: 0, type: 'invoke', f: 'dequeue' },
        { process: 0, type: 'ok', f: 'dequeue', value },
      );
    }
    const verdict = judge(events, queue(), { configurations: 20_000 });
    expect(verdict).toMatchObject({ type: 'not-linearizable', operation: { f: 'dequeue', answer: wrong } });
    const shown = verdict.type === 'not-linearizable' ? verdict.part : [];
    expect(shown.map(({ f, answer }) => `${f} ${String(answer)}`)).toEqual(part);
  },
);

it('leaves a model that was made from a queue to the search', () => {
  const history: HistoryEvent[] = [
    { process: 0, type: 'invoke', f: 'dequeue' },
    { process: 0, type: 'ok', f: 'dequeue', value: 7 },
  ];
  expect(judge(history, queue()).type).toBe('not-linearizable');
  expect(judge(history, { ...queue(), init: [7] }).type).toBe('linearizable');
});
