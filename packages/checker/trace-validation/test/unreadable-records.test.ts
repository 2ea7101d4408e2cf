import { describe, expect, it } from 'vitest';
import { readMapping } from '../src/mapping/compile.js';
import type { LogSource } from '../src/mapping/map-log.js';
import { PartJoiner } from '../src/mapping/partial-lines.js';
import { readMappedLog, streamMappedBatches } from '../src/mapping/read-log.js';
import { joinTraces } from '../src/read/join.js';
import { recordsText } from '../src/text/records.js';
import { fieldRules, textRules, validateLock } from './lock.js';
import { log, mapped, mapping, mappingText, rejectionOf } from './mapping-log.js';

/** `conforms`, `diverges at 2`, or `line 2: REASON` for the first line that may hide a step. */
async function outcome(fields: object, source: LogSource): Promise<string> {
  const { verdict, divergence, skippedLines: [skipped] = [] } = await validateLock(fields, source);
  if (verdict === 'could not tell') return `line ${skipped?.damaged}: ${skipped?.reason}`;
  return divergence === undefined ? verdict : `diverges at ${divergence.first.line}`;
}

type Case = readonly [name: string, fields: object, lines: readonly unknown[], expected: string];

/** Each case gives the lines between those in which a acquires and releases the lock. */
function between(first: unknown, last: unknown, cases: readonly Case[]): void {
  it.each(cases)('%s', async (_, fields, lines, expected) => {
    expect(await outcome(fields, log(first, ...lines, last))).toContain(expected);
  });
}

const time = '2026-03-02T09:14:07.000000000Z';
const part = (end: string): string => end.padStart(16_384, 'x');
const bytes = (text: string): number[] => [...new TextEncoder().encode(text)];
const repeated = (key: string): string => `line 2: unreadable: the key "${key}" is repeated`;

describe('JSON', () => {
  const fields = { lines: fieldRules() };
  const withRule = (rule: object): object => ({ lines: [rule, ...fieldRules()] });
  const withState = (holder: unknown): object => withRule({ when: { '$.msg': 'state' }, state: { holder } });
  const debug = withRule({ when: { '$.level': 'debug' }, ignore: true });
  between({ msg: 'acquired', client: 'a' }, { msg: 'released', client: 'a' }, [
    [
      'a repeated key in a condition',
      fields,
      ['{"msg":"acquired","client":"b","msg":"cached"}'],
      repeated('msg'),
    ],
    [
      'a repeated key in a template',
      fields,
      ['{"msg":"released","client":"b","client":"a"}'],
      repeated('client'),
    ],
    [
      'a repeated key that no rule reads',
      fields,
      ['{"msg":"acquired","client":"b","x":1,"x":2}'],
      'diverges at 2',
    ],
    [
      'a repeated key with equal values',
      fields,
      ['{"msg":"acquired","client":"b","msg":"acquired"}'],
      'diverges at 2',
    ],
    ['a repeated key of which no value matches', fields, ['{"msg":"idle","msg":"cached"}'], 'conforms'],
    [
      'a repeated key that may ignore an event',
      debug,
      ['{"level":"debug","level":1,"msg":"acquired"}'],
      repeated('level'),
    ],
    ['a repeated key that chooses between ignore rules', debug, ['{"level":"debug","level":1}'], 'conforms'],
    [
      'a repeated key in an optional path',
      withState({ '#from': '$.h', optional: true }),
      ['{"msg":"state","h":"b","h":"a"}'],
      repeated('h'),
    ],
    [
      'a repeated key inside a copied value',
      withState('$.h'),
      ['{"msg":"state","h":[{"x":1,"x":2}]}'],
      repeated('x'),
    ],
    [
      'repeated objects that agree on the path',
      withState('$.s.h'),
      ['{"msg":"state","s":{"h":"a"},"s":{"h":"a","x":1}}'],
      'conforms',
    ],
    [
      'colours',
      fields,
      [{ msg: '\u001b[1;33macquired\u001b[0m\u001b[K', client: '\u001b[1mb\u001b(B\u001b[m' }],
      'diverges at 2',
    ],
    [
      'an expression that spells out a colour',
      withRule({ when: { '$.msg': { match: '^\\u001b\\[31m' } }, action: 'Release', params: ['b'] }),
      [{ msg: '\u001b[31mx' }],
      'diverges at 2',
    ],
    ['null, where it omits nothing', fields, [{ msg: null }], 'conforms'],
    [
      'a gap rule',
      withRule({ when: { '$.dropped': { exists: true } }, gap: true }),
      [{ dropped: 3 }],
      'line 2: records are missing, according to rule 1 (gap)',
    ],
    [
      'a divergence after an unreadable record',
      fields,
      ['{"msg":"released","msg":"x"}', { msg: 'acquired', client: 'b' }],
      repeated('msg'),
    ],
    [
      'a divergence before an unreadable record',
      fields,
      [{ msg: 'acquired', client: 'b' }, '{"msg":"released","msg":"x"}'],
      'diverges at 2',
    ],
  ]);

  it('a later line may be the missing step if time orders the events', async () => {
    const lines = [
      { t: 1, msg: 'acquired', client: 'a' },
      { t: 3, msg: 'acquired', client: 'b' },
      '{"t":2,"msg":"released","msg":"x"}',
    ];
    expect(await outcome({ ...fields, orderBy: '$.t' }, log(...lines))).toContain('line 3: unreadable');
  });

  it('an invariant is not violated after an unreadable record', async () => {
    const lines = [{ msg: 'acquired', client: 'b' }, '{"msg":"released","msg":"x"}'];
    expect((await validateLock(fields, log(...lines), true)).verdict).toBe('diverges');
    expect((await validateLock(fields, log(...lines.toReversed()), true)).verdict).toBe('could not tell');
  });

  it('a later unreadable record may precede a violation only if timestamps order the events', async () => {
    const lines = [{ msg: 'acquired', client: 'b', t: 2 }, '{"msg":"released","msg":"x","t":1}'];
    const statusWith = async (order: object) =>
      (await validateLock({ ...fields, ...order }, log(...lines), true)).invariants?.[0]?.status;
    expect(await statusWith({})).toBe('violated');
    expect(await statusWith({ orderBy: '$.t' })).toBe('unknown');
  });
});

