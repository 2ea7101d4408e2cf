import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const script = resolve(import.meta.dirname, '../stress-tests.mjs');

function runScript(...args: readonly string[]): { status: number | null; stdout: string; stderr: string } {
  return spawnSync(process.execPath, [script, ...args], { encoding: 'utf8', cwd: join(script, '..') });
}

it('a stress test is listed with its seed and the command that reproduces it', () => {
  const { status, stdout } = runScript('--list', '--seed', '7', 'simulate');
  expect(stdout).toMatch(/^simulate +\.\/synod simulate --seeds 7\.\.10006\n/);
  expect(status).toBe(0);
});

it('an unknown name or option, or an invalid seed, is rejected with a one-line error', () => {
  for (const args of [['nothing'], ['--seed', 'x'], ['--lits']]) {
    const { status, stdout, stderr } = runScript(...args);
    expect({ status, stdout }, args.join(' ')).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^synod: [^\n]+\n$/);
  }
});

it.each([
  ['import from etcd', 'etcd'],
  ['Windows', 'wine'],
])('the stress test "%s" is skipped without %s, and does not pass', (name, program) => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-path-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  symlinkSync(process.execPath, join(dir, 'node'));
  const env = { PATH: dir };
  const { status, stdout } = spawnSync(process.execPath, [script, name], { encoding: 'utf8', env });
  expect(stdout).toContain(`skipped: ${program} is not on PATH`);
  expect(stdout).toMatch(new RegExp(`^${name} +skipped `, 'm'));
  expect(status).toBe(2);
});
