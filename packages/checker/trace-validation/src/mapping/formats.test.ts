import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { log, mapped, mapping, rejectionOf, traced } from '../../test/mapping-log.js';
import { parseLogfmt } from './logfmt.js';
import { readMappedLog } from './read-log.js';

/** Evaluates a template on each record of a log. */
async function values(fields: object, template: unknown, ...lines: readonly unknown[]): Promise<unknown[]> {
  const events = await mapped({ ...fields, lines: [{ state: { x: template } }] }, ...lines);
  return events.map((event) => (event as { state: { x: unknown } }).state.x);
}

const satRules = [{ when: { '$.msg': 'sat' }, action: 'Sit' }, { ignore: true }];
const spansPath = '$.resourceSpans[*].scopeSpans[*].spans[*]';
const attribute = (key: string, stringValue: string): object => ({ key, value: { stringValue } });
const span = (user: string): object => ({ attributes: [attribute('x', 'y'), attribute('user', user)] });
const otlpBatch = {
  resourceSpans: [
    { resource: { id: 1 }, scopeSpans: [{ spans: [span('ann'), span('ben')] }, { spans: [] }] },
    { resource: { id: 2 }, scopeSpans: [{ spans: [span('cy')] }] },
  ],
};

describe('logfmt', () => {
  it('infers types only for unquoted values, and never rounds a number', () => {
    expect(
      parseLogfmt(String.raw`INFO a=1 b="1" c=true d=007 e= "f g"="x\"\x41\n" h=a=b n=9007199254740993`),
    ).toEqual({
      INFO: true,
      a: 1,
      b: '1',
      c: true,
      d: '007',
      e: '',
      'f g': 'x"A\n',
      h: 'a=b',
      n: { '#bigint': '9007199254740993' },
    });
  });

  it('reads a value of 10 MB', () => {
    expect(parseLogfmt(`a="${'x'.repeat(10_000_000)}" b=1`)).toHaveProperty('b', 1);
  });

  it('reads back any quoted keys and values', async () => {
    const text = fc.string({ unit: 'grapheme-ascii', minLength: 1 });
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.tuple(text, text), { minLength: 1, selector: ([key]) => key }),
        (pairs) => {
          const line = pairs.map((pair) => pair.map((part) => JSON.stringify(part)).join('=')).join(' ');
          expect(parseLogfmt(line)).toEqual(Object.fromEntries(pairs));
        },
      ),
      { seed: 1 },
    );
  });

  it.each([
    ['msg="sat', 'unterminated'],
    ['a=1 msg="sat', 'unterminated'],
    ['panic: cannot open "a', undefined],
    ['==== = ====', undefined],
  ])('rejects %s', (line, result) => expect(parseLogfmt(line)).toBe(result));
});

describe('records', () => {
  const prefixed = { pattern: '^\\[(?<pod>\\S+)\\] (?<rest>.*)$' };
  const bytes = [...new TextEncoder().encode('\u001b[31ma=1\u001b[0m')];
  it.each<[string, object, unknown, unknown[], unknown[]]>([
    ['a pattern', { format: prefixed }, ['$.pod', '$.rest'], ['[p] hi\r'], [['p', 'hi']]],
    [
      'logfmt after a prefix',
      { format: prefixed, decode: { '$.rest': 'logfmt' } },
      '$.rest.a',
      ['[p] a=1'],
      [1],
    ],
    [
      'text around JSON',
      { format: 'json-in-text' },
      ['$.#before', '$.a', '$.#after'],
      ['I {x} {"a":"}"} (f:1)'],
      [['I {x}', '}', '(f:1)']],
    ],
    ['a zap line without fields', { format: 'json-in-text' }, '$.#before', ['INFO\tup'], ['INFO\tup']],
    [
      'mixed formats',
      { format: ['json', 'logfmt', 'text'] },
      { '#from': '$.a', else: '$.#text' },
      ['{"a":1}', 'a=2', 'hi'],
      [1, 2, 'hi'],
    ],
    ['logfmt that quotes JSON', { format: ['json', 'logfmt'] }, '$.a', [String.raw`a=1 b="{\"c\":2}"`], [1]],
    ['a repeated key', { format: 'logfmt' }, '$.a', ['t=1 a=2 b=1 a=2 b=2 t=1'], [2]],
    ['text after JSON', { format: ['json', 'json-in-text'] }, '$.a', ['{"a":1} (f:1)'], [1]],
    [
      'a journald message encoded as a byte array',
      { decode: { '$.MESSAGE': 'logfmt' } },
      '$.MESSAGE.a',
      [{ MESSAGE: bytes }],
      [1],
    ],
    [
      'JSON-encoded strings inside a batch',
      { split: '$.all[*]', decode: { '$.m': 'json' } },
      ['$.m.a', '$.#parent.id'],
      [{ id: 7, all: [{ m: '{"a":1}' }] }],
      [[1, 7]],
    ],
    [
      'OpenTelemetry spans',
      { split: spansPath },
      ["$.attributes[?(@.key=='user')].value.stringValue", '$.#parent.#parent.resource.id'],
      [otlpBatch],
      [
        ['ann', 1],
        ['ben', 1],
        ['cy', 2],
      ],
    ],
    ['the file name', {}, '$.#file', [{ a: 1 }], ['log']],
  ])('reads %s', async (_, fields, template, lines, expected) => {
    expect(await values(fields, template, ...lines)).toEqual(expected);
  });

  it.each<[object, unknown, unknown]>([
    [{ format: 'logfmt' }, 'msg=sat', 'msg="sa'],
    [{ format: ['json', 'text'] }, { msg: 'sat' }, '{"msg":"sa'],
    [{ format: 'json-in-text' }, { msg: 'sat' }, 'a {"msg":"x"} b {"msg":"sat"}'],
    [{ format: { pattern: '(?<msg>\\w+)(?!x)' } }, 'sat', 'sat '.repeat(3000)],
    [{ decode: { '$.log': 'json' } }, { msg: 'sat' }, { log: '{"msg":"sa' }],
    [{ decode: { '$.log': 'json' } }, { msg: 'sat' }, { msg: 'sat', log: 'oops' }],
    [{ format: 'logfmt' }, 'msg=sat', 't=1 msg=sat user=annt=2 msg=idle'],
    [{ format: 'logfmt' }, 'msg=sat', 't=1 event=sat t=2 event=idle'],
    [{ format: ['json', { pattern: '(?<all>.*)' }] }, { msg: 'sat' }, '{"msg":"sa'],
    [{ format: ['json', 'logfmt'] }, { msg: 'sat' }, '{"msg":"sat", level=INFO msg=idle'],
    [{ format: ['logfmt', 'json-in-text'] }, 'msg=sat', 'msg="sa'],
    [{ format: [{ pattern: '^(?<msg>sat)(?!x)' }, 'logfmt'] }, 'sat', `sat a=${'x'.repeat(12_000)}`],
    [{ format: 'json-in-text' }, { msg: 'sat' }, 'sg":"sat","user":{"id":1}}'],
  ])('never ignores a corrupt line with %j', async (fields, good, corrupt) => {
    const { leftOut } = await traced({ ...fields, otherLines: 'ignore', lines: satRules }, good, corrupt);
    expect(leftOut).toMatchObject([{ count: 1, damaged: 2 }]);
  });

  it('reads rotated files first, each under its own name, even if the current file is empty', async () => {
    const archives = [{ ...log({ msg: 'sat' }, 'oops'), file: 'log.1' }];
    const { events, leftOut } = await readMappedLog(mapping({ lines: satRules }), { ...log(), archives });
    expect(events.map(({ place }) => place)).toEqual([{ file: 'log.1', line: 1 }]);
    expect(leftOut).toMatchObject([{ file: 'log.1', lines: [2] }]);
  });
});