it('lines may end in a carriage return, or in spaces', async () => {
  const source = { file: 'log', chunks: ['acquired by a  \racquired by b\rreleased by a\r'] };
  expect(await outcome({ format: 'text', lines: textRules('$.#text') }, source)).toBe('diverges at 2');
});

describe('logfmt', () => {
  const fields = { format: 'logfmt', lines: fieldRules('$', 'event') };
  const granted = (condition: unknown): object => ({
    ...fields,
    lines: [{ when: { '$.granted': condition }, action: 'Acquire', params: ['$.client'] }, ...fields.lines],
  });
  between('event=acquired client=a', 'event=released client=a', [
    [
      'a lost line break',
      fields,
      ['level=info event=acquired client=b level=info event=heartbeat'],
      repeated('event'),
    ],
    ['a key without a value', granted({ exists: true }), ['client=b granted'], 'diverges at 2'],
    ['a key without a value, as a flag', granted(true), ['granted client=b'], 'diverges at 2'],
    ['a word that is also a key', fields, ['new client event=acquired client=b'], 'diverges at 2'],
  ]);
});

describe.each([{}, { format: 'docker' }])('Docker, with %j', (format) => {
  const entry = (text: string, stream = 'stdout', at = time): object => ({ log: text, stream, time: at });
  const fields = { ...format, lines: textRules('$.log') };
  const accented = {
    ...format,
    lines: [{ when: { '$.log': { match: 'café' } }, action: 'Release', params: ['b'] }, ...fields.lines],
  };
  const broken = [entry(part('caf\ufffd')), entry('\ufffd idle\n')];
  between(entry('acquired by a\n'), entry('released by a\n'), [
    ['colours', fields, [entry('\u001b[33macquired by b\u001b[0m\r\n')], 'diverges at 2'],
    ['a split message', fields, [entry(part(' acq')), entry('uired by b\n')], 'diverges at 2'],
    [
      'the other stream between the parts',
      fields,
      [entry(part(' rel')), entry('acquired by a\n', 'stderr'), entry('eased by a\n')],
      'conforms',
    ],
    [
      'a log that ends inside a message',
      fields,
      [entry(part(' acq'), 'stderr')],
      'line 2: unreadable: the log ends inside',
    ],
    ['a destroyed character that no rule needs', fields, broken, 'conforms'],
    ['a destroyed character that a rule needs', accented, broken, 'line 2: unreadable: a character'],
    [
      'a restart in the middle of a line',
      fields,
      [entry('acquired by b', 'stdout', '2026-03-02T09:00:00Z'), entry('started\n')],
      'line 2: unreadable: a Docker entry has no newline',
    ],
    [
      'a restart in the middle of another line',
      fields,
      [entry('loading', 'stdout', '2026-03-02T09:00:00Z'), entry('started\n')],
      'conforms',
    ],
  ]);

  it('joins the parts across a rotation, and decodes the result', async () => {
    const older = {
      ...log(entry('msg=acquired client=a\n'), entry(`r=${part(' msg=acq').slice(2)}`)),
      file: 'log.1',
    };
    const source = { ...log(entry('uired client=b\n'), entry('msg=released client=a\n')), archives: [older] };
    const report = await validateLock(
      { ...format, decode: { '$.log': 'logfmt' }, lines: fieldRules('$.log') },
      source,
    );
    expect(report.divergence?.first).toMatchObject({ file: 'log.1', line: 2 });
    expect(report.records).toMatchObject({ total: 3, events: 3, continuations: 1 });
  });
});

