import { describe, expect, it } from 'vitest';
import { inChunks, observedJson, rejectionOf } from '../../test/traces.js';
import type { Trace } from '../trace.js';
import { readExecution } from './any-format.js';

const read = (text: string, size = 1_000_000): Promise<Trace> =>
  readExecution({ chunks: inChunks(new TextEncoder().encode(text), size), file: 'log' });

describe('the trace format is detected from the content', () => {
  it('without limiting the length of the file', async () => {
    const lines = Array.from({ length: 20_000 }, (_, i) => `{"action":"A","state":{"x":${i}}}\n`).join('');
    for (const size of [1000, 1_000_000_000]) {
      const { events } = await read(`{"trace":1,"spec":"P"}\n${lines}`, size);
      expect(events).toHaveLength(20_000);
      expect(observedJson(events.at(-1)?.state ?? new Map())).toEqual({ x: 19_999 });
    }
  });

  it('an endless line is rejected in bounded memory', async () => {
    for (const start of ['{"trace":1', '{"action":"', '{"#meta":"', '{"counterexample":[', 'A', '{"a":"']) {
      let bytes = 0;
      function* long(): Generator<Uint8Array> {
        yield new TextEncoder().encode(start);
        const chunk = new Uint8Array(1024 * 1024).fill(97);
        // The line is finite, so that a reader that buffers everything fails the test instead of exhausting memory.
        for (; bytes < 80 * 1024 * 1024; bytes += chunk.length) yield chunk;
      }
      expect(await rejectionOf(() => readExecution({ chunks: long(), file: 'log' }))).toMatch(
        /^log(?::1)?: (?:this line is longer than 16 MiB|the file is larger than 64 MiB|unrecognized format)/,
      );
      expect(bytes).toBeLessThan(66 * 1024 * 1024);
    }
  });
});
