import { describe, expect, it } from 'vitest';
import { log, mapped, mapping, rejectionOf, traced } from '../../test/mapping-log.js';
import { mapLog } from './map-log.js';
import { readMappedLog, streamMappedBatches } from './read-log.js';

const byName = (name: string, overrides: object = {}): object => ({
  when: { '$.name': name },
  action: name,
  ...overrides,
});

describe('a rule', () => {
  const line = { name: 'A', n: 1, none: null, text: 'x 7', deep: { list: ['a'] } };

  it.each([
    ['a constant', { '$.name': 'A' }, true],
    ['a different constant', { '$.name': 'B' }, false],
    ['a constant of another type', { '$.n': '1' }, false],
    ['null', { '$.none': null }, true],
    ['null, for a missing field', { '$.nothing': null }, false],
    ['an array element', { '$.deep.list[0]': 'a' }, true],
    ['a list that contains the value', { '$.n': [0, 1] }, true],
    ['a list that lacks the value', { '$.n': [0, 2] }, false],
    ['a matching regex', { '$.text': { match: '^x \\d$' } }, true],
    ['a regex that matches a substring', { '$.text': { match: ' ' } }, true],
    ['a regex applied to a number', { '$.n': { match: '^1$' } }, true],
    ['a non-matching regex', { '$.text': { match: '^y' } }, false],
    ['a regex applied to an array', { '$.deep.list': { match: 'a' } }, false],
    ['a regex applied to a missing field', { '$.nothing': { match: '' } }, false],
    ['the presence of a present field', { '$.none': { exists: true } }, true],
    ['the absence of a missing field', { '$.nothing': { exists: false } }, true],
    ['the absence of a present field', { '$.none': { exists: false } }, false],
    ['several fields that all match', { '$.n': 1, '$.name': 'A' }, true],
    ['several fields of which one differs', { '$.n': 1, '$.name': 'B' }, false],
    ['nothing', {}, true],
  ])('with a condition on %s', async (_, when, matches) => {
    const lines = [{ when, action: 'Fits' }, { action: 'Other' }].slice(
      Object.keys(when).length === 0 ? 1 : 0,
    );
    expect(await mapped({ lines }, line)).toEqual([
      { action: matches && lines.length > 1 ? 'Fits' : 'Other' },
    ]);
  });

  it('applies if it is the first that matches', async () => {
    const lines = [byName('A', { params: [1] }), byName('A', { params: [2] })];
    expect(await mapped({ lines }, line)).toEqual([{ action: 'A', params: [1] }]);
  });

  it('inherits the fields of "every" unless it overrides them', async () => {
    const commonFields = {
      process: '$.name',
      seq: '$.n',
      state: { x: 1 },
      clock: { A: 1 },
      start: 1,
      end: 2,
      derived: { d: 1 },
    };
    const overrides = { process: 'p', state: { y: 2 } };
    expect(await mapped({ every: commonFields, lines: [byName('A')] }, line)).toEqual([
      { action: 'A', ...commonFields, process: 'A', seq: 1 },
    ]);
    expect(await mapped({ every: commonFields, lines: [byName('A', overrides)] }, line)).toEqual([
      { action: 'A', ...commonFields, seq: 1, ...overrides },
    ]);
  });
});