it("a collector's entries, which have Docker's fields but no newlines, are not joined", async () => {
  const lines = ['acquired by a', `${part(' ')}released by a`].map((text) => ({
    log: text,
    stream: 'stdout',
    time,
  }));
  expect((await validateLock({ lines: textRules('$.log') }, log(...lines))).records).toMatchObject({
    total: 2,
    events: 2,
  });
});

it('the timestamps that "docker logs --timestamps" puts inside a line are removed', async () => {
  const line = `${time} {"x":"${part('","msg":"acq').slice(6)}${time} uired","client":"b"}`;
  const source = log(`${time} {"msg":"acquired","client":"a"}`, line);
  expect(await outcome({ lines: fieldRules() }, source)).toBe('diverges at 2');
});

describe.each(['cri', { pattern: '^(?<time>\\S+) (?<stream>\\S+) (?<tag>[PF]) (?<log>.*)$' }])(
  'CRI, with %j',
  (format) => {
    const fields = { format, lines: textRules('$.log') };
    between(`${time} stdout F acquired by a`, `${time} stdout F released by a`, [
      [
        'a split message',
        fields,
        [`${time} stdout P ${part(' acquired')}`, `${time} stdout F  by b`],
        'diverges at 2',
      ],
      [
        'further tags, and an empty last part',
        fields,
        [`${time} stdout P:x acquired by b`, `${time} stdout F`],
        'diverges at 2',
      ],
      [
        'a log that ends inside a message',
        fields,
        [`${time} stderr P acq`],
        'line 2: unreadable: the log ends inside',
      ],
    ]);

    it('restores a split character, and decodes the result', async () => {
      const [lead = 0, trail = 0] = bytes('é');
      const chunk = Uint8Array.from([
        ...bytes(`${time} stdout P {"a":"caf`),
        lead,
        ...bytes(`\n${time} stdout F `),
        trail,
        ...bytes('"}\n'),
      ]);
      const json = mapping({ format, decode: { '$.log': 'json' }, lines: [{ action: '$.log.a' }] });
      expect((await readMappedLog(json, { file: 'log', chunks: [chunk] })).events).toMatchObject([
        { action: 'café' },
      ]);
    });
  },
);

