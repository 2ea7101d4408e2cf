import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { packageDir } from '../../dev/setup/packages.mjs';
import { bundleProgram, expected } from './bundled-packages.js';

it('bundles the browser entry points listed in the manual without any Node dependency', async () => {
  const root = join(import.meta.dirname, '../../..');
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    exports: Record<string, { default: string }>;
  };
  const table = readFileSync(join(root, 'docs/reference/web-ui-details.md'), 'utf8').split(
    '## Using the packages in a browser',
  )[1];
  const entryPoints = Array.from(
    table
      ?.match(/^\| `.*?\|/gm)
      ?.join()
      .matchAll(/`synod(.*?)`/g) ?? [],
    ([, name]) => {
      const [, , dir = '', ...file] = exports[`.${name}`]?.default.split('/') ?? [];
      return join(root, packageDir(root, dir), ...file);
    },
  );
  expect(entryPoints.length).toBeGreaterThan(10);
  const input = `const { stdout } = process;
    for (const name of ['process', 'Buffer', 'setImmediate', 'SharedArrayBuffer']) delete globalThis[name];
    ${await bundleProgram(entryPoints)}
    answer.then((found) => stdout.write(JSON.stringify(found)));`;
  expect(JSON.parse(execFileSync(process.execPath, { input, encoding: 'utf8' }))).toEqual(expected);
});
