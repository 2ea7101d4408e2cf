import { expect, test } from 'vitest';
import { throttleChunks } from './chunks.js';

/** Yields three chunks. Reuses the previous chunk's buffer if the consumer passes it to `next()`. */
async function* chunks(): AsyncGenerator<Uint8Array, void, unknown> {
  let buffer = new Uint8Array(1);
  for (let value = 1; value <= 3; value += 1) {
    buffer[0] = value;
    if ((yield buffer) !== buffer) buffer = new Uint8Array(1);
  }
}

test('chunks stay intact for a consumer that retains them', async () => {
  const received: unknown[] = [];
  for await (const chunk of throttleChunks(chunks())) received.push(chunk);
  expect(received).toEqual([1, 2, 3].map((value) => Uint8Array.of(value)));
});

test('buffers are reused for a consumer that copies each chunk', async () => {
  const received = new Set<unknown>();
  for await (const chunk of throttleChunks(chunks(), { areCopied: true })) received.add(chunk);
  expect(received.size).toBe(1);
});
