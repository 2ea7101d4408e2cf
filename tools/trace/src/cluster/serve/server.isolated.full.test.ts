import { execFileSync } from 'node:child_process';
import { setFlagsFromString } from 'node:v8';
import { expect, it, vi } from 'vitest';
import { runServer } from './server.js';

vi.mock('node:v8', async (original) => ({
  ...(await original<typeof import('node:v8')>()),
  setFlagsFromString: vi.fn<(flags: string) => void>(),
}));

it('sets the heap growth factor with a V8 flag that this Node version supports', async () => {
  const options = { config: 'none.json', logLevel: 'error', logFormat: 'json' } as const;
  await expect(runServer(options)).rejects.toThrow('none.json');
  expect(vi.mocked(setFlagsFromString).mock.calls).toEqual([['--heap-growing-percent=300']]);
  expect(execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' })).toContain(
    '--heap-growing-percent ',
  );
});
