import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { replaceDirectory } from './replace-directory.js';

it('creates a directory, and then replaces it', async () => {
  const parent = join(temporaryDir(), 'new');
  const dir = join(parent, 'a');
  for (const name of ['one', 'two']) {
    await replaceDirectory(dir, async ({ result, work }) => {
      writeFileSync(join(result, name), name);
      writeFileSync(join(work, 'scratch'), '');
    });
    expect(readdirSync(dir)).toEqual([name]);
    expect(readdirSync(parent)).toEqual(['a']);
  }
});

it('keeps the old directory if writing the new one fails', async () => {
  const parent = temporaryDir();
  const dir = join(parent, 'a');
  mkdirSync(dir);
  writeFileSync(join(dir, 'old'), 'old');
  const failing = replaceDirectory(dir, async ({ result }) => {
    writeFileSync(join(result, 'half'), '');
    throw new Error('no good');
  });
  await expect(failing).rejects.toThrow('no good');
  expect(readdirSync(parent)).toEqual(['a']);
  expect(readFileSync(join(dir, 'old'), 'utf8')).toBe('old');
});
