import { describe, expect, it } from 'vitest';
import { fileOf, rejectionOf } from '../../test/traces.js';
import { readTrace } from './parser.js';

const read = (order: string, ...events: readonly object[]): ReturnType<typeof readTrace> => {
  const lines = events.map((event) => JSON.stringify({ action: 'A', ...event }));
  const chunks = [fileOf(JSON.stringify({ trace: 1, spec: 'P', order }), ...lines)];
  return readTrace({ chunks, file: 'log' });
};
const numberingHint = 'Events are numbered from 0, without gaps or duplicates.';

/** An event of process p or q. `ownClock` is the process's own entry in the vector clock. */
const p = (seq: number, ownClock: number = seq + 1): object => ({
  process: 'p',
  seq,
  clock: { p: ownClock },
});
const q = (seq: number, ownClock: number = seq + 1): object => ({
  process: 'q',
  seq,
  clock: { q: ownClock, p: 99 },
});

describe('in a total order', () => {
  it.each<[string, object[]]>([
    ['seq is optional', [{}, {}]],
    [
      'each process is numbered separately',
      [
        { process: 'p', seq: 0 },
        { process: 'q', seq: 0 },
        { process: 'p', seq: 1 },
      ],
    ],
    ['events without a process are numbered separately', [{ seq: 0 }, { process: 'q', seq: 0 }, { seq: 1 }]],
    ['a line without seq may use up a number', [{ seq: 0 }, {}, {}, { seq: 3 }]],
    ['a line without seq need not use up a number', [{ seq: 0 }, {}, {}, { seq: 1 }, { seq: 2 }]],
    ['clocks and times are not compared', [{ clock: { p: 2 }, start: 5, end: 3 }, { clock: { p: 1 } }]],
  ])('%s', async (_, events) => {
    expect((await read('total', ...events)).events).toHaveLength(events.length);
  });

  it.each<[string, object[], string]>([
    [
      'does not begin with 0',
      [{ process: 'p', seq: 1 }],
      `log:2: seq: process p starts at 1; expected 0. ${numberingHint}`,
    ],
    [
      'has a gap',
      [
        { process: 'p', seq: 0 },
        { process: 'q', seq: 0 },
        { process: 'p', seq: 3 },
      ],
      `log:4: seq: process p jumps from 0 (line 2) to 3; expected 1. ${numberingHint}`,
    ],
    [
      'has a gap too large for the unnumbered lines to fill',
      [{ seq: 0 }, {}, { seq: 3 }],
      `log:4: seq: the unnamed process jumps from 0 (line 2) to 3; expected 1. ${numberingHint}`,
    ],
    [
      'has a gap that only an earlier unnumbered line could fill',
      [{ seq: 0 }, {}, { seq: 1 }, { seq: 3 }],
      `log:5: seq: the unnamed process jumps from 1 (line 4) to 3; expected 2. ${numberingHint}`,
    ],
    [
      'repeats',
      [{ seq: 0 }, { seq: 0 }],
      `log:3: seq: the unnamed process goes back from 0 (line 2) to 0; expected 1. ${numberingHint}`,
    ],
    [
      'decreases',
      [{ seq: 0 }, { seq: 1 }, { seq: 0 }],
      `log:4: seq: the unnamed process goes back from 1 (line 3) to 0; expected 2. ${numberingHint}`,
    ],
  ])('a seq that %s is rejected', async (_, events, message) => {
    expect(await rejectionOf(() => read('total', ...events))).toBe(message);
  });
});

