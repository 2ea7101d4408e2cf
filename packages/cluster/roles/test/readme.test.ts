import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { choose } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README contains the tested example', () => {
  const example = /```ts\n(.*?)```/su.exec(text('../README.md'))?.[1];
  expect(example).toBe(text('readme-example.ts').replaceAll("'@synod/", "'synod/"));
});

test('the example prints what the README shows', () => {
  const output = choose({ a1: 'A' }).join('\n');
  expect(/```text\n(.*?)\n```/su.exec(text('../README.md'))?.[1]).toBe(output);
});

test('one of two proposed values is chosen, and every node learns it', () => {
  const chosenLines = choose({ a1: 'A', a3: 'K' }).filter((line) => line.endsWith('is chosen'));
  expect(new Set(chosenLines)).toEqual(new Set(['a1: K is chosen', 'a2: K is chosen', 'a3: K is chosen']));
});
