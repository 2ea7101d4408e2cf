import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readTrace } from '@synod/conformance/internal';
import { expect, test } from 'vitest';
import { inFile, inMemory } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README contains the tested example', () => {
  const example = /```ts\n(.*?)```/su.exec(text('../README.md'))?.[1];
  expect(example).toBe(text('readme-example.ts').replaceAll("'@synod/", "'synod/"));
});

test('the example behaves as the README describes', async () => {
  expect((await readTrace({ chunks: [inMemory()], file: 'a1' })).events[0]?.clock).toEqual(
    new Map(Object.entries({ p0: 1, a1: 1 })),
  );
  const dir = mkdtempSync(join(tmpdir(), 'recorder-'));
  try {
    const path = join(dir, 'a1.ndjson');
    expect([inFile(path), inFile(path)]).toEqual([{ a1: 1 }, { a1: 2 }]);
    const { events } = await readTrace({ chunks: [readFileSync(path)], file: path });
    expect(events.map(({ seq }) => seq)).toEqual([0, 1]);
  } finally {
    rmSync(dir, { recursive: true });
  }
});
