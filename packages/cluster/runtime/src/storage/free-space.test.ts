// @module-tag linux
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { diskSpaceOf } from './free-space.js';

it.skipIf(process.platform !== 'linux')('reports the same size as df', async () => {
  const lines = execFileSync('df', ['-P', '-k', import.meta.dirname], { encoding: 'utf8' })
    .trim()
    .split('\n');
  const kilobytes = Number(lines.at(-1)?.split(/\s+/)[1]);
  expect(Math.floor((await diskSpaceOf(import.meta.dirname)).total / 1024)).toBe(kilobytes);
});
