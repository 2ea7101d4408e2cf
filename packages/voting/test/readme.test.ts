import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { chosen } from './readme-example.js';

it('the README contains the tested example', () => {
  const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
  const example = readFileSync(new URL('readme-example.ts', import.meta.url), 'utf8').replaceAll(
    "'@synod/",
    "'synod/",
  );
  expect(readme).toContain(`\`\`\`ts\n${example}\`\`\`\n`);
});

it('the example chooses a value', () => {
  expect(chosen).toEqual(['y']);
});
