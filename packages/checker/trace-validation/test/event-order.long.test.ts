import { randomNumbers } from '@synod/spec/internal';
import { describe, expect, it } from 'vitest';
import { readMappedLog, streamMappedBatches } from '../src/mapping/read-log.js';
import { orderEvents } from '../src/order.js';
import { joinTraces } from '../src/read/join.js';
import type { TraceReport } from '../src/report/report.js';
import { reportTrace } from '../src/run/check-trace.js';
import type { Trace } from '../src/trace.js';
import { log, mapping, rejectionOf } from './mapping-log.js';
import { modelOfText, traceOfLines } from './text-model.js';

const lock = await modelOfText(
  `---- MODULE Spec ----
VARIABLE holder
Init == holder = "none"
Acquire(c) == holder = "none" /\\ holder' = c
Release(c) == holder = c /\\ holder' = "none"
Next == \\E c \\in {"a", "b"} : Acquire(c) \\/ Release(c)
====`,
  'INIT Init NEXT Next',
);

const lines = [
  { when: { '$.name': ['Acquire', 'Release'] }, action: '$.name', params: ['$.c'] },
  { ignore: true },
];

/** Reads one log, or several as with `--together`. */
async function read(fields: object, ...logs: readonly (readonly unknown[])[]): Promise<Trace> {
  const compiled = mapping({ lines, ...fields });
  if (logs.length === 1) return readMappedLog(compiled, log(...(logs[0] ?? [])));
  const shared = { part: true, counts: new Map<string, number>(), usedRules: new Set<string>() };
  const parts: Trace[] = [];
  for (const [i, records] of logs.entries())
    parts.push(await readMappedLog(compiled, { ...log(...records), ...shared, file: `log${i}` }));
  return joinTraces(parts);
}

function report(trace: Trace, isAllowed = false): TraceReport {
  return reportTrace(trace, lock, ['log'], { allow: isAllowed ? ['skipped-lines'] : [] });
}

async function verdict(...args: Parameters<typeof read>): Promise<string> {
  return report(await read(...args)).verdict;
}

const acquire = (c: string, t: unknown, more: object = {}): object => ({ name: 'Acquire', c, t, ...more });
const release = (c: string, t: unknown, more: object = {}): object => ({ name: 'Release', c, t, ...more });