describe('a log', () => {
  const lines = [byName('A'), byName('B')];

  it('becomes a trace whose events keep their line numbers', async () => {
    const trace = await traced({ lines }, { name: 'A' }, '', 'panic: oh', { name: 'C' }, { name: 'B' });
    expect(trace.events.map(({ action, place }) => [action, place])).toEqual([
      ['A', { file: 'log', line: 1 }],
      ['B', { file: 'log', line: 5 }],
    ]);
    expect(trace.header.spec).toBe('Spec');
    expect(trace.warnings).toEqual([
      'log: line 3 was skipped (not JSON)',
      'log: line 4 was skipped (no matching rule in m.json); if this is intended, add a final rule {"ignore": true}',
    ]);
  });

  it('produces warnings for skipped lines and unused rules', async () => {
    const trace = await traced(
      { lines: [...lines, byName('X')] },
      { name: 'A' },
      1,
      [],
      'a',
      'b',
      '{"name":',
    );
    expect(trace.warnings).toEqual([
      'log: 2 lines (2, 3) were skipped (no matching rule in m.json); if this is intended, add a final rule {"ignore": true}',
      'log: 3 lines (4, 5, 6) were skipped (not JSON)',
      'log: no line matches rule 2 (B), rule 3 (X) of m.json',
    ]);
  });

  it('produces no warning for ignored lines', async () => {
    const ignoring = [...lines, { when: { '$.name': 'never' }, ignore: true }, { ignore: true }];
    const { warnings, events } = await traced(
      { lines: ignoring },
      { name: 'A' },
      { name: 'B' },
      { name: 'C' },
    );
    expect(warnings).toEqual([]);
    expect(events).toHaveLength(2);
  });

  it('is rejected for a non-JSON line if otherLines is "refuse"', async () => {
    const fields = { lines, otherLines: 'refuse' };
    expect(await rejectionOf(() => traced(fields, { name: 'A' }, 'panic: oh', { name: 'B' }))).toBe(
      'log:2: this line is not JSON, and m.json sets "otherLines" to "refuse". Remove the line from the log, or change that setting.',
    );
    const truncated = { chunks: ['{"name":"A"}\n{"name":"B"'], file: 'log' };
    const { warnings } = await readMappedLog(mapping(fields), truncated);
    expect(warnings[0]).toBe('log: line 2 was skipped (not JSON): truncated by an incomplete write');
  });

  it.each([
    ['nothing', [], 'log: the file is empty; expected a log of JSON lines.'],
    [
      'no JSON',
      ['a', 'b'],
      'm.json: the mapping produces no events from log: no line is JSON. Line 1 looks like plain text; set "format" in the mapping to a regular expression with named groups, such as {"pattern": "^(?<time>\\\\S+) (?<msg>.*)$"}.',
    ],
    [
      'only lines without the expected field',
      [{ nam: 'A', level: 1 }],
      'm.json: the mapping produces no events from log: its first line has nam, level; rule 1 (A) expects "A" at $.name, but found nothing. Check the paths and values in "when".',
    ],
    ['only non-matching values', [{ name: 'a' }], 'expects "A" at $.name, but found "a". Check'],
    ['scalars', [42], 'its first line is a number; rule 1'],
    [
      'only ignored lines',
      [{ name: 'ignored' }],
      'its first line has name; rule 1 (A) expects "A" at $.name, but found "ignored". Check',
    ],
  ])('that contains %s is rejected', async (_, content, message) => {
    const ignoring = [...lines, { when: { '$.name': 'ignored' }, ignore: true }];
    expect(await rejectionOf(() => traced({ lines: ignoring }, ...content))).toContain(message);
  });

  it('is rejected if an earlier rule ignores all of its lines', async () => {
    const ignoring = [{ when: { '$.name': 'A' }, ignore: true }, byName('A')];
    expect(await rejectionOf(() => traced({ lines: ignoring }, { name: 'A' }))).toContain(
      'its first line has name; an earlier "ignore" rule matches it. Check',
    );
  });

  it('with an invalid value is rejected with the line and the rule', async () => {
    const stateRules = [byName('A', { state: { x: '$.x' } })];
    expect(
      await rejectionOf(() => traced({ lines: stateRules }, { name: 'A', x: 1 }, { name: 'A', x: null })),
    ).toMatch(
      /^log:2: state\.x: .*null.* \(The event was produced by rule 1 \(A\) of m\.json\. .*"map": \{"null": "None"\}.*\)$/,
    );
    const deep = `{"name":"A","x":${'['.repeat(9999)}${']'.repeat(9999)}}`;
    expect(await rejectionOf(() => traced({ lines: stateRules }, deep))).toContain(
      'log:1: state.x: the value is nested more',
    );
    const processRules = [byName('A', { process: '$.x' })];
    expect(await rejectionOf(() => traced({ lines: processRules }, { name: 'A', x: 1 }))).toContain(
      'log:1: process must be a string',
    );
  });
});

