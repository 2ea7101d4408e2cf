import { readFileSync } from 'node:fs';
import { key } from '@synod/tla';
import { expect, it } from 'vitest';
import { agreement, successors } from './readme-example.js';

it('the README contains the tested example', () => {
  const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
  const example = readFileSync(new URL('readme-example.ts', import.meta.url), 'utf8').replaceAll(
    "'@synod/",
    "'synod/",
  );
  expect(readme).toContain(`\`\`\`ts\n${example}\`\`\`\n`);
});

it('the example behaves as the README says', () => {
  expect(agreement()).toEqual([3, true]);
  expect(successors.map((state) => key(state.chosen))).toEqual(['{"x"}', '{"y"}']);
});
