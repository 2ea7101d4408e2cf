import { describe, expect, it } from 'vitest';
import { failure } from '../../test/fixture.js';
import { hashBytes } from '../text/byte-table.js';
import { PrintedColumn, skipValue } from './printed-column.js';

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);

/** A column reader. `read` appends `>>` to a value's text, and returns the text's index in `parsed`. */
function reader(): { readonly parsed: string[]; readonly read: (text: string) => number } {
  const parsed: string[] = [];
  const column = new PrintedColumn((text) => parsed.push(text) - 1, 'x.out');
  return {
    parsed,
    read(text) {
      const bytes = encode(`${text}>>`);
      const number = column.read(bytes, 0, bytes.length, 7);
      expect(column.end).toBe(text.length);
      return number;
    },
  };
}

describe('PrintedColumn', () => {
  it('parses each distinct text once', () => {
    const { parsed, read } = reader();
    expect(['{1}', '{2}', '{1}', '{2}', '{1}', '{3}'].map(read)).toEqual([0, 1, 0, 1, 0, 2]);
    expect(parsed).toEqual(['{1}', '{2}', '{3}']);
  });

  it('distinguishes values that share a prefix or differ in one byte', () => {
    const { parsed, read } = reader();
    const texts = ['1', '12', '{<<1, 2>>}', '{<<1, 3>>}', '{<<1, 2>>, <<1, 3>>}', '(a :> {})', '(b :> {})'];
    // The column predicts each value from the previous one, so read every ordered pair.
    for (const first of texts) for (const second of texts) [first, second].map(read);
    expect(parsed.toSorted()).toEqual(texts.toSorted());
    for (const text of texts) expect(parsed[read(text)]).toBe(text);
  });

  it('reports a missing value and invalid UTF-8', async () => {
    const column = new PrintedColumn(() => 5, 'x.out');
    const read = (text: string): number => column.read(encode(text), 0, text.length, 7);
    expect([read('1, 2'), column.end]).toEqual([5, 1]);
    expect([read('{1, 2'), column.end]).toEqual([-1, -1]);
    expect(await failure(() => column.read(new Uint8Array([0xff, 44]), 0, 2, 7))).toMatchObject({
      code: 'encoding',
      place: { file: 'x.out' },
    });
  });
});

function firstValue(text: string): string | undefined {
  const bytes = encode(text);
  const span = { end: 0, hash: 0 };
  return skipValue(bytes, 0, bytes.length, span) ? text.slice(0, span.end) : undefined;
}

it.each([
  ['TRUE, 1>>', 'TRUE'],
  ['<<>>, 1>>', '<<>>'],
  ['<<<<1, 2>>, {<<3>>}>>>>', '<<<<1, 2>>, {<<3>>}>>'],
  ['(a1 :> {} @@ a2 :> <<1>>), 2>>', '(a1 :> {} @@ a2 :> <<1>>)'],
  ['[a |-> 1, b |-> <<>>]>>', '[a |-> 1, b |-> <<>>]'],
  ['"a, >> \\" b", 2>>', '"a, >> \\" b"'],
  ['-1..3>>', '-1..3'],
])('the first value of %s is %s', (text, value) => {
  expect(firstValue(text)).toBe(value);
});

it.each(['', ', 1', '>>', '{1, 2>>', '"open, 1>>', '<<1, 2', '1'])(
  '%j has no complete first value',
  (text) => {
    expect(firstValue(text)).toBeUndefined();
  },
);

it('skipValue hashes only the bytes of the value, at any offset', () => {
  const value = '{1, "x\\"", <<2>>}';
  const hash = hashBytes(encode(value), 0, value.length);
  for (const [before, after] of [
    ['', ', 2>>'],
    ['<<', '>>'],
  ] as const) {
    const bytes = encode(before + value + after);
    const span = { end: 0, hash: 0 };
    expect(skipValue(bytes, before.length, bytes.length, span)).toBe(true);
    expect(span).toEqual({ end: before.length + value.length, hash });
  }
});