describe('orderBy', () => {
  const byTime = { orderBy: '$.t' };

  it.each<[string, (n: number) => unknown]>([
    ['numbers', (n) => n / 10],
    ['nanoseconds in a string', (n) => `177244284703000000${n}`],
    ['seconds in a string', (n) => `1772442847.03000000${n}`],
    ['timestamps', (n) => `2026-03-02T${10 + n}:14:07.00000000${n}+0${n}:00`],
  ])('orders events by %s, exactly', async (_, t) => {
    expect(await verdict(byTime, [release('a', t(2)), acquire('a', t(1))])).toBe('conforms');
    const overlap = [acquire('a', t(1)), release('a', t(3)), acquire('b', t(2))];
    expect(report(await read(byTime, overlap))).toMatchObject({
      verdict: 'diverges',
      order: 'total',
      divergence: { first: { line: 3 } },
    });
    expect(await verdict(byTime, overlap.slice(2), overlap.slice(0, 2))).toBe('diverges');
  });

  it('does not round nanoseconds that are JSON numbers', async () => {
    const at = (record: object, n: number): string =>
      JSON.stringify(record).replace('0', `177244284703000000${n}`);
    expect(await verdict(byTime, [at(acquire('a', 0), 2), at(release('a', 0), 1)])).toBe('diverges');
  });

  it('keeps the line order of equal timestamps only within one process and file', async () => {
    const [first, second, third] = [acquire('a', 1), acquire('b', 2), release('a', 2)];
    expect(await verdict(byTime, [first, second, third])).toBe('diverges');
    expect(await verdict(byTime, [first, third, second])).toBe('conforms');
    expect(await verdict({ ...byTime, every: { process: '$.c' } }, [first, second, third])).toBe('conforms');
    expect(await verdict(byTime, [second], [first, third])).toBe('conforms');
    expect(await verdict({ ...byTime, every: { process: 'p' } }, [second], [first, third])).toBe('conforms');
    expect(await verdict(byTime, [first, second, third], [release('b', 2)])).toBe('diverges');
    // Two logs that were concatenated.
    expect(await verdict(byTime, [second, first, third])).toBe('conforms');
  });

  it('reads a log that is newest first', async () => {
    const run = [acquire('a', 1), release('a', 2), acquire('b', 2), release('b', 3)];
    expect(await verdict(byTime, run.toReversed())).toBe('conforms');
  });

  it('recognizes a repeated step that overlaps the original', async () => {
    const spans = { orderBy: { start: '$.t', end: '$.end' } };
    const twice = [acquire('a', 1, { end: 3 }), acquire('a', 2, { end: 4 })];
    expect(await verdict(spans, twice)).toBe('diverges');
    expect(await verdict({ ...spans, repeatable: ['Acquire'] }, twice)).toBe('conforms');
  });

  it('is inconclusive if a corrupt line after the divergence may hold an earlier event', async () => {
    const trace = await read(byTime, [release('a', 2), '{"name":"Acquire","c":"a","t":NaN}']);
    expect(report(trace, true).verdict).toBe('could not tell');
  });

  it('streams the events in time order', async () => {
    const { header, events } = streamMappedBatches(
      mapping({ lines, ...byTime }),
      log(release('a', 2), acquire('a', 1)),
    );
    const streamed: unknown[] = [];
    for await (const { action, seq } of events) streamed.push([action, seq]);
    expect([header.order, ...streamed]).toEqual(['interval', ['Acquire', 0], ['Release', 1]]);
  });

  it.each<[object, object, string]>([
    [byTime, { name: 'Acquire', c: 'a' }, 'log:1: $.t is missing'],
    [{ orderBy: { '#from': '$.x', optional: true } }, acquire('a', 1), 'needs this value for start'],
    [byTime, acquire('a', 'noon'), '"noon" is not a timestamp'],
    [
      { orderBy: { start: '$.t', end: '$.end' } },
      acquire('a', 2, { end: 1 }),
      'starts at 2, after its end at 1',
    ],
    [{ orderBy: 't' }, {}, 'orderBy: expected the path of a timestamp'],
    [{ orderBy: { start: '$.t' } }, {}, 'orderBy: expected the path of a timestamp'],
    [{ ...byTime, order: 'clock' }, {}, 'cannot be combined with "order"'],
    [{ ...byTime, every: { seq: '$.n' } }, {}, 'cannot be combined with "seq"'],
  ])('rejects %j for %j', async (fields, record, message) => {
    expect(await rejectionOf(() => read(fields, [record]))).toContain(message);
  });

  it('gives exactly the documented order for random logs', async () => {
    const random = randomNumbers(1);
    const below = (n: number): number => Math.floor(random() * n);
    for (let round = 0; round < 60; round++) {
      const logs = Array.from({ length: 1 + below(3) }, (_, file) =>
        // The first two times advance, so that the log is not newest first.
        Array.from({ length: 8 }, (__, i) => {
          const t = i < 2 ? i : below(3);
          return { name: 'Acquire', c: 'ab'[below(2)], t, end: t + Number(below(4) === 0), file, i };
        }),
      );
      const fields = { orderBy: { start: '$.t', end: '$.end' }, every: { process: '$.c' } };
      const order = orderEvents(await read(fields, ...logs));
      const all = order.logs.flatMap((events, process) =>
        events.map(({ place: { file = '', line = 0 } }, index) => {
          const record = logs[Number(file.slice(3))]?.[line - 1] as (typeof logs)[number][number];
          return { ...record, process, index };
        }),
      );
      const pairs = all.flatMap((a) => all.map((b) => [a, b] as const));
      const wrong = pairs.filter(([a, b]) => {
        const between = (logs[a.file] ?? []).slice(a.i, b.i + 1).filter(({ c }) => c === a.c);
        const isBurst =
          a.file === b.file &&
          a.c === b.c &&
          a.i < b.i &&
          between.every(({ t, end }) => t === a.t && end === t);
        return (order.needs(b.process, b.index)[a.process] as number) > a.index !== (a.end < b.t || isBurst);
      });
      expect(wrong).toEqual([]);
    }
  });
});

