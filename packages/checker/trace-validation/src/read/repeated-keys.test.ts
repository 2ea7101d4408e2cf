import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readExecutionSync } from './any-format-sync.js';
import { parseExactly } from './exact-numbers.js';
import { parseWithRepeats } from './repeated-keys.js';

const list = (values: readonly unknown[], path: readonly unknown[]): string =>
  `${path.join('.')}=${values.join('|')}`;

it.each([
  ['{"a":1,"a":2}', { a: 'a=1|2' }],
  ['{"a" : 1, "\\u0061"\n: 2}', { a: 'a=1|2' }],
  ['[0,{"x":{"a\\\\":1,"b":":","a\\\\":2}}]', [0, { x: { 'a\\': '1.x.a\\=1|2', b: ':' } }]],
  ['{"a":{"x":1,"y":[2]},"a":{"y":[2],"x":1}}', { a: { x: 1, y: [2] } }],
  ['{"a":"\\"a\\":1","b":{"a":1}}', { a: '"a":1', b: { a: 1 } }],
  ['{"a":9007199254740993,"a":9007199254740992}', { a: 'a=[object Object]|[object Object]' }],
])('finds the keys with different values in %s', (text, expected) => {
  expect(parseExactly(text, list)).toEqual(expected);
});

it('parses any other JSON as JSON.parse does', async () => {
  const agrees = (text: string): void => {
    expect(parseWithRepeats(text, list)).toEqual(JSON.parse(text));
  };
  await fc.assert(fc.property(fc.json(), agrees), { seed: 1 });
});

describe('a trace', () => {
  // The second event takes the fast path.
  const read = (line: string): unknown =>
    readExecutionSync(`{"trace":1,"spec":"S"}\n{"action":"A","state":{"x":1}}\n${line}\n`, 'run').events
      .length;

  it.each([
    ['{"action":"A","state":{"x":2},"state":{"x":1}}', 'state'],
    ['{"action":"A","state":{"x":2,"x":1}}', 'state.x'],
    ['{"action":"A","state":{"x":{"a":1,"a":2}}}', 'state.x.a'],
    ['{"action":"A","params":{"p":1,"\\u0070":2}}', 'params.p'],
  ])('rejects %s', (line, path) => {
    expect(() => read(line)).toThrow(expect.objectContaining({ place: { file: 'run', line: 3 } }));
    expect(() => read(line)).toThrow(`${path}: the key is repeated`);
  });

  it.each(['{"action":"A","action":"A"}', '{"action":"A","meta":{"a":1,"a":2},"meta":3}'])(
    'accepts %s',
    (line) => {
      expect(read(line)).toBe(2);
    },
  );
});
