// @module-tag linux
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { makeFolder } from '../storage/node-disk.js';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-folder-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

test('creates missing parents, and accepts an existing directory', () => {
  const path = join(dir, 'a', 'b', 'c');
  makeFolder(path);
  makeFolder(path);
  expect(statSync(path).isDirectory()).toBe(true);
});

test('throws the system error if the directory cannot be created', () => {
  writeFileSync(join(dir, 'file'), '');
  expect(() => makeFolder(join(dir, 'file'))).toThrow('EEXIST');
  expect(() => makeFolder(join(dir, 'file', 'a'))).toThrow(/ENOTDIR|EEXIST/);
});

test.runIf(process.platform === 'linux')(
  'fails instead of looping forever under /proc, where mkdir returns ENOENT',
  () => {
    expect(() => makeFolder('/proc/synod/a/b')).toThrow('ENOENT');
  },
);
