import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { run } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README and the examples directory contain the tested example', () => {
  const tested = text('readme-example.ts').replaceAll("'@synod/", "'synod/");
  expect(/```ts\n(.*?)```/su.exec(text('../README.md'))?.[1]).toBe(tested);
  expect(text('../../../../examples/replicated-log/store.ts')).toBe(tested);
  expect(tested.split('\n').length).toBeLessThan(100);
});

test('the examples directory contains the tested transport', () => {
  const tested = text('transport-example.ts').replaceAll("'@synod/", "'synod/");
  expect(text('../../../../examples/replicated-log/transport.ts')).toBe(tested);
});

test('a write on one of three members is readable on another', async () => {
  expect(await run()).toBe('olives');
});
