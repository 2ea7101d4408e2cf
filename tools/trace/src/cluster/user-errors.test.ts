import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readConfiguration } from '@synod/runtime';
import { readServerConfiguration } from '@synod/services/internal';
import { expect, it, onTestFinished } from 'vitest';
import { readConfigFile } from './user-errors.js';

it.each([
  ['a comment', '{\n  // the shop\n  "cluster": "shop"\n}', 2, 'comments are not allowed'],
  ['a trailing comma', '{\n  "cluster": "shop",\n}', 3, 'trailing comma before }'],
])('reports the line number for a configuration with %s', async (_, text, line, message) => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-configured-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, 'synod.json');
  writeFileSync(file, text);
  for (const read of [readServerConfiguration, readConfiguration])
    await expect(readConfigFile<unknown>(read, file)).rejects.toMatchObject({
      place: { file, line },
      message: expect.stringContaining(message),
    });
  writeFileSync(file, '{}');
  await expect(readConfigFile(readConfiguration, file)).rejects.toThrow(`invalid configuration in ${file}`);
});
