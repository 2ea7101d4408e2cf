import { describe, expect, it } from 'vitest';
import { readLines, rejectionOf } from '../../test/traces.js';
import { type Line, maxLineBytes } from './split-lines.js';

async function linesOf(chunks: Parameters<typeof readLines>[0]): Promise<readonly Line[]> {
  const lines: Line[] = [];
  for await (const line of readLines(chunks, 'log')) lines.push(line);
  return lines;
}

describe('a line that is too long', () => {
  const tooLongMessage = /^log:2: this line is longer than 16 MiB/;

  it('is rejected at one byte over the limit, but not at the limit', async () => {
    const bytes = new Uint8Array(maxLineBytes + 3).fill(97);
    bytes.set([97, 10]);
    bytes.set([10], maxLineBytes + 2);
    expect((await linesOf([bytes])).map(({ text }) => text.length)).toEqual([1, maxLineBytes]);
    expect((await linesOf([bytes.subarray(0, -1)])).map(({ isUnterminated }) => isUnterminated)).toEqual([
      false,
      true,
    ]);
    const firstLine = Uint8Array.of(97, 10);
    expect(await rejectionOf(() => linesOf([firstLine, bytes.subarray(2, -1), 'a\nb\n']))).toMatch(
      tooLongMessage,
    );
    expect(await rejectionOf(() => linesOf([firstLine, bytes.subarray(2, -1), 'a']))).toMatch(tooLongMessage);
  });
});