it('a message that does not end within the limit is given up, with its later parts', () => {
  const joiner = new PartJoiner<string>();
  const push = (text: string, stream: string, isLast: boolean): unknown =>
    joiner.push(text, 6 * 1024 * 1024, { stream, isLast });
  expect([push('1', 'out', false), push('other', 'err', true)]).toEqual([[], []]);
  expect(push('2', 'out', false)).toMatchObject([
    { problem: expect.stringContaining('16 MiB') as string },
    { parts: ['other'] },
  ]);
  expect([push('3', 'out', true), push('next', 'out', true)]).toEqual([[], [{ parts: ['next'] }]]);
});

describe.each([{}, { format: 'journald' }])('journald, with %j', (format) => {
  const entry = (message: unknown, more: object = {}): object => ({
    _SYSTEMD_UNIT: 'lock.service',
    MESSAGE: message,
    ...more,
  });
  const notice = {
    MESSAGE_ID: 'a596d6fe7bfa4994828e72309e95d61e',
    N_DROPPED: '40',
    MESSAGE: 'Suppressed 40 messages from lock.service',
  };
  const fields = { ...format, lines: textRules('$.MESSAGE') };
  const ignoring = (when: object): object => ({
    ...format,
    lines: [{ when, ignore: true }, ...fields.lines],
  });
  const ofContainer = (ordinal: number, isLast: boolean): object => ({
    CONTAINER_PARTIAL_ID: 'p',
    CONTAINER_PARTIAL_ORDINAL: `${ordinal}`,
    CONTAINER_PARTIAL_LAST: `${isLast}`,
  });
  between(entry('acquired by a'), entry('released by a'), [
    ['bytes', fields, [entry(bytes('\u001b[33mWARN\u001b[0m acquired by b'))], 'diverges at 2'],
    ['null', fields, [entry(null)], 'journalctl --all'],
    [
      'null in an ignored unit',
      ignoring({ '$._SYSTEMD_UNIT': 'cron' }),
      [entry(null, { _SYSTEMD_UNIT: 'cron' })],
      'conforms',
    ],
    ['null in a field that no rule reads', fields, [entry('idle', { _CMDLINE: null })], 'conforms'],
    ['a repeated field', fields, [entry([bytes('acquired by b'), 'retry'])], repeated('MESSAGE')],
    [
      'a line over LineMax',
      fields,
      [entry('acq', { _LINE_BREAK: 'line-max' }), entry('uired by b')],
      'diverges at 2',
    ],
    [
      "a container's split message",
      fields,
      [entry('acq', ofContainer(1, false)), entry('uired by b', ofContainer(2, true))],
      'diverges at 2',
    ],
    [
      'a missing first part',
      fields,
      [entry('uired by b', ofContainer(2, true))],
      'line 2: unreadable: a part',
    ],
    ['the rate limit', fields, [notice], 'line 2: 40 messages of lock.service are missing'],
    [
      'the rate limit, ignored by chance',
      ignoring({ '$._SYSTEMD_UNIT': { exists: false } }),
      [notice],
      'line 2: 40 messages',
    ],
    [
      'the rate limit, ignored on purpose',
      ignoring({ '$.N_DROPPED': { exists: true } }),
      [notice],
      'conforms',
    ],
  ]);

  const json = { ...format, decode: { '$.MESSAGE': 'json' }, lines: fieldRules('$.MESSAGE') };
  between(entry('{"msg":"acquired","client":"a"}'), entry('{"msg":"released","client":"a"}'), [
    ['null, decoded', json, [entry(null)], 'line 2: unreadable: MESSAGE is null'],
    [
      'a repeated field, decoded',
      json,
      [entry(['{"msg":"acquired","client":"b"}', 'retry'])],
      repeated('MESSAGE'),
    ],
    ['a repeated key in a decoded field', json, [entry('{"msg":"acquired","msg":"x"}')], repeated('msg')],
    [
      'the rate limit, if other lines are ignored',
      { ...json, otherLines: 'ignore' },
      [notice],
      'line 2: 40 messages',
    ],
  ]);

  it('"refuse" makes an unreadable record an error', async () => {
    const message = await rejectionOf(() =>
      validateLock({ ...json, otherLines: 'refuse' }, log(entry(''), entry(null))),
    );
    expect(message).toMatch(/^log:2: this record is unreadable.*journalctl --all/);
  });

  it('a repeated field can be read as an array', async () => {
    const lines = [{ action: '$.TAG[1]', params: [{ '#from': '$.TAG', as: 'set' }] }];
    expect(await mapped({ ...format, lines }, entry('', { TAG: ['A', 'B'] }))).toEqual([
      { action: 'B', params: [{ '#set': ['A', 'B'] }] },
    ]);
  });
});

