import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { mutations } from './readme-example.js';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');

it('the README contains the example verbatim', () => {
  const example = readFileSync(new URL('readme-example.ts', import.meta.url), 'utf8').replaceAll(
    "'@synod/",
    "'synod/",
  );
  expect(readme).toContain(`\`\`\`ts\n${example}\`\`\`\n`);
});

it('the example returns what the README says', async () => {
  const [first, second, ...rest] = await mutations('Paxos!Send');
  expect(rest).toEqual([]);
  expect(readme).toContain(`\`${first}\``);
  expect(readme).toContain(`\`${second}\``);
});
