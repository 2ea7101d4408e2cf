import { describe, expect, it } from 'vitest';
import { fileOf, observedJson, rejectionOf } from '../../test/traces.js';
import type { Trace } from '../trace.js';
import { joinTraces } from './join.js';
import { readTrace } from './parser.js';

const event = (process: string, seq: number, ownClock: number = seq + 1): object => ({
  action: 'A',
  process,
  seq,
  clock: { [process]: ownClock },
});

/** Reads one file of a multi-file trace, with the given header fields and events. */
function part(file: string, header: object, ...events: readonly object[]): Promise<Trace> {
  const lines = [{ trace: 1, spec: 'P', order: 'clock', ...header }, ...events].map((line) =>
    JSON.stringify(line),
  );
  return readTrace({ chunks: [fileOf(...lines)], file, part: true });
}
const join = async (...parts: readonly Promise<Trace>[]): Promise<Trace> =>
  joinTraces(await Promise.all(parts));
const numberingHint = 'Events are numbered from 0, without gaps or duplicates.';

describe('joined traces', () => {
  it('have one header and all events, file by file', async () => {
    const { header, events } = await join(
      part('one', { hidden: ['H', 'I'], model: 'M', init: { x: 1, m: { a: 0 } } }, event('a', 0)),
      part('two', { hidden: ['I', 'J'], init: { m: { b: 0 } } }, event('b', 0), event('a', 1)),
    );
    expect(events.map(({ place }) => `${place.file}:${place.line}`)).toEqual(['one:2', 'two:2', 'two:3']);
    expect(header).toMatchObject({ spec: 'P', order: 'clock', hidden: ['H', 'I', 'J'], model: 'M' });
    expect(observedJson(header.init)).toEqual({ x: 1, m: { a: 0, b: 0 } });
  });

  it('may be a single file', async () => {
    expect((await join(part('one', {}, event('a', 0)))).events).toHaveLength(1);
    expect(await rejectionOf(() => joinTraces([]))).toBe('There are no traces to join.');
  });

  it('have no model if they name several', async () => {
    const models = async (...names: string[]): Promise<unknown> =>
      (await join(...names.map((model, i) => part(model, { model }, event(`p${i}`, 0))))).header.model;
    expect([await models('M', 'M'), await models('M', 'N')]).toEqual(['M', undefined]);
  });

  it('may encode the same constants differently', async () => {
    const constants = [
      { V: ['v1', 'v2'], Q: [['a', 'b'], ['c']], N: 3 },
      { N: { '#bigint': '3' }, Q: { '#set': [['c'], { '#set': ['b', 'a'] }] }, V: ['v2', 'v1'] },
    ];
    const parts = constants.map((values, i) => part(`${i}`, { constants: values }, event(`p${i}`, 0)));
    expect((await join(...parts)).header.constants.get('V')).toEqual(['v1', 'v2']);
  });

  it('keep the warnings of each file', async () => {
    const truncated = readTrace({
      chunks: [fileOf('{"trace":1,"spec":"P","order":"clock"}', JSON.stringify(event('b', 0))), '{"'],
      file: 'two',
    });
    expect((await join(part('one', {}, event('a', 0)), truncated)).warnings).toEqual([
      expect.stringMatching(/^two:3: skipped the last line/),
    ]);
  });
});

