import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findBug, learned, trace } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README contains the tested example', () => {
  const example = /```ts\n(.*?)```/su.exec(text('../README.md'))?.[1];
  expect(example).toBe(text('readme-example.ts').replaceAll("'@synod/", "'synod/"));
});

test('the example behaves as the README says', () => {
  expect(new Set(learned).size).toBe(1);
  expect(trace[0]).toContain('"spec":"Paxos"');
  expect(findBug()).toMatch(/^[56] moves: a\d had promised ballot \d, but restarted with maxBal -1\.$/u);
});