describe('OTLP', () => {
  const otlp = { split: '$.resourceSpans[*].scopeSpans[*].spans[*]' };
  const nanos = (ms: number): string => `17724428470${ms}000000`;
  const span = (name: string, c: string, start: number, end = start + 1): object => ({
    name,
    c,
    startTimeUnixNano: nanos(start),
    endTimeUnixNano: nanos(end),
  });
  const batch = (...spans: readonly object[]): object => ({ resourceSpans: [{ scopeSpans: [{ spans }] }] });
  const overlap = [
    batch(span('Acquire', 'a', 10), span('Release', 'a', 30)),
    batch(span('Acquire', 'b', 20), span('Release', 'b', 40)),
  ];
  const late = [batch(span('Release', 'a', 30)), batch(span('Acquire', 'a', 10))];

  it('orders spans by time unless the mapping sets an order', async () => {
    expect(await verdict(otlp, overlap)).toBe('diverges');
    expect(await verdict(otlp, late)).toBe('conforms');
    expect(await verdict({ ...otlp, order: 'total' }, late)).toBe('diverges');
  });

  it('lets a step take effect anywhere within its span', async () => {
    const waiting = [span('Acquire', 'b', 15, 32), span('Acquire', 'a', 10), span('Release', 'a', 30, 35)];
    expect(await verdict(otlp, [batch(...waiting)])).toBe('conforms');
  });

  it('counts the spans of a sequential process in time order', async () => {
    const time = (side: string): object => ({ '#from': `$.${side}TimeUnixNano`, as: 'int' });
    const every = { process: '$.c', seq: 'count', start: time('start'), end: time('end') };
    const interval = { ...otlp, order: 'interval', every };
    expect(await verdict(interval, late)).toBe('conforms');
    expect(await verdict(interval, overlap)).toBe('diverges');
    expect(await verdict(interval, [batch(span('Acquire', 'a', 20), span('Release', 'a', 10, 30))])).toBe(
      'conforms',
    );
  });

  it('orders log records by their time, or else by the time at which they were observed', async () => {
    const logRecords = [
      { name: 'Release', c: 'a', timeUnixNano: '0', observedTimeUnixNano: nanos(30) },
      { name: 'Acquire', c: 'a', timeUnixNano: nanos(20), observedTimeUnixNano: nanos(40) },
    ];
    const split = '$.resourceLogs[*].scopeLogs[*].logRecords[*]';
    expect(await verdict({ split }, [{ resourceLogs: [{ scopeLogs: [{ logRecords }] }] }])).toBe('conforms');
  });

  it('keeps the line order if no span has a time, but not if only some have', async () => {
    const untimed = [batch({ name: 'Release', c: 'a' }), batch({ name: 'Acquire', c: 'a' })];
    expect(await verdict(otlp, untimed)).toBe('diverges');
    expect(await verdict(otlp, untimed.toReversed())).toBe('conforms');
    expect(await rejectionOf(() => read(otlp, [...late, ...untimed]))).toContain(
      'log:3: this record has no timestamp',
    );
  });
});

