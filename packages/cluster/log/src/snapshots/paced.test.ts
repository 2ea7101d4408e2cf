import { expect, test } from 'vitest';
import { paced } from './paced.js';

/** Writes each piece in the memory of the last one, if that came back. */
async function* pieces(): AsyncGenerator<Uint8Array, void, unknown> {
  let memory = new Uint8Array(1);
  for (let each = 1; each <= 3; each += 1) {
    memory[0] = each;
    if ((yield memory) !== memory) memory = new Uint8Array(1);
  }
}

test('whoever keeps the pieces of a state finds them as they were', async () => {
  const kept: unknown[] = [];
  for await (const piece of paced(pieces())) kept.push(piece);
  expect(kept).toEqual([1, 2, 3].map((each) => Uint8Array.of(each)));
});

test('whoever says that each piece is copied before the next one gets the same memory again', async () => {
  const kept = new Set<unknown>();
  for await (const piece of paced(pieces(), { areCopied: true })) kept.add(piece);
  expect(kept.size).toBe(1);
});
