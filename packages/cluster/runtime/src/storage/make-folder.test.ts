import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { makeFolder } from '../storage/node-disk.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-folder-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('creates missing parents, and accepts an existing directory', () => {
  const path = join(folder, 'a', 'b', 'c');
  makeFolder(path);
  makeFolder(path);
  expect(statSync(path).isDirectory()).toBe(true);
});

test('throws the system error if the directory cannot be created', () => {
  writeFileSync(join(folder, 'file'), '');
  expect(() => makeFolder(join(folder, 'file'))).toThrow('EEXIST');
  expect(() => makeFolder(join(folder, 'file', 'a'))).toThrow(/ENOTDIR|EEXIST/);
});

test.runIf(process.platform === 'linux')(
  'fails instead of looping forever under /proc, where mkdir returns ENOENT',
  () => {
    expect(() => makeFolder('/proc/synod/a/b')).toThrow('ENOENT');
  },
);
