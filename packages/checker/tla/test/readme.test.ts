import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { same, steps } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README contains the tested example', () => {
  const example = /```ts\n(.*?)```/su.exec(text('../README.md'))?.[1];
  expect(example).toBe(text('readme-example.ts').replaceAll("'@synod/", "'synod/"));
});

test('the example behaves as the README says', async () => {
  expect(same).toBe(true);
  const actual = await steps(fileURLToPath(new URL('../fixtures/ConL-tlchead.dot', import.meta.url)));
  expect(actual).toHaveLength(13);
  expect(actual[0]).toBe('Inc: o = {}, x = 0 -> o = {}, x = 1');
  expect(actual[1]).toBe('Add(p1): o = {}, x = 0 -> o = {p1}, x = 0');
});
