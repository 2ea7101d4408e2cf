import { describe, expect, it } from 'vitest';
import { ticksTrace } from '../test/ticks-trace.js';
import { traceLines } from './events.js';
import { orderEvents } from './order.js';
import { readExecutionSync } from './read/any-format-sync.js';

function clocked(process: string, seq: number, clock: object): object {
  return { action: 'Tick', process, seq, clock };
}

function timed(process: string, seq: number, start: number, end: number): object {
  return { action: 'Tick', process, seq, start, end };
}

describe('the order of events', () => {
  it('is line order unless the header specifies another', async () => {
    const order = orderEvents(await ticksTrace([{ action: 'Tick' }, { action: 'Strike' }]));
    expect(order.processes).toEqual(['']);
    expect(order.logs[0]?.map(({ action }) => action)).toEqual(['Tick', 'Strike']);
    expect(order.needs(0, 1)).toEqual([1]);
  });

  it('by clocks: an event depends on exactly the events that its vector clock covers', async () => {
    const events = [
      clocked('q', 1, { q: 2, p: 2 }),
      clocked('p', 0, { p: 2 }),
      clocked('q', 0, { q: 1 }),
      clocked('p', 1, { p: 3, q: 1 }),
    ];
    const order = orderEvents(await ticksTrace(events, { order: 'clock' }));
    expect(order.processes).toEqual(['p', 'q']);
    expect(order.logs.map((log) => log.map(({ place }) => place.line))).toEqual([
      [3, 5],
      [4, 2],
    ]);
    expect(order.needs(0, 0)).toEqual([0, 0]);
    expect(order.needs(0, 1)).toEqual([1, 1]);
    expect(order.needs(1, 1)).toEqual([1, 1]);
  });

  it.each([
    [{ q: 1, r: 1 }, 'depends on event 1 of process "r", but the trace has no events of that process'],
    [{ q: 1, p: 3 }, 'depends on event 3 of process "p", but its last event in the trace is 2'],
  ])('by clocks: rejects the clock %j, which refers to a missing event', async (clock, message) => {
    const trace = await ticksTrace([clocked('p', 0, { p: 2 }), clocked('q', 0, clock)], { order: 'clock' });
    expect(() => orderEvents(trace)).toThrow(message);
  });

  it('by clocks: accepts the entry 0 for a process without events', async () => {
    const trace = await ticksTrace([clocked('p', 0, { p: 1, idle: 0 })], { order: 'clock' });
    expect(orderEvents(trace).processes).toEqual(['p']);
  });

  it('by timestamps: an event depends on those that ended strictly before it started', async () => {
    const events = [timed('p', 0, 0, 5), timed('p', 1, 6, 8), timed('q', 0, 5, 9), timed('q', 1, 9, 9)];
    const order = orderEvents(await ticksTrace(events, { order: 'interval' }));
    expect(order.needs(1, 0)).toEqual([0, 0]);
    expect(order.needs(1, 1)).toEqual([2, 1]);
    expect(order.needs(0, 1)).toEqual([1, 0]);
  });

  it('by timestamps: depending on an event implies depending on the earlier events of its process', async () => {
    // The first event of p ends late. The second follows it by seq, and ends before q starts.
    const events = [timed('p', 0, 0, 9), timed('p', 1, 1, 2), timed('q', 0, 5, 6)];
    const order = orderEvents(await ticksTrace(events, { order: 'interval' }));
    expect(order.needs(1, 0)).toEqual([2, 0]);
  });

  it.each([
    ['nanoseconds since 1970', (time: number) => `1772442847500000${String(time).padStart(3, '0')}`],
    [
      'seconds with nine decimal places',
      (time: number) => `1772442847.500000${String(time).padStart(3, '0')}`,
    ],
    [
      'nanoseconds with an exponent',
      (time: number) => `1.772442847500000${String(time).padStart(3, '0')}e18`,
    ],
  ])('by timestamps: keeps the full precision of %s', (_, write) => {
    const times = [
      ['p', 0, 0, 50],
      ['q', 0, 50, 99],
      ['q', 1, 100, 100],
      ['r', 0, 51, 101],
    ] as const;
    const dependenciesOf = (text: (time: number) => string): unknown => {
      const lines = times.map(
        ([process, seq, start, end]) =>
          `{"action":"Tick","process":"${process}","seq":${seq},"start":${text(start)},"end":${text(end)}}`,
      );
      const trace = readExecutionSync(
        `{"trace":1,"spec":"S","order":"interval"}\n${lines.join('\n')}`,
        'log',
      );
      const order = orderEvents(trace);
      // A shrunk trace is written out again, and must keep all digits.
      const reread = readExecutionSync(traceLines(trace).join('\n'), 'log');
      expect(reread.events.map(({ exact }) => exact)).toEqual(trace.events.map(({ exact }) => exact));
      return order.logs.map((log, process) => log.map((__, index) => order.needs(process, index)));
    };
    expect(dependenciesOf(write)).toEqual(dependenciesOf(String));
  });

  it('is rejected if clocks contradict each other', async () => {
    const events = [clocked('p', 0, { p: 1, q: 1 }), clocked('q', 0, { q: 1, p: 1 })];
    const trace = await ticksTrace(events, { order: 'clock' });
    expect(() => orderEvents(trace)).toThrow('event 0 of q each precede the other');
  });

  it('names two events of the cycle, not an event that only depends on it', async () => {
    const events = [
      clocked('a', 0, { a: 1, p: 1 }),
      clocked('p', 0, { p: 1, q: 1 }),
      clocked('q', 0, { q: 1, p: 1 }),
    ];
    const trace = await ticksTrace(events, { order: 'clock' });
    expect(() => orderEvents(trace)).toThrow(
      expect.objectContaining({
        message: expect.stringContaining('this event and event 0 of q'),
        place: trace.events[1]?.place,
      }),
    );
  });

  it('is rejected if timestamps contradict seq', async () => {
    const trace = await ticksTrace([timed('p', 0, 5, 6), timed('p', 1, 1, 2)], { order: 'interval' });
    expect(() => orderEvents(trace)).toThrow('started after a later event of the same process had ended');
  });
});
