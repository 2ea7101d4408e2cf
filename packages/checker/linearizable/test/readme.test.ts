import { readFileSync } from 'node:fs';
import { checkLinearizability, type HistoryEvent } from '@synod/linearizable';
import { expect, test } from 'vitest';
import { counter, verdictOf } from './readme-example.js';

const text = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

test('the README shows this example verbatim', () => {
  expect(/```ts\n(.*?)```/su.exec(text('../README.md'))?.[1]).toBe(
    text('readme-example.ts').replaceAll("'@synod/", "'synod/"),
  );
});

test('the example draws the diagram in the README', () => {
  expect(text('../README.md')).toContain(`\`\`\`text\n${verdictOf()}\n\`\`\``);
  expect(verdictOf([])).toBe('unknown');
});

test('an increment of unknown outcome may or may not take effect', () => {
  const calls = (...answers: readonly (number | undefined)[]): HistoryEvent[] =>
    answers.flatMap((value, process): HistoryEvent[] => [
      { process, type: 'invoke', f: 'next' },
      { process, type: value === undefined ? 'info' : 'ok', f: 'next', value },
    ]);
  expect(checkLinearizability(calls(1, undefined, 2), counter).type).toBe('linearizable');
  expect(checkLinearizability(calls(1, undefined, 3), counter).type).toBe('linearizable');
  expect(checkLinearizability(calls(1, undefined, 4), counter).type).toBe('not-linearizable');
});