describe('a log of several processes', () => {
  const commonFields = { process: '$.p', seq: 'count' };

  it('has its events numbered per process', async () => {
    const events = await mapped(
      { every: commonFields, lines: [byName('A')] },
      ...['p', 'q', 'p', 'p', 'q'].map((p) => ({ name: 'A', p })),
    );
    expect(events).toEqual([
      { action: 'A', process: 'p', seq: 0 },
      { action: 'A', process: 'q', seq: 0 },
      { action: 'A', process: 'p', seq: 1 },
      { action: 'A', process: 'p', seq: 2 },
      { action: 'A', process: 'q', seq: 1 },
    ]);
  });

  it('continues the numbering of a previous file', async () => {
    const counts = new Map<string, number>();
    const countingMapping = mapping({ every: commonFields, lines: [byName('A')] });
    const seqs: unknown[] = [];
    for (const _ of [1, 2]) {
      for await (const batch of mapLog(countingMapping, { ...log({ name: 'A', p: 'p' }), counts }).batches)
        for (const { json } of batch) seqs.push(json['seq']);
    }
    expect(seqs).toEqual([0, 1]);
  });

  it('can be ordered by timestamps', async () => {
    const time = (field: string): object => ({ '#from': field, as: 'microseconds' });
    const fields = {
      order: 'interval',
      every: { ...commonFields, start: time('$.t'), end: time('$.u') },
      lines: [byName('A')],
    };
    const { events } = await traced(fields, {
      name: 'A',
      p: 'p',
      t: '1970-01-01T00:00:00.000001Z',
      u: '1970-01-01T00:00:01Z',
    });
    expect(events[0]).toMatchObject({ process: 'p', seq: 0, start: 1, end: 1_000_000 });
    const endsBeforeStart = { name: 'A', p: 'p', t: '1970-01-01T00:00:02Z', u: '1970-01-01T00:00:01Z' };
    expect(await rejectionOf(() => traced(fields, endsBeforeStart))).toBe(
      'log:1: start: 2000000 is after "end", which is 1000000.',
    );
  });

  it('can be ordered by vector clocks with renamed processes', async () => {
    const clock = { '#from': '$.vc', each: [{ '#from': '@[0]', map: 'node' }, '@[1]'], as: 'function' };
    const node = { '#from': '$.p', map: 'node' };
    const fields = {
      order: 'clock',
      tables: { node: { '1': 'n1', '2': 'n2' } },
      every: { process: node, seq: 'count', clock },
      lines: [byName('A')],
    };
    const { events } = await traced(fields, { name: 'A', p: 2, vc: { '1': 1, '2': 3 } });
    expect(events[0]).toMatchObject({
      process: 'n2',
      clock: new Map([
        ['n1', 1],
        ['n2', 3],
      ]),
    });
    expect(
      await rejectionOf(() =>
        traced(fields, { name: 'A', p: 2, vc: { '2': 1 } }, { name: 'A', p: 2, vc: { '2': 1 } }),
      ),
    ).toContain('log:2: clock: ');
  });

  it('is rejected if its sequence numbers have a gap', async () => {
    const fields = {
      every: { process: '$.p', seq: '$.n' },
      order: 'interval',
      lines: [byName('A', { start: 0, end: 1 })],
    };
    expect(await rejectionOf(() => traced(fields, { name: 'A', p: 'p', n: 1 }))).toContain(
      'log:1: seq: process p starts at 1',
    );
    const part = { ...log({ name: 'A', p: 'p', n: 1 }), part: true };
    expect((await readMappedLog(mapping(fields), part)).events).toHaveLength(1);
  });
});

describe('a growing log', () => {
  it('yields each event as soon as its line is complete', async () => {
    const written: string[] = [];
    async function* chunks(): AsyncGenerator<string> {
      for (const text of ['{"name":"A"}\n{"na', 'me":"B"}', '\n']) {
        written.push(text);
        yield text;
      }
    }
    const { events, warnings, header } = streamMappedBatches(mapping({ lines: [byName('A'), byName('B')] }), {
      chunks: chunks(),
      file: 'log',
    });
    expect(header.spec).toBe('Spec');
    const seen: unknown[] = [];
    for await (const { action } of events) seen.push([action, written.length]);
    expect(seen).toEqual([
      ['A', 1],
      ['B', 3],
    ]);
    expect(warnings).toEqual([]);
  });
});
