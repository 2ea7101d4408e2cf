import { describe, expect, it } from 'vitest';
import { log, mapped, rejectionOf } from '../../test/mapping-log.js';
import { readMapping } from './compile.js';
import { readMappedLog } from './read-log.js';

/** Evaluates a template on one log line. */
async function evaluate(template: unknown, line: unknown, overrides: object = {}): Promise<unknown> {
  const [event] = await mapped({ lines: [{ state: { x: template }, ...overrides }] }, line);
  return (event as { readonly state: { readonly x: unknown } }).state.x;
}

const line = {
  id: 3,
  text: 'node 12 at term 7',
  node: 'b',
  big: '9007199254740993',
  flag: 'true',
  none: null,
  list: [3, 1],
  peers: [
    { id: 'a', match: 2 },
    { id: 'b', match: 0 },
  ],
  progress: { '1': { match: 5 }, '2': { match: 6 } },
  from: '$.id',
  tag: '#t',
};

describe('a template', () => {
  it.each([
    ['a constant', 'text', 'text'],
    ['a number', 7, 7],
    ['a Boolean', false, false],
    ['a field', '$.id', 3],
    ['an unconverted field', '$.progress["1"]', { match: 5 }],
    ['an array', ['$.id', 'x'], [3, 'x']],
    ['an object', { a: '$.id', b: { c: '$.node' } }, { a: 3, b: { c: 'b' } }],
    ['an empty object', {}, {}],
    ['an object with a key from the line', { '$.node': '$.id' }, { b: 3 }],
    ['an object with a numeric key', { '$.id': true }, { '#map': [[3, true]] }],
    ['an object with a key that looks like a tag', { '$.tag': 1 }, { '#map': [['#t', 1]] }],
    [
      'an object whose keys collide',
      { b: 1, '$.node': 2 },
      {
        '#map': [
          ['b', 1],
          ['b', 2],
        ],
      },
    ],
    ['a set', { '#set': ['$.id', 4] }, { '#set': [3, 4] }],
    ['a partial set', { '#contains': [{ from: '$.node' }] }, { '#contains': [{ from: 'b' }] }],
    ['a tuple', { '#tup': ['$.id'] }, [3]],
    ['a function', { '#map': [['$.id', '$.node']] }, { '#map': [[3, 'b']] }],
    ['a large integer', { '#bigint': '12345678901234567890' }, { '#bigint': '12345678901234567890' }],
    ['a string that looks like a path', { '#constant': '$.id' }, '$.id'],
    ['a string from the line that looks like a path', '$.from', '$.id'],
    ['a string with a dollar sign', '$5', '$5'],
    ['an @ outside of each', '@.id', '@.id'],
  ])('may be %s', async (_, template, value) => {
    expect(await evaluate(template, line)).toEqual(value);
  });

  it.each([
    ['the default if the regex does not match', { '#from': '$.flag', match: 'x', as: 'int', else: 9 }, 9],
    ['an integer from a string', { '#from': '$.text', match: '\\d+', as: 'int' }, 12],
    ['the text of the capture group', { '#from': '$.text', match: 'term (?<t>\\d+)', as: 'int' }, 7],
    ['a large integer from a string', { '#from': '$.big', as: 'int' }, { '#bigint': '9007199254740993' }],
    ['a negative integer', { '#from': { '#constant': '-08' }, as: 'int' }, -8],
    ['a string from a number', { '#from': '$.id', as: 'string' }, '3'],
    ['a Boolean from a string', { '#from': '$.flag', as: 'boolean' }, true],
    ['a set from an array', { '#from': '$.list', as: 'set' }, { '#set': [3, 1] }],
    ['a partial set', { '#from': '$.list', as: 'contains' }, { '#contains': [3, 1] }],
    ['a value from a lookup table', { '#from': '$.id', map: { '3': 'n3' } }, 'n3'],
    ['a default for null', { '#from': '$.none', map: { null: 'None' } }, 'None'],
    ['a default for an unmapped value', { '#from': '$.node', map: { a: 1 }, else: 'other' }, 'other'],
    ['a default for a missing value', { '#from': '$.nothing', else: '$.id' }, 3],
    ['one result per element', { '#from': '$.list', each: { '#from': '@', as: 'string' } }, ['3', '1']],
    [
      'one result per element, with access to the fields of the line',
      { '#from': '$.list', each: ['@', '$.id'] },
      [
        [3, 3],
        [1, 3],
      ],
    ],
    [
      'a function from an array',
      { '#from': '$.peers', each: ['@.id', '@.match'], as: 'function' },
      { a: 2, b: 0 },
    ],
    [
      'a function from an object',
      { '#from': '$.progress', each: ['@[0]', '@[1].match'], as: 'function' },
      { '1': 5, '2': 6 },
    ],
    [
      'a function on numbers',
      { '#from': '$.progress', each: [{ '#from': '@[0]', as: 'int' }, '@[1].match'], as: 'function' },
      {
        '#map': [
          [1, 5],
          [2, 6],
        ],
      },
    ],
    [
      'a set from each nested array',
      { '#from': { '#constant': [[1], [2, 3]] }, each: { '#from': '@', as: 'set' } },
      [{ '#set': [1] }, { '#set': [2, 3] }],
    ],
  ])('with #from produces %s', async (_, template, value) => {
    expect(await evaluate(template, line)).toEqual(value);
  });

  it.each([
    ['2024-05-01T12:00:00Z', 1_714_564_800_000_000],
    ['2024-05-01T12:00:00.5Z', 1_714_564_800_500_000],
    ['2024-05-01T14:00:00.123456789+0200', 1_714_564_800_123_456],
    ['2024-05-01 05:30:00,000001-06:30', 1_714_564_800_000_001],
  ])('converts %s to microseconds', async (text, value) => {
    expect(await evaluate({ '#from': '$.t', as: 'microseconds' }, { t: text })).toBe(value);
  });

  it('uses variables bound by "let" and by named capture groups', async () => {
    const fields = {
      tables: { node: { '12': 'n12' } },
      let: { prefix: '$.node', both: ['$<prefix>', '$.id'] },
      lines: [
        {
          when: { '$.text': { match: '^node (?<id>\\d+) at(?<much> much)?' } },
          state: {
            a: '$<both>',
            b: 'n$<id>.$<prefix>',
            c: { '$<prefix>': { '#from': '$<id>', map: 'node' } },
            d: { '#from': '$<much>', else: 'none' },
          },
        },
      ],
    };
    expect(await mapped(fields, line)).toEqual([
      { state: { a: ['b', 3], b: 'n12.b', c: { b: 'n12' }, d: 'none' } },
    ]);
  });

  it('omits an object whose fields are all missing, instead of writing {}', async () => {
    const missing = { '#from': '$.nothing', optional: true };
    expect(await evaluate({ a: { b: { c: missing } }, d: 1, e: {} }, line)).toEqual({ d: 1, e: {} });
  });

  it('omits optional values that are missing', async () => {
    const missing = { '#from': '$.nothing', optional: true };
    const state = {
      a: missing,
      b: { x: missing, y: 1 },
      c: { '#set': [missing, 2] },
      d: {
        '#map': [
          [3, missing],
          [4, 5],
        ],
      },
      e: [1, missing],
      f: { '#from': '$.peers', each: { '#from': '@.nothing', optional: true } },
      g: 6,
    };
    expect(await mapped({ lines: [{ state, process: missing }] }, line)).toEqual([
      { state: { b: { y: 1 }, c: { '#set': [2] }, d: { '#map': [[4, 5]] }, f: [], g: 6 } },
    ]);
  });
});

