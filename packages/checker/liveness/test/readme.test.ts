import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withStrongFairness, withWeakFairness } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README shows the example that is tested here', () => {
  const example = /```ts\n(.*?)```/su.exec(text('../README.md'))?.[1];
  expect(example).toBe(text('readme-example.ts').replaceAll("'@synod/", "'synod/"));
});

test('the example has the results that the README states', () => {
  expect(withWeakFairness).toEqual(['Toggle', 'Toggle', 'back to state 0']);
  expect(withStrongFairness).toEqual(['holds']);
});
