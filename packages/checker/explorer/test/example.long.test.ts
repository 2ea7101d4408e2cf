import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const read = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8');

it('runs the example in the README and the manual, and gets the documented output', () => {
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
  for (const page of ['../README.md', '../../../../docs/check/model-checking.md']) {
    expect(read(page)).toContain(`\`\`\`js\n${source}\`\`\``);
    expect(read(page)).toContain(`\`\`\`text\n${stdout}\`\`\``);
  }
});
