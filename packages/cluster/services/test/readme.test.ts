import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { run } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README shows this example verbatim', () => {
  expect(/```ts\n(.*?)```/su.exec(text('../README.md'))?.[1]).toBe(
    text('readme-example.ts').replaceAll("'@synod/", "'synod/"),
  );
});

test('three members in one process share a counter', async () => {
  expect(await run()).toBe(3);
});
