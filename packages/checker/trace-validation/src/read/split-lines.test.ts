import { describe, expect, it } from 'vitest';
import { fileOf, inChunks, readLines, rejectionOf } from '../../test/traces.js';
import { type Line, maxLineBytes } from './split-lines.js';

async function linesOf(chunks: Parameters<typeof readLines>[0]): Promise<readonly Line[]> {
  const lines: Line[] = [];
  for await (const line of readLines(chunks, 'log')) lines.push(line);
  return lines;
}

const texts = async (chunks: Parameters<typeof readLines>[0]): Promise<readonly (string | undefined)[]> =>
  (await linesOf(chunks)).map(
    ({ text, place, isUnterminated }) => `${place.line}${isUnterminated ? '…' : ':'}${text.trimEnd()}`,
  );

describe('lines', () => {
  const bytes = fileOf('{"a":"ä€😀"}', '', '  \t', 'b\r', 'ccc');

  it.each([1, 2, 3, 5, 1000])('are split correctly from chunks of %i bytes', async (size) => {
    expect(await texts(inChunks(bytes, size))).toEqual(['1:{"a":"ä€😀"}', '4:b', '5:ccc']);
  });

  it('may come from strings or bytes', async () => {
    expect(await texts(['a\nb', 'c\n', new TextEncoder().encode('d'), 'e'])).toEqual(['1:a', '2:bc', '3…de']);
  });

  it('drop a byte order mark only at the start of the file', async () => {
    expect(await texts(['\ufeffa\n\ufeffb\n'])).toEqual(['1:a', '2:\ufeffb']);
    expect(await texts(['\ufeffa'])).toEqual(['1…a']);
  });

  it('are empty for blank input', async () => {
    expect(await texts([])).toEqual([]);
    expect(await texts(['\n\r\n  \n', ' '])).toEqual([]);
  });

  it('are yielded as soon as they are complete', async () => {
    async function* growing(): AsyncGenerator<string> {
      yield 'a\nb';
      await new Promise(() => {});
    }
    const lines = readLines(growing(), 'log');
    expect((await lines.next()).value).toMatchObject({ text: 'a', isUnterminated: false });
  });

  it('are copied out of a reused buffer', async () => {
    const buffer = new Uint8Array(4);
    function* reusing(): Generator<Uint8Array> {
      for (const part of ['ab', 'cd\ne', 'f']) {
        buffer.fill(32);
        buffer.set(new TextEncoder().encode(part));
        yield buffer.subarray(0, part.length);
      }
    }
    expect(await texts(reusing())).toEqual(['1:abcd', '2…ef']);
  });
});

describe('invalid UTF-8 is rejected with its line', () => {
  const invalid = Uint8Array.of(0x7b, 0xff, 0x7d, 0x0a);

  it.each([1, 4, 1000])('in chunks of %i bytes', async (size) => {
    const bytes = Uint8Array.of(...fileOf('a', 'ä'), ...invalid, ...fileOf('b'));
    expect(await rejectionOf(() => linesOf(inChunks(bytes, size)))).toMatch(
      /^log:3: this line is not valid UTF-8; /,
    );
  });

  it('only after the earlier lines are yielded', async () => {
    const lines = readLines([Uint8Array.of(...fileOf('a'), ...invalid)], 'log');
    expect((await lines.next()).value).toMatchObject({ text: 'a' });
    expect(await rejectionOf(() => lines.next())).toMatch(/^log:2: this line is not valid UTF-8/);
  });

  it('in a last line without a newline too', async () => {
    expect(await rejectionOf(() => linesOf(['a\n', invalid.subarray(0, 3)]))).toMatch(
      /^log:2: this line is not valid UTF-8/,
    );
  });

  it('except a truncated last character, which marks a truncated line', async () => {
    expect(await texts(['a\n', Uint8Array.of(0x62, 0xe2, 0x82)])).toEqual(['1:a', '2…b\ufffd']);
  });
});

describe('a line that is too long', () => {
  const tooLongMessage = /^log:2: this line is longer than 16 MiB/;

  it('is rejected as soon as it exceeds the limit', async () => {
    const chunks = { taken: 0 };
    function* endless(): Generator<Uint8Array | string> {
      yield 'a\n';
      const chunk = new Uint8Array(64 * 1024).fill(97);
      for (;;) {
        chunks.taken += 1;
        yield chunk;
      }
    }
    expect(await rejectionOf(() => linesOf(endless()))).toMatch(tooLongMessage);
    expect(chunks.taken).toBe(maxLineBytes / (64 * 1024) + 1);
  });
});
