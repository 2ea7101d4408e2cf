import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, run } from './run.js';

it('a program that hangs is killed, and its processes are listed', async () => {
  const { status, output } = await run('bash', ['-c', 'echo begun; sleep 1234 & wait'], '.', {}, 3000);
  expect(status).toBe(-1);
  expect(output).toMatch(/^begun\nbash did not exit within 3 s:\n/);
  expect(output).toMatch(/ sleep 1234$/m);
});

it('a program that cannot be started reports the error', async () => {
  const { status, output } = await run('no-such-program', []);
  expect(status).toBe(-1);
  expect(output).toContain('ENOENT');
});

it('stopping ./synod stops the server that it runs', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-ended-'));
  const printed = join(dir, 'printed');
  const lines = [
    `./synod serve --dev > ${printed} &`,
    `until grep -qs Ctrl-C ${printed}; do sleep 0.1; done`,
    'kill $!; wait $!',
  ];
  // `run` waits until every process has closed its output.
  expect(await run('bash', ['-c', lines.join('\n')], root, {}, 100_000)).toEqual({ status: 143, output: '' });
  rmSync(dir, { recursive: true });
});

it.each([3, 5])('./synod reads a file from descriptor %i', async (fd) => {
  const command = `./synod explore specs/MCConsensus.tla --cfg=/dev/fd/${fd} ${fd}<specs/MCConsensus.cfg`;
  expect(await run('bash', ['-c', command], root, {}, 100_000)).toEqual({
    status: 0,
    output: expect.stringContaining('4 distinct'),
  });
});
