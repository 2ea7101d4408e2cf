import { execFileSync } from 'node:child_process';
import { setFlagsFromString } from 'node:v8';
import { expect, it, vi } from 'vitest';
import { runServer } from './server.js';

vi.mock('node:v8', async (original) => ({
  ...(await original<typeof import('node:v8')>()),
  setFlagsFromString: vi.fn<(flags: string) => void>(),
}));

it('lets the heap of the process that serves grow, by a flag that this Node knows', async () => {
  const options = { config: 'none.json', logLevel: 'error', logFormat: 'json' } as const;
  await expect(runServer(options)).rejects.toThrow('none.json');
  expect(vi.mocked(setFlagsFromString).mock.calls).toEqual([['--heap-growing-percent=300']]);
  expect(execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' })).toContain(
    '--heap-growing-percent ',
  );
});