describe("journalctl's text output", () => {
  const fields = { format: 'text', lines: textRules('$.#text') };
  const line = (unit: string, message: string): string => `Mar 02 09:14:07 host ${unit}[7]: ${message}`;
  between(line('lock', 'acquired by a'), line('lock', 'released by a'), [
    [
      'the rate limit',
      fields,
      [line('systemd-journald', 'Suppressed 40 messages from lock.service')],
      'line 2: 40 messages',
    ],
    [
      'an unprintable message',
      fields,
      [line('lock', '[49B blob data]')],
      'line 2: unreadable: journalctl omitted',
    ],
  ]);
});

describe('OTLP', () => {
  const attribute = (key: string, stringValue: string): object => ({ key, value: { stringValue } });
  const batch = (at: number, attributes: readonly object[], more: object = {}): object => ({
    resourceSpans: [
      {
        scopeSpans: [
          { spans: [{ startTimeUnixNano: `${at}`, endTimeUnixNano: `${at}`, attributes, ...more }] },
          {},
        ],
      },
    ],
  });
  const step = (msg: string, client: string): object[] => [
    attribute('msg', msg),
    attribute('client', client),
  ];
  const named = { format: 'otlp', lines: fieldRules('$.#attributes') };
  const byHand = {
    split: '$.resourceSpans[*].scopeSpans[*].spans[*]',
    lines: JSON.parse(
      JSON.stringify(fieldRules()).replaceAll(/\$\.(\w+)/g, "$$.attributes[?@.key=='$1'].value.stringValue"),
    ) as object,
  };

  describe.each([named, byHand])('mapping %#', (fields) => {
    between(batch(1, step('acquired', 'a')), batch(5, step('released', 'a')), [
      [
        'bytes',
        fields,
        [batch(2, [{ key: 'msg', value: { bytesValue: btoa('acquired') } }, attribute('client', 'b')])],
        'diverges at 2',
      ],
      ['time decides the order', fields, [batch(9, step('acquired', 'b'))], 'conforms'],
      [
        'a repeated attribute',
        fields,
        [batch(2, [attribute('msg', 'idle'), ...step('acquired', 'b')])],
        repeated('msg'),
      ],
      [
        'an attribute that may have been dropped',
        fields,
        [batch(2, [], { droppedAttributesCount: 1 })],
        'line 2: unreadable: an attribute',
      ],
      [
        'dropped attributes that no rule needs',
        fields,
        [batch(2, step('acquired', 'b'), { droppedAttributesCount: 1 })],
        'diverges at 2',
      ],
    ]);
  });

  between(batch(1, step('acquired', 'a')), batch(5, step('released', 'a')), [
    ['metrics', named, [{ resourceMetrics: [] }], 'conforms'],
    [
      'other field names',
      named,
      [{ resource_spans: [] }],
      'line 2: unreadable: the line is not an OTLP batch',
    ],
    [
      'an old version',
      named,
      [{ resourceSpans: [{ instrumentationLibrarySpans: [] }] }],
      'expected scopeSpans',
    ],
  ]);

  it('provides plain values', async () => {
    const values = [{ intValue: '7' }, { boolValue: false }, { bytesValue: 'aGk=' }];
    const body = { kvlistValue: { values: [{ key: 'all', value: { arrayValue: { values } } }] } };
    const line = {
      resourceLogs: [
        {
          resource: { attributes: [attribute('service.name', 'A')] },
          scopeLogs: [{ logRecords: [{ body }] }],
        },
      ],
    };
    const lines = [{ action: '$.#resource["service.name"]', params: '$.#body.all' }];
    expect(await mapped({ format: 'otlp', lines }, line)).toEqual([
      { action: 'A', params: [7, false, 'hi'] },
    ]);
  });

  it('dropped events of a span are a gap', async () => {
    const line = batch(1, [], {
      droppedEventsCount: 2,
      events: [{ attributes: [], name: 'acquired', client: 'a' }],
    });
    const fields = { format: 'otlp', split: '$.events[*]', lines: fieldRules('$', 'name') };
    expect(await outcome(fields, log(line))).toBe('line 1: 2 events of a span were dropped');
  });
});

