import { describe, expect, test } from 'vitest';
import { failure, fixture, fixtureChunks } from '../../test/fixture.js';
import { type Chunks, formatError, InputError, key, parseValue, readDump, stateReader } from '../index.js';

async function states(chunks: Chunks): Promise<string[]> {
  const read = stateReader();
  const result: string[] = [];
  const count = await readDump(chunks, {
    state(text, number, place) {
      expect(number).toBe(result.length + 1);
      result.push(
        read
          .entries(text, place)
          .map((entry) => entry.key)
          .join(' & '),
      );
    },
  });
  expect(count).toBe(result.length);
  return result;
}

describe('readDump', () => {
  test.each([
    ['Val', 77],
    ['Lz', 14],
  ])('%s is the same for both TLC versions', async (name, count) => {
    const old = await states([fixture(`${name}-tlc174.dump`)]);
    expect(old).toHaveLength(count);
    expect(await states([fixture(`${name}-tlchead.dump`)])).toEqual(old);
    for (const size of [1, 3, 100])
      expect(await states(fixtureChunks(`${name}-tlc174.dump`, size))).toEqual(old);
  });

  test('decodes multi-byte characters across chunk boundaries', async () => {
    expect((await states(fixtureChunks('ValU.dump', 1)))[9]).toBe('"unié中😀" & 9');
  });

  test('expands unevaluated sets', async () => {
    const sizes: unknown[] = [];
    const read = stateReader();
    await readDump([fixture('Lz-tlc174.dump')], {
      state(text) {
        const [value] = read(text);
        sizes.push(
          typeof value === 'object' && 'elements' in value && Array.isArray(value.elements)
            ? value.elements.length
            : undefined,
        );
      },
    });
    expect(sizes.slice(1, 7)).toEqual([256, 2048, 2500, 2500, 128, 1]);
    expect(sizes[13]).toBe(15);
  });

  test('reads a value that TLC wrapped over several lines', async () => {
    const value =
      '[longfield |-> 1, anotherLongFieldName |-> {"aaaaaaaaaaaaaaaaaaaa", "bbbbbbbbbbbbbbbbbbbb", "cccccccccccccccccccccc"}, ' +
      'f |-> (1 :> "cccccccccccccccccccccccccc" @@ 5 :> "cccccccccccccccccccccccccc" @@ 7 :> "cccccccccccccccccccccccccc"), ' +
      'g |-> <<"cccccccccccccccccccccccccc", "cccccccccccccccccccccccccc", "cccccccccccccccccccccccccc">>]';
    expect((await states([fixture('Val-tlc174.dump')])).at(-1)).toBe(`${key(parseValue(value))} & 76`);
  });

  test('tolerates trailing whitespace and a missing final blank line', async () => {
    const actual: string[] = [];
    await readDump(['\ufeffState 1: \r\nx = 1\t\r\n \r\nState 2:\nx = 2\n'], {
      state: (text) => actual.push(text),
    });
    expect(actual).toEqual(['x = 1', 'x = 2']);
  });

  test.each([
    ['', 'The file is empty: TLC wrote nothing, or was interrupted.'],
    ['digraph', '1: Expected "State N:", as written by TLC with -dump FILE.'],
    ['State 1:\nx = 1\n\nState 3:\nx = 3\n\n', '4: Expected state 2, got state 3: the dump is incomplete.'],
    [
      'State 1:\nx = 1\n\nState 2:\n/\\ x',
      '5: The dump ends in the middle of state 2: TLC was interrupted, or the file is truncated.',
    ],
    [
      'State 1:\nx = 1',
      '2: The dump ends in the middle of state 1: TLC was interrupted, or the file is truncated.',
    ],
  ])('rejects %j', async (text, message) => {
    const error = await failure(() => readDump([text], { state: () => undefined }));
    expect(formatError(error as InputError)).toBe(message);
  });
});
