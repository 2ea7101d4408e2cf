import { describe, expect, it } from 'vitest';
import { untilAborted } from './follow.js';

async function textOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(chunk.slice());
  return Buffer.concat(parts).toString();
}

describe('what comes from elsewhere', () => {
  it('is given until it ends', async () => {
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield Buffer.from('one');
      yield Buffer.from('two');
    }
    expect(await textOf(untilAborted(chunks(), new AbortController().signal))).toBe('onetwo');
  });

  it('is left when the signal comes, though more may come', async () => {
    const stop = new AbortController();
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield Buffer.from('one');
      stop.abort();
      await new Promise(() => {});
    }
    expect(await textOf(untilAborted(chunks(), stop.signal))).toBe('one');
  });
});