it('a mismatch is inconclusive after a gap, but not before one', async () => {
  const fields = { lines: [{ when: { '$.lost': true }, gap: true }, ...fieldRules()] };
  const released = { msg: 'released', client: 'a' };
  expect(await validateLock(fields, log({ lost: true }, released))).toMatchObject({
    verdict: 'could not tell',
    reason: expect.stringContaining('log:1 marks a gap'),
  });
  expect((await validateLock(fields, log(released, { lost: true }))).verdict).toBe('diverges');
});

describe('the counts', () => {
  const acquired = { msg: 'acquired', client: 'a', holder: 'b' };
  const released = { msg: 'released', client: 'a' };
  const [acquire, ...others] = fieldRules();
  const misspelt = {
    lines: [{ ...acquire, state: { holder: { '#from': '$.holdr', optional: true } } }, ...others],
  };

  it('add up, also while a log is streamed', async () => {
    const lines = [
      { when: { '$.lost': true }, gap: true },
      { when: { '$.msg': 'idle' }, ignore: true },
      acquire,
    ];
    const stream = streamMappedBatches(
      mapping({ lines }),
      log({ msg: 'idle' }, 'panic', {}, '{"msg":', { lost: true }, acquired, acquired),
    );
    const texts: unknown[] = [];
    for await (const _ of stream.events) texts.push(stream.records && recordsText(stream.records));
    expect(texts).toEqual([
      '6 records: 1 event, 1 ignored, 2 skipped, 1 unreadable, 1 gap',
      '7 records: 2 events, 1 ignored, 2 skipped, 1 unreadable, 1 gap',
    ]);
  });

  it('list what never applied, which fails only on request', async () => {
    const report = await validateLock(misspelt, log(acquired));
    expect(report).toMatchObject({
      verdict: 'conforms',
      records: { unusedRules: ['rule 2 (Release)'], unusedPaths: ['$.holdr'] },
    });
    expect(report.warnings).toContain('log: no event has a value for the optional path $.holdr of m.json');
    const refusing = { ...misspelt, unused: 'refuse' };
    for (const lines of [[acquired, released], [{ ...acquired, holdr: 'a' }]])
      expect((await validateLock(refusing, log(...lines))).reason).toContain('never applied');
    expect((await validateLock(refusing, log({ ...acquired, holdr: 'a' }, released))).verdict).toBe(
      'conforms',
    );
  });

  it('are combined over the logs of one execution', async () => {
    const timed = mapping({ ...misspelt, orderBy: '$.t' });
    const read = (...lines: readonly object[]) => readMappedLog(timed, { ...log(...lines), part: true });
    const { records } = joinTraces([
      await read({ ...acquired, t: 1 }, {}),
      await read({ ...released, t: 2 }),
    ]);
    expect(records).toMatchObject({
      total: 3,
      events: 2,
      ignored: 1,
      unusedRules: [],
      unusedPaths: ['$.holdr'],
    });
  });
});

it.each([
  [mappingText({ format: ['cri', 'text'], lines: [{ action: 'A' }] }), 'must be the only value of "format"'],
  [mappingText({ lines: [{ gap: true, action: 'A' }] }), '"gap" cannot be combined with action'],
  [
    '{"map":1,"spec":"S","lines":[{"when":{"$.a":1,"$.a":2},"action":"A"}]}',
    'rule 1: when["$.a"]: the key is repeated',
  ],
])('the mapping %s is rejected', async (text, message) => {
  expect(await rejectionOf(() => readMapping(text, 'm.json'))).toContain(message);
});
