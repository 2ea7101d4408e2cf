import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';

const root = resolve(import.meta.dirname, '../../../..');
const pglite = resolve(import.meta.dirname, '../node_modules/@electric-sql/pglite');

function manifest(dir: string): { version: string; devDependencies: Record<string, string> } {
  return JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8')) as ReturnType<typeof manifest>;
}

it('examples/sql-service finds its bug only with the snapshot, and passes the fix', () => {
  const project = temporaryDir();
  const filter = (file: string): boolean => !file.endsWith('node_modules');
  cpSync(join(root, 'examples/sql-service'), project, { recursive: true, filter });
  // Links are much faster than an installation.
  mkdirSync(join(project, 'node_modules/@electric-sql'), { recursive: true });
  symlinkSync(root, join(project, 'node_modules/synod'));
  symlinkSync(pglite, join(project, 'node_modules/@electric-sql/pglite'));
  expect(manifest(project).devDependencies['@electric-sql/pglite']).toBe(manifest(pglite).version);

  const args = ['--test', '--test-reporter=tap', 'service.test.mjs'];
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8' });
  expect(stdout).toContain('# pass 3');
  expect(status).toBe(0);
});
