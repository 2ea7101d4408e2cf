import { describe, expect, it } from 'vitest';
import { type Random, random } from '../../tla/fuzz/random.js';
import type { TraceReport } from '../src/report/report.js';
import { reportTrace } from '../src/run/check-trace.js';
import type { SearchOptions } from '../src/search/search.js';
import { modelOfText, partitionedTrace, traceOfLines } from './text-model.js';

const model = await modelOfText(
  String.raw`---- MODULE Crit ----
EXTENDS FiniteSets, Naturals
VARIABLE inside
Init == inside = {}
Enter(p) == p \notin inside /\ inside' = inside \cup {p}
Leave(p) == p \in inside /\ inside' = inside \ {p}
Try(p) == inside' \in {inside, inside \cup {p}}
Next == \E p \in {"a", "b", "c", "d"} : Enter(p) \/ Leave(p) \/ Try(p)
Exclusive == Cardinality(inside) <= 1
====`,
  'INIT Init NEXT Next INVARIANT Exclusive',
);

type Call = readonly [action: string, process: string, start: number, end: number];

const header = { trace: 1, spec: 'Crit', order: 'interval' };

function eventsOf(calls: readonly Call[]): readonly object[] {
  const counts = new Map<string, number>();
  return calls.map(([action, process, start, end]) => {
    const seq = counts.get(process) ?? 0;
    counts.set(process, seq + 1);
    return { process, seq, start, end, action, params: [process] };
  });
}

function check(calls: readonly Call[], options: SearchOptions = {}): TraceReport {
  return reportTrace(traceOfLines(header, eventsOf(calls)), model, ['run'], { ...options });
}

const handover: readonly Call[] = [
  ['Enter', 'a', 10, 11],
  ['Enter', 'b', 20, 31],
  ['Leave', 'a', 30, 32],
  ['Leave', 'b', 40, 41],
];

const intrusion: readonly Call[] = [
  ['Enter', 'b', 10, 11],
  ['Enter', 'c', 20, 21],
  ['Leave', 'c', 25, 26],
  ['Leave', 'b', 30, 31],
  ['Enter', 'a', 15, 35],
  ['Leave', 'a', 40, 41],
];

function randomCalls(rng: Random): readonly Call[] {
  return ['a', 'b', 'c', 'd'].flatMap((process, lane) => {
    let tick = rng.below(12);
    // No two times are equal.
    const after = (ticks: number): number => 4 * (tick += 1 + rng.below(ticks)) + lane;
    return [0, 1].flatMap((): Call[] => [
      ['Enter', process, after(9), after(16)],
      ['Leave', process, after(3), after(4)],
    ]);
  });
}

/** Over all orders that keep the invariant, the latest time by which a call has ended without being taken. */
function failureTime(rest: readonly Call[], isHeld = false): number {
  const due = Math.min(...rest.map((call) => call[3]));
  const allowed = rest.filter(([action, , start]) => start < due && (action === 'Leave') === isHeld);
  return Math.max(
    due,
    ...allowed.map((call) =>
      failureTime(
        rest.filter((other) => other !== call),
        !isHeld,
      ),
    ),
  );
}

describe.each([
  { search: 'depth first', options: {} },
  { search: 'breadth first', options: { patience: 0 } },
])('a lock, searched $search', ({ options }) => {
  it('conforms if one order keeps the invariant', () => {
    expect(check(handover, options).verdict).toBe('conforms');
  });

  it('is inconclusive if an outcome that was not logged decides', () => {
    expect(check([...handover, ['Try', 'c', 35, 36]], options).invariants).toMatchObject([
      { status: 'unknown' },
    ]);
    expect(check([...handover, ['Try', 'c', 45, 46]], options).verdict).toBe('conforms');
  });

  it('blames the intruder, and not a process that waits', () => {
    const explanation = { event: { line: 3 }, state: { inside: '{"b", "c"}' } };
    expect(check(intrusion, options).invariants).toMatchObject([
      { status: 'violated', line: 3, explanation },
    ]);
    expect(
      check(
        intrusion.filter(([, process]) => process !== 'c'),
        options,
      ).verdict,
    ).toBe('conforms');
  });

  it('leaves a waiting process out even if it could have entered first', () => {
    const calls = intrusion.with(0, ['Enter', 'b', 10, 22]);
    expect(check(calls, options).invariants).toMatchObject([
      { line: 2, explanation: { state: { inside: '{"b", "c"}' } } },
    ]);
  });

  it('agrees with a search of every order', () => {
    const verdicts = Array.from({ length: 50 }, (_, seed) => {
      const calls = randomCalls(random(seed));
      const time = failureTime(calls);
      const line = 2 + calls.findIndex((call) => call[3] === time);
      const { verdict, invariants = [] } = check(calls, options);
      expect(invariants, `seed ${seed}`).toMatchObject(
        time === Infinity ? [] : [{ line, explanation: { event: { line } } }],
      );
      return verdict;
    });
    expect(new Set(verdicts)).toEqual(new Set(['conforms', 'diverges']));
  });
});

it.each([
  { heard: 0, verdict: 'could not tell' },
  { heard: 1, verdict: 'diverges' },
])('$verdict with clocks, if the holder had heard $heard other entries', ({ heard, verdict }) => {
  const clocks = [{ a: 1 }, { a: 1, b: 1 }, { a: 2, ...(heard > 0 && { b: heard }) }, { a: 1, b: 2 }];
  const events = eventsOf(handover).map((event, i) => ({
    ...event,
    start: undefined,
    end: undefined,
    clock: clocks[i],
  }));
  const trace = traceOfLines({ ...header, order: 'clock' }, events);
  expect(reportTrace(trace, model, ['run']).verdict).toBe(verdict);
});

it('finds an order for an instance of a partitioned log', () => {
  const reportOf = (calls: readonly Call[]): TraceReport =>
    reportTrace(partitionedTrace(header, [eventsOf(calls)]), model, ['run']);
  expect(reportOf(handover).verdict).toBe('conforms');
  expect(reportOf(intrusion).instances).toMatchObject({
    diverging: 1,
    inconclusive: 0,
    reports: [{ invariants: [{ line: 3 }] }],
  });
});
