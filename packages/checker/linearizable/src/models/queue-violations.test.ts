import { expect, it } from 'vitest';
import { isLinearizableByBruteForce, seededRandom } from '../../test/brute-force.js';
import { searchHistory } from '../check.js';
import { type HistoryEvent, operationsOf } from '../history.js';
import { canonical } from '../values.js';
import { queue } from './collections.js';
import { findQueueViolation } from './queue-violations.js';

interface Call {
  readonly event: HistoryEvent;
  result?: unknown;
}

/**
 * A history of three clients of a queue in which each value is enqueued once. An operation takes effect before it
 * completes.
 *
 * @param wrongOneIn one in this many dequeues returns a random result
 * @param unknownOneIn one in this many outcomes is unknown; 0 for none
 */
function randomQueueHistory(seed: number, wrongOneIn: number, unknownOneIn: number): HistoryEvent[] {
  const randomInt = seededRandom(seed);
  const events: HistoryEvent[] = [];
  const open = new Map<number, Call>();
  let values: number[] = [];
  let count = 0;
  for (let step = 0; step < 22; step++) {
    const process = randomInt(3);
    const call = open.get(process);
    if (call === undefined) {
      const f =
        (['enqueue', 'enqueue', 'dequeue', 'dequeue', 'dequeue', 'drain'] as const)[randomInt(6)] ?? 'drain';
      const event: HistoryEvent = { process, type: 'invoke', f, value: f === 'enqueue' ? count++ : null };
      events.push(event);
      open.set(process, { event });
    } else if (call.result === undefined && randomInt(8) > 0) {
      const { f, value } = call.event;
      if (f === 'enqueue') values.push(value as number);
      call.result = f === 'enqueue' ? value : f === 'drain' ? values : (values.shift() ?? null);
      if (f === 'drain') values = [];
      if (f === 'dequeue' && randomInt(wrongOneIn) === 0)
        call.result = [null, ...Array(count).keys()][randomInt(count + 1)];
    } else {
      const isUnknown = call.result === undefined || (unknownOneIn > 0 && randomInt(unknownOneIn) === 0);
      events.push({ ...call.event, type: isUnknown ? 'info' : 'ok', value: isUnknown ? null : call.result });
      open.delete(process);
    }
  }
  return events;
}

it.each([
  ['known', 50],
  ['often unknown', 4],
])('reports a queue violation only if no linearization exists: outcomes are %s', (_, unknownOneIn) => {
  const falsePositives: string[] = [];
  const counts = { linearizable: 0, nonLinearizable: 0, detected: 0 };
  for (let seed = 1; seed <= 150; seed++) {
    const history = randomQueueHistory(seed, 2, unknownOneIn);
    const operations = operationsOf(history);
    const isLinearizable = isLinearizableByBruteForce(operations, queue());
    counts[isLinearizable ? 'linearizable' : 'nonLinearizable']++;
    const violation = findQueueViolation(operations);
    if (violation === undefined) continue;
    counts.detected++;
    // The counterexample must be non-linearizable by itself.
    if (isLinearizable || isLinearizableByBruteForce(violation.part, queue()))
      falsePositives.push(`seed ${seed}: ${canonical(history)}`);
  }
  expect(falsePositives).toEqual([]);
  expect(counts.linearizable).toBeGreaterThan(50);
  // An operation of unknown outcome can hide a violation from this check, but rarely does.
  expect(counts.detected).toBeGreaterThan(counts.nonLinearizable * 0.9);
  expect(counts.nonLinearizable).toBeGreaterThan(15);
});

it.each<[description: string, change: (values: unknown[]) => void, wrong: unknown, part: readonly string[]]>([
  [
    'a value overtakes another',
    (values) => values.splice(10, 3, 12, 11, 10),
    12,
    ['enqueue 10', 'enqueue 12', 'dequeue 12', 'dequeue 10'],
  ],
  ['a value is dequeued twice', (values) => values.push(39), 39, ['dequeue 39', 'dequeue 39']],
  ['a value was never enqueued', (values) => values.push(40), 40, ['dequeue 40']],
  [
    'the queue is empty too early',
    (values) => values.splice(39, 0, null),
    null,
    ['enqueue 39', 'dequeue null', 'dequeue 39'],
  ],
])('finds a violation in a queue of 40 values without an exhaustive search: %s', (_, change, wrong, part) => {
  const events: HistoryEvent[] = [];
  for (let value = 0; value < 40; value += 2) {
    const calls = [0, 1].map((process) => ({ process, f: 'enqueue', value: value + process }));
    events.push(...calls.map((call) => ({ ...call, type: 'invoke' as const })));
    events.push(...calls.map((call) => ({ ...call, type: 'ok' as const })));
  }
  const dequeued: unknown[] = Array.from({ length: 40 }, (_, value) => value);
  change(dequeued);
  for (const value of dequeued) {
    events.push(
      { process: 0, type: 'invoke', f: 'dequeue' },
      { process: 0, type: 'ok', f: 'dequeue', value },
    );
  }
  const verdict = searchHistory(events, queue(), { configurations: 20_000 });
  expect(verdict).toMatchObject({ type: 'not-linearizable', operation: { f: 'dequeue', answer: wrong } });
  const shown = verdict.type === 'not-linearizable' ? verdict.part : [];
  expect(shown.map(({ f, answer: result }) => `${f} ${String(result)}`)).toEqual(part);
});

it('uses the general search for a model derived from the queue model', () => {
  const history: HistoryEvent[] = [
    { process: 0, type: 'invoke', f: 'dequeue' },
    { process: 0, type: 'ok', f: 'dequeue', value: 7 },
  ];
  expect(searchHistory(history, queue()).type).toBe('not-linearizable');
  expect(searchHistory(history, { ...queue(), init: [7] }).type).toBe('linearizable');
});
