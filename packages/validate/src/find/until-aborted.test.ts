import { describe, expect, it } from 'vitest';
import { untilAborted } from './until-aborted.js';

async function textOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(chunk.slice());
  return Buffer.concat(parts).toString();
}

describe('untilAborted', () => {
  it('yields chunks until the stream ends', async () => {
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield Buffer.from('one');
      yield Buffer.from('two');
    }
    expect(await textOf(untilAborted(chunks(), new AbortController().signal))).toBe('onetwo');
  });

  it('stops on abort even if the stream is still open', async () => {
    const stop = new AbortController();
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield Buffer.from('one');
      stop.abort();
      await new Promise(() => {});
    }
    expect(await textOf(untilAborted(chunks(), stop.signal))).toBe('one');
  });
});
