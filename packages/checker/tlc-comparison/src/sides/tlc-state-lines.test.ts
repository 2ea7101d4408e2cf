import { InputError, parseValue } from '@synod/tla';
import type { ValueInterner } from '@synod/tla/internal';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { StateLineParser } from './tlc-state-lines.js';

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Reads blocks of lines, and returns the value texts of each line. */
function readLines(blocks: readonly (readonly string[])[], variables = 2, operators = 2): unknown[] {
  const texts: string[] = [];
  const intern: ValueInterner = (text, place) => {
    parseValue(text, place);
    const known = texts.indexOf(text);
    return known < 0 ? texts.push(text) - 1 : known;
  };
  const valueTexts: string[][] = [];
  const states = {
    variables: Array.from({ length: variables }, (_, i) => `v${i}`),
    size: 10,
    component: () => -1,
    componentOfKey: () => -1,
    find(components: ArrayLike<number>): number {
      const state = Array.from(components, (text) => texts[text] as string);
      return state[0] === '"none"' ? -1 : valueTexts.push(state) - 1;
    },
  };
  const repeat = <T>(length: number, item: T): T[] => Array.from({ length }, () => item);
  const lines = new StateLineParser(
    states,
    repeat(variables, intern),
    repeat(operators, intern),
    'states.txt',
  );
  const read: unknown[] = [];
  let count = 0;
  for (const block of blocks) {
    const bytes = encode(block.map((line) => `${line}\n`).join(''));
    let start = 0;
    for (const line of block) {
      const end = start + encode(line).length;
      const state = lines.read(bytes, start, end, ++count);
      read.push([...(valueTexts[state] ?? []), ...[...lines.operators].map((value) => texts[value])]);
      start = end + 1;
    }
  }
  return read;
}

const line = (values: readonly string[]): string =>
  `<<"S", <<${values[0]}, ${values[1]}>>, ${values[2]}, ${values[3]}>>`;

describe('StateLineParser', () => {
  const value = fc.constantFrom(
    '1',
    '12',
    '{}',
    '{1}',
    '{1, 2}',
    '<<1>>',
    '<<1, 2>>',
    '"a, >>"',
    '"ab"',
    'TRUE',
  );
  const values = fc.array(fc.tuple(value, value, value, value), { minLength: 1, maxLength: 30 });

  it('parses each line correctly, whatever line preceded it', async () => {
    await fc.assert(
      fc.property(values, fc.integer({ min: 1, max: 8 }), (all, size) => {
        const blocks: string[][] = [];
        for (let i = 0; i < all.length; i += size) blocks.push(all.slice(i, i + size).map(line));
        expect(readLines(blocks)).toEqual(all);
      }),
    );
  });

  const good = line(['{1, 2}', '<<1>>', 'TRUE', '{<<1>>}']);
  it('either rejects a line that lost a byte or reads it differently', () => {
    const intact = JSON.stringify(readLines([[good, good, good]]));
    for (let i = 0; i < good.length; i++) {
      const corrupted = good.slice(0, i) + good.slice(i + 1);
      const result = resultOrError(() => readLines([[good, corrupted, good]]));
      const isRejected = result instanceof InputError && result.place?.file === 'states.txt';
      const isDifferent = Array.isArray(result) && JSON.stringify(result) !== intact;
      expect(isRejected || isDifferent, corrupted).toBe(true);
    }
  });

  it.each([
    ['the wrong tag', good.replace('"S"', '"T"'), 'does not have the form <<"S", state, 2 values>>'],
    ['a missing value', good.replace(', TRUE', ''), 'does not have the form <<"S", state, 2 values>>'],
    ['an extra value', good.replace('TRUE', 'TRUE, 1'), 'does not have the form <<"S", state, 2 values>>'],
    [
      'an extra variable',
      good.replace('<<1>>>>', '<<1>>, 1>>'),
      'does not have the form <<"S", state, 2 values>>',
    ],
    ['trailing text', `${good} `, 'does not have the form <<"S", state, 2 values>>'],
    ['a missing closing bracket', good.slice(0, -1), 'does not have the form <<"S", state, 2 values>>'],
    ['an unknown state', good.replace('{1, 2}', '"none"'), 'has a state that is not in the graph'],
  ])('rejects a line with %s and reports the line number', (_, other, message) => {
    for (const blocks of [[[other]], [[good, other]], [[good], [other]]]) {
      const result = resultOrError(() => readLines(blocks));
      expect(result).toBeInstanceOf(InputError);
      expect((result as InputError).message).toBe(`this line ${message}; export the model again`);
      expect((result as InputError).place).toEqual({ file: 'states.txt', line: blocks.flat().length });
    }
  });

  it('accepts lines without operator values', () => {
    expect(readLines([['<<"S", <<1>>>>', '<<"S", <<2>>>>']], 1, 0)).toEqual([['1'], ['2']]);
  });
});

function resultOrError(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    return error;
  }
}