describe('incompatible files are rejected', () => {
  const agree = 'all files of one run must agree.';
  it.each<[string, object, object, string]>([
    ['modules', {}, { spec: 'Q' }, `two:1: spec: Q here, but P in one; ${agree}`],
    ['orders', {}, { order: 'interval' }, `two:1: order: "interval" here, but "clock" in one; ${agree}`],
    [
      'constants',
      { constants: { N: 3 } },
      { constants: { N: 4 } },
      `two:1: constants.N: 4 here, but 3 in one; ${agree}`,
    ],
    [
      'sets',
      { constants: { V: ['a'] } },
      { constants: { V: ['a', 'b'] } },
      `two:1: constants.V: {"a", "b"} here, but {"a"} in one; ${agree}`,
    ],
    [
      'constants, given only in the first file',
      { constants: { N: 3 } },
      {},
      `two:1: constants.N: not set here, but 3 in one; ${agree}`,
    ],
    [
      'constants, given only in the second file',
      {},
      { constants: { N: 3 } },
      `two:1: constants.N: 3 here, but not set in one; ${agree}`,
    ],
    [
      'initial states',
      { init: { x: { a: 1 } } },
      { init: { x: { b: 1, a: 2 } } },
      'two:1: init.x: contradicts one.',
    ],
  ])('different %s', async (_, one, two, message) => {
    const timedEvent = { process: 'b', seq: 0, start: 0, end: 0, action: 'A', clock: { b: 1 } };
    expect(await rejectionOf(() => join(part('one', one, event('a', 0)), part('two', two, timedEvent)))).toBe(
      message,
    );
  });

  it('several totally ordered files', async () => {
    const parts = ['one', 'two'].map((file) => part(file, { order: 'total' }, event(file, 0)));
    expect(await rejectionOf(() => join(...parts))).toBe(
      'two:1: order: with "total", the steps of this file and of one cannot be ordered. Logs of several processes need "clock" or "interval", or "orderBy" in their mapping. For the parts of a rotated log, set "rotation" in the mapping, or use "cat OLDER NEWER | synod validate -".',
    );
  });

  it('contradicting initial states, naming the right file', async () => {
    const inits = [{ x: {} }, { x: { a: 1 } }, { x: { b: 1 } }, { x: { a: 2 } }];
    const parts = inits.map((init, i) => part(`${i}`, { init }, event(`p${i}`, 0)));
    expect(await rejectionOf(() => join(...parts))).toBe('3:1: init.x: contradicts 1.');
  });
});

describe('a process whose events are in several files', () => {
  it('is joined by seq, in any order of files', async () => {
    const old = part('old', {}, event('a', 0), event('a', 1), event('b', 0));
    const recent = part('new', {}, event('a', 2), event('a', 3));
    for (const parts of [[old, recent] as const, [recent, old] as const]) {
      expect((await join(...parts)).events).toHaveLength(5);
    }
  });

  it.each<[string, object[], object[], string]>([
    [
      'repeats a seq',
      [event('a', 0), event('a', 1)],
      [event('a', 1)],
      `two:2: seq: process a repeats 1 (one:3); expected 2. ${numberingHint}`,
    ],
    [
      'repeats an out-of-order seq',
      [event('b', 0), event('a', 3)],
      [event('a', 3)],
      `two:2: seq: process a repeats 3 (one:3); expected 0. ${numberingHint}`,
    ],
    [
      'has a gap',
      [event('a', 0)],
      [event('a', 2)],
      `two:2: seq: process a jumps from 0 (one:2) to 2; expected 1. ${numberingHint}`,
    ],
    [
      'does not start at 0',
      [event('b', 0)],
      [event('a', 2)],
      `two:2: seq: process a starts at 2; expected 0. ${numberingHint}`,
    ],
    [
      'has decreasing clocks',
      [event('a', 0, 5)],
      [event('a', 1, 4)],
      "two:2: clock: process a's own entry is 4 at seq 1, after 5 at seq 0 (one:2); it must increase with every event.",
    ],
  ])('is rejected if it %s', async (_, one, two, message) => {
    expect(await rejectionOf(() => join(part('one', {}, ...one), part('two', {}, ...two)))).toBe(message);
  });

  it('is checked only after joining', async () => {
    expect((await part('one', {}, event('a', 7))).events).toHaveLength(1);
    const alone = readTrace({
      chunks: [fileOf('{"trace":1,"spec":"P","order":"clock"}', JSON.stringify(event('a', 7)))],
      file: 'one',
    });
    expect(await rejectionOf(() => alone)).toMatch(/starts at 7/);
  });
});
