import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { explanation, exploration, isStep } from './readme-example.js';

it('the README shows the example that is tested here', () => {
  const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
  const example = readFileSync(new URL('readme-example.ts', import.meta.url), 'utf8').replaceAll(
    "'@synod/",
    "'synod/",
  );
  expect(/```ts\n(.*?)```/su.exec(readme)?.[1]).toBe(example);
});

it('the example finds the violation', () => {
  expect(exploration).toMatchObject({
    ending: { type: 'invariant', name: 'Low', path: [{}, {}, {}, {}] },
    distinct: 4,
    generated: 4,
  });
});

it('the example explains the step', () => {
  expect(isStep).toBe(true);
  expect(explanation).toMatchObject({
    holds: false,
    conjuncts: [{ text: 'count < Limit', place: { file: 'Counter.tla', line: 7, column: 6 } }],
  });
});
