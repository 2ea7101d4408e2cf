import { expect, test } from 'vitest';
import { ReadResponses } from './read-responses.js';

function recorder(): {
  readonly reads: ReadResponses;
  readonly lines: string[];
  readonly clock: { now: number };
} {
  const [lines, clock] = [[] as string[], { now: 0 }];
  const reads = new ReadResponses(
    (action, fields) => lines.push(`${action} ${fields}`),
    () => clock.now,
  );
  return { reads, lines, clock };
}

function answer(reads: ReadResponses, request: number, index: number): void {
  reads.onReadIndex({ request, index, origin: () => '' });
}

test('a read index counts only if it was requested after the read arrived, and the lowest one counts', () => {
  const { reads, lines } = recorder();
  const earlier = reads.onRequest();
  const read = reads.arrive();
  answer(reads, earlier, 3);
  read.respond(9);
  const [first, second] = [reads.onRequest(), reads.onRequest()];
  answer(reads, second, 6);
  answer(reads, first, 5);
  read.respond(5);
  expect(lines).toEqual(['Read "seen":0,"applied":9', 'Read "seen":0,"applied":5,"index":5']);
});

test('correct responses are sampled, and stale ones never are', () => {
  const { reads, lines, clock } = recorder();
  reads.onExecuted(4);
  const read = reads.arrive();
  answer(reads, reads.onRequest(), 5);
  for (let i = 0; i < 100; i += 1, clock.now += 1) read.respond(5);
  expect(lines.splice(0)).toHaveLength(10);
  clock.now -= 1;
  read.respond(4);
  read.respond(3, true);
  read.respond(4, true);
  expect(lines).toEqual(['Read "seen":4,"applied":4,"index":5', 'LocalRead "seen":4,"applied":3']);
});

test('a read that has outlived its read index is not recorded', () => {
  const { reads, lines } = recorder();
  const read = reads.arrive();
  for (let index = 1; index < 10_000; index += 1) answer(reads, reads.onRequest(), index);
  read.respond(1);
  expect(lines).toEqual([]);
});
