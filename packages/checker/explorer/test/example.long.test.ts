import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const read = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8');

it('runs the example in the manual, and gets the documented output', () => {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(import.meta.dirname, 'example/check.mjs')],
    {
      encoding: 'utf8',
    },
  );
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
  // Users import from the single package `synod`.
  const source = read('example/check.mjs').replaceAll("'@synod/", "'synod/");
  const page = read('../../../../docs/reference/checker-details.md');
  expect(page).toContain(`\`\`\`js\n${source}\`\`\``);
  expect(page).toContain(`\`\`\`text\n${stdout}\`\`\``);
});