describe('in clock order', () => {
  it('the lines of a process may come in any order', async () => {
    const events = [q(1), p(2, 7), p(0, 2), q(0), p(1, 3)];
    expect((await read('clock', ...events)).events).toHaveLength(5);
  });

  const expectedMessage = 'with "order": "clock", every event needs process, seq and clock.';
  it.each<[string, object[], string]>([
    ['no process', [{ seq: 0, clock: {} }], `log:2: process: ${expectedMessage}`],
    ['no seq', [{ process: 'p', clock: { p: 1 } }], `log:2: seq: ${expectedMessage}`],
    ['no clock', [p(0), { process: 'p', seq: 1 }], `log:3: clock: ${expectedMessage}`],
    [
      'no entry for its own process',
      [{ process: 'p', seq: 0, clock: { q: 1 } }],
      'log:2: clock: missing the entry for "p", the process that logged the event.',
    ],
    [
      'no entry for a process named after an Object.prototype property',
      [{ process: 'toString', seq: 0, clock: { q: 1 } }],
      'log:2: clock: missing the entry for "toString", the process that logged the event.',
    ],
    [
      'a local clock entry that does not advance',
      [p(0, 4), p(1, 4)],
      "log:3: clock: process p's own entry is 4 at seq 1, after 4 at seq 0 (line 2); it must increase with every event.",
    ],
    [
      'a local clock entry that decreases',
      [q(0), p(1, 3), p(0, 4)],
      "log:3: clock: process p's own entry is 3 at seq 1, after 4 at seq 0 (line 4); it must increase with every event.",
    ],
    [
      'a seq that starts above 0',
      [p(1), p(2)],
      `log:2: seq: process p starts at 1; expected 0. ${numberingHint}`,
    ],
    [
      'a gap',
      [p(0), q(0), p(4), p(3)],
      `log:5: seq: process p jumps from 0 (line 2) to 3; expected 1. ${numberingHint}`,
    ],
    ['a duplicate seq', [p(0), p(1), p(0)], `log:4: seq: process p repeats 0; expected 2. ${numberingHint}`],
    [
      'a duplicate out-of-order seq',
      [p(0), p(2), p(2)],
      `log:4: seq: process p repeats 2 (line 3); expected 1. ${numberingHint}`,
    ],
  ])('%s is rejected', async (_, events, message) => {
    expect(await rejectionOf(() => read('clock', ...events))).toBe(message);
  });

  it('a gap is detected in any line order', async () => {
    const events = Array.from({ length: 100 }, (_, seq) => p(seq));
    expect((await read('clock', ...events.toReversed())).events).toHaveLength(100);
    const gap = events.filter((_, seq) => seq !== 50).toReversed();
    expect(await rejectionOf(() => read('clock', ...gap))).toMatch(
      /process p jumps from 49 \(line 51\) to 51; expected 50/,
    );
  });
});

describe('in interval order', () => {
  const event = (seq: number, start: number, end: number): object => ({ process: 'p', seq, start, end });

  it('an event may have zero duration', async () => {
    expect((await read('interval', event(1, 5, 7), event(0, -1.5, -1.5))).events).toHaveLength(2);
  });

  it('clocks are not compared', async () => {
    const events = [4, 3].map((ownClock, seq) => ({ ...event(seq, seq, seq), clock: { p: ownClock } }));
    expect((await read('interval', ...events)).events).toHaveLength(2);
  });

  const expectedMessage = 'with "order": "interval", every event needs process, seq, start and end.';
  it.each<[string, object[], string]>([
    ['no process', [{ seq: 0, start: 0, end: 1 }], `log:2: process: ${expectedMessage}`],
    ['no seq', [{ process: 'p', start: 0, end: 1 }], `log:2: seq: ${expectedMessage}`],
    ['no start', [{ process: 'p', seq: 0, end: 1 }], `log:2: start: ${expectedMessage}`],
    ['no end', [{ process: 'p', seq: 0, start: 0 }], `log:2: end: ${expectedMessage}`],
    ['an end before the start', [event(0, 2, 1)], 'log:2: start: 2 is after "end", which is 1.'],
    [
      'a gap',
      [event(0, 0, 1), event(2, 2, 3)],
      `log:3: seq: process p jumps from 0 (line 2) to 2; expected 1. ${numberingHint}`,
    ],
  ])('%s is rejected', async (_, events, message) => {
    expect(await rejectionOf(() => read('interval', ...events))).toBe(message);
  });
});
