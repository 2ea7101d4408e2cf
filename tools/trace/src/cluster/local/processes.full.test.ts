import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { startProcess } from './processes.js';

it('starts a script whose path has characters that a URL escapes', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'synod é #1 '));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const script = join(directory, 'node.mjs');
  writeFileSync(script, "console.log('ready');");
  const child = startProcess(pathToFileURL(script), { id: 'a1' });
  await child.ready;
  expect(await child.exited).toEqual({ code: 0, signal: null });
});
