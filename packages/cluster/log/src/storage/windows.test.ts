import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { clusterOf } from '@synod/roles';
import { temporaryDir } from '@synod/testing';
import { expect, it, vi } from 'vitest';
import { createBackup } from './backup.js';
import { openLogStorage } from './open.js';

it.each<[string, (path: string) => Promise<unknown>]>([
  ['a data directory', (folder) => openLogStorage({ folder, cluster: clusterOf(['a1']), node: 'a1' })],
  ['a backup', (file) => createBackup(file, { cluster: 'shop', node: 'a1', configuration: 0, index: 1 })],
])('on Windows, %s is refused in one line before anything is written', async (_, create) => {
  const dir = temporaryDir();
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  await expect(create(join(dir, 'data')).finally(() => platform.mockRestore())).rejects.toMatchObject({
    code: 'unsupported-platform',
    message: expect.stringMatching(/^.* on Windows.*$/),
  });
  expect(readdirSync(dir)).toEqual([]);
});
