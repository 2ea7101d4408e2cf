import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { run } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README contains the tested example', () => {
  const example = /```ts\n(.*?)```/su.exec(text('../README.md'))?.[1];
  expect(example).toBe(text('readme-example.ts').replaceAll("'@synod/", "'synod/"));
});

test('the example prints what the README shows', () => {
  const output = run('x = 1', 'y = 2').join('\n');
  expect(/```text\n(.*?)\n```/su.exec(text('../README.md'))?.[1]).toBe(output);
});