describe('the error message suggests a fix', () => {
  it.each<[object, unknown, string]>([
    [{}, 'level=INFO msg=sat', 'looks like logfmt; set "format": "logfmt"'],
    [{}, 'INFO {"msg":"sat"} (a.py:1)', 'set "format": "json-in-text"'],
    [{}, 'INFO\tsat\t{"user":"ann"}', '$.#before'],
    [{}, otlpBatch, `set "split": "${spansPath}"`],
    [{}, { log: '{"msg":"sat"}\n' }, 'set "decode": {"$.log": "json"}'],
    [
      { lines: [{ when: { '$.log.msg': 'sat' }, action: 'A' }] },
      { log: '{"msg":"sat"}\n' },
      'set "decode": {"$.log": "json"}',
    ],
    [{ lines: [{ action: '$.log.msg' }] }, { log: 'msg=sat' }, 'set "decode": {"$.log": "logfmt"}'],
    [{ decode: { '$.log': 'json' } }, { log: 'msg=sat' }, 'set "decode": {"$.log": "logfmt"}'],
    [
      { format: { pattern: '^(?<n>\\d+)$' } },
      'sat ann',
      'no line is matched by the pattern. Line 1: it has another format',
    ],
    [{ lines: [{ action: '$.spans[*].name' }] }, {}, 'in "split"'],
    [{ format: 'logfmr' }, '', 'did you mean logfmt'],
    [{ format: { pattern: '(.*)' } }, '', 'needs a named group'],
    [{ timeZone: 'Mars' }, '', 'timeZone: expected "UTC"'],
  ])('for %j and %j', async (fields, line, advice) => {
    expect(await rejectionOf(() => traced({ lines: satRules, ...fields }, line))).toContain(advice);
  });
});

describe('timestamps', () => {
  const time = { '#from': '$.t', as: 'microseconds' };
  it.each([
    ['UTC', '2026-03-02 09:14:01,250', '2026-03-02T09:14:01.250Z'],
    ['-03:30', '2026/03/02 09:14:01', '2026-03-02T12:44:01Z'],
    ['Europe/Paris', '2026-03-29T01:59:59', '2026-03-29T00:59:59Z'],
    ['Europe/Paris', '2026-03-29T03:00:00', '2026-03-29T01:00:00Z'],
    ['Europe/Paris', '2026-03-02 09:14:01 +0500', '2026-03-02T04:14:01Z'],
  ])('in %s, %s is %s', async (timeZone, t, utc) => {
    expect(await values({ timeZone }, time, { t })).toEqual([Date.parse(utc) * 1000]);
  });

  it.each([
    ['2026-03-29 02:30:00', 'does not exist'],
    ['2026-10-25 02:30:00', 'occurs twice'],
  ])('rejects %s, which %s', async (t, reason) => {
    expect(await rejectionOf(() => values({ timeZone: 'Europe/Paris' }, time, { t }))).toContain(reason);
  });
});
