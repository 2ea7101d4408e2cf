import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { value } from '../../test/arbitrary.js';
import { failure } from '../../test/fixture.js';
import { formatError, InputError, key, type Place, readPrinted, splitTuple, tupleReader } from '../index.js';
import { readPrintedBytes } from './printed.js';

describe('readPrinted', () => {
  const lines = '<<"S", <<{}, 1>>, TRUE>>\n\n<<"S", <<{a}, 2>>, FALSE>>\r\n1..2';

  test('reports each line as a value, and as text with its location', async () => {
    const values: string[] = [];
    const texts: [string, Place][] = [];
    const count = await readPrinted(
      [lines.slice(0, 30), new TextEncoder().encode(lines.slice(30))],
      { value: (v) => values.push(key(v)), text: (text, place) => texts.push([text, place]) },
      { file: 'x.out' },
    );
    expect(count).toBe(3);
    expect(values).toEqual(['<<"S", <<{}, 1>>, TRUE>>', '<<"S", <<{a}, 2>>, FALSE>>', '{1, 2}']);
    expect(texts[1]).toEqual(['<<"S", <<{a}, 2>>, FALSE>>', { file: 'x.out', line: 3 }]);
  });

  test('readPrintedBytes reports the same lines for any chunk size', async () => {
    const expected: [string, number][] = [];
    await readPrinted([lines], { text: (text, { line }) => expected.push([text, line as number]) });
    for (const size of [1, 7, 1000]) {
      const bytes = new TextEncoder().encode(`\ufeff${lines}`);
      const chunks: Uint8Array[] = [];
      for (let offset = 0; offset < bytes.length; offset += size)
        chunks.push(bytes.subarray(offset, offset + size));
      const read: [string, number][] = [];
      const count = await readPrintedBytes(chunks, (block, start, end, line) =>
        read.push([new TextDecoder().decode(block.subarray(start, end)), line]),
      );
      expect(count).toBe(3);
      expect(read).toEqual(expected);
    }
    expect(await failure(() => readPrintedBytes([], () => undefined))).toMatchObject({ code: 'empty' });
  });

  test('rejects a truncated line, an empty file and invalid UTF-8', async () => {
    const truncated = await failure(() =>
      readPrinted([lines.slice(0, 40)], { value: () => undefined }, { file: 'x.out' }),
    );
    expect(formatError(truncated as InputError)).toBe('x.out:3:14: Expected a value, got end of input.');
    expect(await failure(() => readPrinted([], {}))).toMatchObject({ code: 'empty' });
    expect(await failure(() => readPrinted([new Uint8Array([0x31, 10, 0xe9, 10])], {}))).toMatchObject({
      place: { line: 2 },
      code: 'encoding',
    });
  });

  test('lets the producer reuse its buffer for the next chunk', async () => {
    const buffer = new Uint8Array(3);
    function* reused(): Generator<Uint8Array> {
      for (const chunk of ['"a', 'bc', '"\n"', 'd"', '\n1', '2']) {
        buffer.fill(0);
        const { written } = new TextEncoder().encodeInto(chunk, buffer);
        yield buffer.subarray(0, written);
      }
    }
    const texts: string[] = [];
    await readPrinted(reused(), { text: (text) => texts.push(text) });
    expect(texts).toEqual(['"abc"', '"d"', '12']);
  });

  test('skips a byte-order mark, and accepts a last line without a newline', async () => {
    const texts: string[] = [];
    await readPrinted(['\ufeff1\n', '2'], { text: (text) => texts.push(text) });
    expect(texts).toEqual(['1', '2']);
  });
});

describe('splitTuple and tupleReader', () => {
  test.each([
    ['<<>>', []],
    ['<< >>', []],
    ['<<1>>', ['1']],
    [
      '<<"a, >> \\" ", {<<1, 2>>}, (1 :> 2), [a |-> <<>>]>>',
      ['"a, >> \\" "', '{<<1, 2>>}', '(1 :> 2)', '[a |-> <<>>]'],
    ],
    ['<< 1,\n  -3..-1, a1 , TRUE >>', ['1', '-3..-1', 'a1', 'TRUE']],
    [
      '<<SUBSET {1}, SUBSET SUBSET 1..2, SUBSET (1..8)>>',
      ['SUBSET {1}', 'SUBSET SUBSET 1..2', 'SUBSET (1..8)'],
    ],
  ])('%j', (text, elements) => {
    expect(splitTuple(text)).toEqual(elements);
  });

  test('agree with the keys of the elements', async () => {
    await fc.assert(
      fc.property(fc.array(value, { maxLength: 5 }), (elements) => {
        const read = tupleReader();
        expect(read(key(elements)).map((entry) => entry.key)).toEqual(elements.map(key));
        expect(splitTuple(key(elements))).toEqual(elements.map(key));
      }),
    );
  });

  test('return the same object for the same text', () => {
    const read = tupleReader();
    expect(read('<<[a |-> 1], 2>>')[0]).toBe(read('<<[a |-> 1], 3>>')[0]);
  });

  test.each([
    '',
    '{1}',
    '<<1',
    '<<1, 2>',
    '<<1 2>>',
    '<<{1>>',
    '<<"a>>',
    '<<,>>',
    '<<1>> 2',
    '<<1..>>x',
    '<<->>',
  ])('reject %j', async (text) => {
    expect(await failure(() => splitTuple(text, { file: 'x', line: 3 }))).toMatchObject({
      name: 'InputError',
      place: { line: 3 },
    });
  });
});
