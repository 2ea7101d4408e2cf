import { describe, expect, it } from 'vitest';
import { memorySink, noRecorder, type RecordedEvent, recorder, type Sink } from './index.js';
import { batchingRecorder } from './recorder.js';

const header = { trace: 1, spec: 'P' } as const;
const lines = (text: string): unknown[] =>
  text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));
const failing = (error: Error): Sink => ({
  write() {
    throw error;
  },
  close() {},
});

describe('a recorder', () => {
  it('writes the header and the events at once, with sequence numbers and clocks and no other fields', () => {
    const sink = memorySink();
    const a = recorder({ process: 'a', header: { ...header, order: 'total', meta: { seed: 1 } }, sink });
    a.record({ action: 'A', params: { n: 1 }, state: { x: undefined }, line: 7 } as RecordedEvent);
    a.receive({ b: 4, a: 0 });
    a.record({ derived: { d: true }, meta: 'm' });
    expect(lines(sink.text)).toEqual([
      { trace: 1, spec: 'P', order: 'clock', meta: { seed: 1, '#dropped': ['order'] } },
      {
        meta: { '#dropped': ['line', 'state.x'] },
        process: 'a',
        seq: 0,
        clock: { a: 1 },
        action: 'A',
        params: { n: 1 },
        state: {},
      },
      { process: 'a', seq: 1, clock: { a: 2, b: 4 }, derived: { d: true }, meta: 'm' },
    ]);
  });

  it("lists a program's own `step` as dropped", () => {
    const sink = memorySink();
    const a = recorder({ process: 'a', header, sink });
    const event = { step: 3, action: 'A' };
    a.record(event);
    a.flush();
    expect(lines(sink.text)[1]).toEqual({
      process: 'a',
      seq: 0,
      clock: { a: 1 },
      action: 'A',
      meta: { '#dropped': ['step'] },
    });
  });

  it('writes no header without events, and a batch only when it is closed', () => {
    const sink = memorySink();
    recorder({ process: 'a', header, sink }).close();
    expect(sink.text).toBe('');
    const other = batchingRecorder({ process: 'a', header, sink });
    other.record({ action: 'A' });
    expect(sink.text).toBe('');
    other.close();
    expect(lines(sink.text)).toHaveLength(2);
  });

  it('stamps messages with a clock that only increases', () => {
    const a = recorder({ process: 'a', header, sink: memorySink() });
    expect(a.stamp()).toEqual({});
    a.record({ action: 'A' });
    const before = a.stamp();
    a.receive({ b: 3, c: 1 });
    a.receive({ b: 2 });
    a.receive(undefined);
    expect(before).toEqual({ a: 1 });
    expect(a.stamp()).toEqual({ a: 1, b: 3, c: 1 });
  });

  it('rejects invalid events and clocks, and stays usable', () => {
    const sink = memorySink();
    const a = recorder({ process: 'a', header, sink });
    const emptyEvent = /the event is empty/u;
    for (const event of [{}, { meta: 1 }, { params: {} }, { state: {}, derived: {} }]) {
      expect(() => a.record(event)).toThrow(emptyEvent);
    }
    const cyclic: unknown[] = [];
    cyclic.push(cyclic);
    expect(() => a.record({ action: 'A', meta: cyclic })).toThrow(
      /cannot serialize the event as JSON: .*circular/u,
    );
    for (const clock of [{ b: -1 }, { b: 0.5 }, { b: '1' }, { '': 1 }, JSON.parse('{"__proto__":1}'), [1]]) {
      expect(() => a.receive(clock as never)).toThrow(/invalid vector clock/u);
    }
    expect(() => recorder({ process: '', header, sink })).toThrow(/invalid process name ""/u);
    a.record({ action: 'A' });
    a.flush();
    expect(lines(sink.text)[1]).toMatchObject({ seq: 0, clock: { a: 1 } });
  });

  it('writes nothing after a failed write, and throws at every record and flush', () => {
    const full = new Error('full');
    const a = recorder({ process: 'a', header, sink: failing(full) });
    a.flush();
    expect(() => a.record({ action: 'A' })).toThrow(full);
    expect(() => a.record({ action: 'A' })).toThrow(full);
    expect(() => a.flush()).toThrow(full);
    expect(() => a.close()).not.toThrow();
  });

  it('reports slow flushes', () => {
    const reported: number[] = [];
    const times = [0, 10, 100, 111];
    const slow = { limit: 10, now: () => times.shift() ?? 0, onSlow: (ms: number) => reported.push(ms) };
    const a = recorder({ process: 'a', header, sink: memorySink(), slow });
    for (let i = 0; i < 2; i += 1) {
      a.record({ action: 'A' });
      a.flush();
    }
    a.flush();
    expect(reported).toEqual([11]);
  });

  it('does nothing if it is disabled', () => {
    noRecorder.record({});
    noRecorder.receive({ a: -1 });
    noRecorder.flush();
    noRecorder.close();
    expect(noRecorder.on).toBe(false);
    expect(noRecorder.stamp()).toBeUndefined();
  });
});

it.each([
  [undefined, { midRun: true }],
  [{ host: 'h' }, { host: 'h', midRun: true }],
  ['note', { value: 'note', midRun: true }],
])('markGap marks only the next event, and keeps its meta %j', (meta, marked) => {
  let text = '';
  const sink = { write: (lines: string): void => void (text += lines), close: (): void => {} };
  const trace = recorder({ process: 'p', header: { trace: 1, spec: 'S' }, sink });
  for (let i = 0; i < 3; i++) {
    trace.record({ action: 'Step', meta });
    trace.markGap?.();
  }
  trace.flush();
  const events = text.trim().split('\n').slice(1);
  expect(events.map((line) => (JSON.parse(line) as { meta?: unknown }).meta)).toEqual([meta, marked, meta]);
});
