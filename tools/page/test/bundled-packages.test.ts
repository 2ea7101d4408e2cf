import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { packageFolder } from '../../dev/setup/packages.mjs';
import { bundled, expected } from './bundled-packages.js';

it('bundles the entry points that docs/page.md names for a browser, and they need nothing of Node', async () => {
  const root = join(import.meta.dirname, '../../..');
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    exports: Record<string, { default: string }>;
  };
  const table = readFileSync(join(root, 'docs/page.md'), 'utf8').split(
    '## The packages in a page of your own',
  )[1];
  const named = Array.from(
    table
      ?.match(/^\| `.*?\|/gm)
      ?.join()
      .matchAll(/`synod(.*?)`/g) ?? [],
    ([, name]) => {
      const [, , folder = '', ...file] = exports[`.${name}`]?.default.split('/') ?? [];
      return join(root, packageFolder(root, folder), ...file);
    },
  );
  expect(named.length).toBeGreaterThan(10);
  const input = `const { stdout } = process;
    for (const name of ['process', 'Buffer', 'setImmediate', 'SharedArrayBuffer']) delete globalThis[name];
    ${await bundled(named)}
    answer.then((found) => stdout.write(JSON.stringify(found)));`;
  expect(JSON.parse(execFileSync(process.execPath, { input, encoding: 'utf8' }))).toEqual(expected);
});