describe('a line is rejected if its rule cannot produce', () => {
  it.each([
    [
      'a field',
      '$.nothing',
      '$.nothing is missing ($ has id, text, node, big, flag, none, list, peers, progress, from, tag)',
    ],
    ['an element of a set', { '#set': ['$.nothing'] }, '$.nothing is missing'],
    ['an object key', { '$.nothing': 1 }, '$.nothing is missing'],
    ['a value', { a: ['$.nothing'] }, '$.nothing is missing'],
    [
      'a field of an element',
      { '#from': '$.peers', each: '@.nothing' },
      '@.nothing is missing (@ has id, match)',
    ],
    ['an integer', { '#from': '$.text', as: 'int' }, '"node 12 at term 7" is not an integer'],
    [
      'an integer, even with else',
      { '#from': '$.text', as: 'int', else: 1 },
      '"node 12 at term 7" is not an integer',
    ],
    ['a string', { '#from': '$.list', as: 'string' }, 'an array is not a string or number'],
    ['a Boolean', { '#from': '$.id', as: 'boolean' }, '3 is neither true nor false'],
    ['an array', { '#from': '$.id', as: 'set' }, 'expected an array for "set", got 3'],
    [
      'pairs',
      { '#from': '$.list', as: 'function' },
      'a function needs an array of [argument, value] pairs, which "each" can build',
    ],
    [
      'a time',
      { '#from': '$.text', as: 'microseconds' },
      '"node 12 at term 7" is not a timestamp like "2024-05-01T12:00:00.123456Z"',
    ],
    [
      'a time with a zone',
      { '#from': { '#constant': '2024-05-01T12:00:00' }, as: 'microseconds' },
      '"2024-05-01T12:00:00" has no time zone (set "timeZone"',
    ],
    [
      'a valid date',
      { '#from': { '#constant': '2024-99-01T12:00:00Z' }, as: 'microseconds' },
      '"2024-99-01T12:00:00Z" is not a timestamp like',
    ],
    ['a match', { '#from': '$.text', match: '^x' }, '"node 12 at term 7" does not match ^x'],
    [
      'a non-empty capture group',
      { '#from': '$.text', match: 'node|(x)' },
      'the capture group of node|(x) matches nothing in "node 12 at term 7"',
    ],
    [
      'a scalar to match',
      { '#from': '$.list', match: '^x' },
      'an array is not a string or number, so it cannot be matched',
    ],
    [
      'a mapped value',
      { '#from': '$.node', map: { a: 'n1', c: 'n3' } },
      '"b" is not a key of the table (a, c)',
    ],
    [
      'a scalar to map',
      { '#from': '$.list', map: { a: 'n1' } },
      'an array is not a string or number, so it cannot be mapped (use "each" to map elements)',
    ],
    ['elements', { '#from': '$.id', each: '@' }, '"each" needs an array or an object, got 3'],
  ])('%s', async (_, template, message) => {
    const text = await rejectionOf(() => evaluate(template, line));
    expect(text).toContain(`log:1: ${message}`);
    expect(text).toContain('rule 1 of m.json needs this value for state. ');
  });

  it('the digits of a number that was written with an exponent', async () => {
    const text = await rejectionOf(() => evaluate({ '#from': '$.n', as: 'string' }, '{"n":1e22}'));
    expect(text).toContain('1e+22 exceeds 2^53 and is written with an exponent');
  });

  it('a string to interpolate for $<name>', async () => {
    const lines = [{ when: { '$.node': { match: 'x?(?<g>y)?' } }, action: 'A$<g>' }];
    expect(await rejectionOf(() => mapped({ lines }, line))).toContain(
      'the capture group g did not match; rule 1 of m.json needs this value for action',
    );
    const list = { let: { l: '$.list' }, lines: [{ action: 'A$<l>' }] };
    expect(await rejectionOf(() => mapped(list, line))).toContain(
      '$<l> is not a string, so it cannot be interpolated into "A$<l>"',
    );
  });
});