describe('a total order', () => {
  const steps = [
    { process: 'a', seq: 0, action: 'Acquire', params: ['a'] },
    { process: 'a', seq: 1, action: 'Release', params: ['a'] },
    { process: 'b', seq: 0, action: 'Acquire', params: ['b'] },
  ];
  const traceWith = (stamps: readonly object[], events: readonly object[] = steps): Trace =>
    traceOfLines(
      { trace: 1, spec: 'Spec' },
      events.map((event, i) => ({ ...event, ...stamps[i] })),
    );
  const times = (...pairs: readonly number[][]): object[] => pairs.map(([start, end]) => ({ start, end }));
  const clocks = (...vectors: readonly object[]): object[] => vectors.map((clock) => ({ clock }));

  it.each([
    [times([1, 2], [7, 8], [4, 5]), /line 4 precedes line 3 by its timestamps.*"order": "interval"/],
    [
      clocks({ a: 1 }, { a: 2, b: 1 }, { a: 1, b: 1 }),
      /line 4 precedes line 3 by its vector clock.*"order": "clock"/,
    ],
    [clocks({ a: 2 }, { a: 1 }, { b: 1 }), /line 3 precedes line 2 by its vector clock/],
  ])('that %j contradicts is reported', (stamps, message) => {
    const trace = traceWith(stamps);
    const warnings = [expect.stringMatching(message)];
    expect(report(trace, true)).toMatchObject({ verdict: 'conforms', warnings });
    expect(report(trace)).toMatchObject({
      verdict: 'could not tell',
      reason: expect.stringMatching(message),
    });
  });

  it.each([
    [times([1, 2], [7, 8], [4, 7])],
    [times([5, 5], [5, 5], [5, 5])],
    [clocks({ a: 1 }, { a: 2 }, { b: 1 })],
    [clocks({ a: 1 }, { a: 1 }, { a: 1, b: 1 })],
  ])('that %j allows is not', (stamps) => {
    expect(report(traceWith(stamps))).toMatchObject({ verdict: 'conforms', warnings: [] });
  });

  it('makes a divergence inconclusive, because the order may have caused it', () => {
    const trace = traceWith(times([1, 2], [7, 8], [4, 5]), [steps[0], steps[2], steps[1]] as object[]);
    expect([report(trace, true).verdict, report(trace).verdict]).toEqual([
      'could not tell',
      'could not tell',
    ]);
  });
});

describe('a vector clock that counts ignored lines', () => {
  const every = { process: '$.c', seq: 'count', clock: '$.t' };
  const byClock = { order: 'clock', every };
  const other = (c: string, t: object): object => ({ name: 'message', c, t });
  const a = [acquire('a', { a: 1 }), release('a', { a: 2 }), other('a', { a: 3 })];
  const relay = [other('r', { a: 3, r: 1 }), other('r', { a: 3, r: 2 })];
  const b = [other('b', { a: 3, r: 2, b: 1 }), acquire('b', { a: 3, r: 2, b: 2 })];

  it('conforms, even if a process has only ignored lines', async () => {
    expect(await verdict(byClock, [...b, ...relay, ...a])).toBe('conforms');
    expect(await verdict(byClock, b, relay, a)).toBe('conforms');
    const inRules = { order: 'clock', lines: [{ ...lines[0], ...every }, lines[1]] };
    expect(await verdict(inRules, b, relay, a)).toBe('conforms');
  });

  it('keeps the causality that passes through them', async () => {
    const holding = [acquire('a', { a: 1 }), other('a', { a: 3 })];
    const brief = [...b, release('b', { a: 3, r: 2, b: 3 })];
    expect(await verdict(byClock, brief, relay, holding)).toBe('diverges');
    expect(await verdict(byClock, [acquire('b', { b: 1 }), release('b', { b: 2 })], relay, holding)).toBe(
      'could not tell',
    );
  });

  it.each([
    [[b, relay, a.slice(0, 2)], 'depends on event 3 of process "a", but its last event in the trace is 2'],
    [[b, relay.slice(0, 1), a], 'depends on event 2 of process "r", but its last event in the trace is 1'],
    [[b, a], 'depends on event 2 of process "r", but the trace has no events of that process'],
    [[b.slice(0, 1), a], 'log0:1: clock: this line depends on event 2 of process "r"'],
  ])('still notices a truncated or missing file (%#)', async (logs, message) => {
    expect(report(await read(byClock, ...logs))).toMatchObject({
      verdict: 'could not tell',
      reason: expect.stringContaining(message),
    });
  });

  it('rejects logs without any event', async () => {
    expect(await rejectionOf(() => read(byClock, relay, a.slice(2)))).toContain('produces no events');
  });
});
