import { join } from 'node:path';
import { temporaryDir, writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { attwProblems, publintProblems } from './package-linters.js';
import { run } from './run.js';
import { packRootPackage } from './tarballs.js';

it('the tarball passes publint, and its public entry points pass attw', async () => {
  const tarball = await packRootPackage(temporaryDir());
  expect(await publintProblems(tarball)).toEqual([]);
  expect(await attwProblems(tarball)).toEqual([]);
}, 900_000);

it('both report an entry point whose declarations are missing', async () => {
  const exports = { '.': { types: './missing.d.ts', default: './index.js' } };
  const dir = writeFiles({
    'package/package.json': JSON.stringify({ name: 'sample', version: '1.0.0', type: 'module', exports }),
    'package/index.js': 'export {};',
    'package/other.d.ts': 'export {};',
  });
  await run('tar', ['czf', 'sample.tgz', 'package'], dir);
  expect(await publintProblems(join(dir, 'sample.tgz'))).toContainEqual(
    expect.stringContaining('missing.d.ts'),
  );
  expect(await attwProblems(join(dir, 'sample.tgz'))).toContainEqual(
    expect.objectContaining({ kind: 'UntypedResolution' }),
  );
});
