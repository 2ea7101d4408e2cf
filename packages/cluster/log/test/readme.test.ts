import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { run } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the example is the same in the README, in the folder of examples, and here', () => {
  const tested = text('readme-example.ts');
  expect(/```ts\n(.*?)```/su.exec(text('../README.md'))?.[1]).toBe(tested);
  // There the one package takes the place of its parts.
  expect(text('../../../../examples/replicated-log/store.ts')).toBe(
    tested.replace('@synod/log', 'synod/log'),
  );
  expect(tested.split('\n').length).toBeLessThan(100);
});

test('three members in one process read what one of them was told', async () => {
  expect(await run()).toBe('olives');
});