describe('an integer that exceeds double precision', () => {
  const long = '{"n":1772442847500000101,"id":9007199254740993}';

  it.each([
    ['$.n', { '#bigint': '1772442847500000101' }],
    [{ '#from': '$.n', as: 'int' }, { '#bigint': '1772442847500000101' }],
    [{ '#from': '$.id', as: 'string' }, '9007199254740993'],
    [{ '#from': '$.id', match: '3$' }, '3'],
    [{ '#from': '$.id', map: Object.fromEntries([['9007199254740993', 'exact']]) }, 'exact'],
  ])('keeps all its digits in %j', async (template, value) => {
    expect(await evaluate(template, long)).toEqual(value);
  });

  it('matches its own condition and not that of the adjacent integer', async () => {
    const [neighbour, own] = ['9007199254740992', '9007199254740993'].map(
      (id) => `{"when":{"$.id":${id}},"action":"A${id.slice(-1)}"}`,
    );
    const text = `{"map":1,"spec":"S","lines":[${neighbour},${own}]}`;
    const { events } = await readMappedLog(readMapping(text, 'm.json'), log(long));
    expect(events.map(({ action }) => action)).toEqual(['A3']);
  });

  it('represents a timestamp in nanoseconds', async () => {
    const at = { '#from': '$.at', as: 'nanoseconds' };
    expect(await evaluate(at, { at: '2026-03-02T09:14:07.5000001Z' })).toEqual({
      '#bigint': '1772442847500000100',
    });
    expect(await evaluate({ ...at, as: 'microseconds' }, { at: '2026-03-02T09:14:07.5000001Z' })).toBe(
      1772442847500000,
    );
  });
});
