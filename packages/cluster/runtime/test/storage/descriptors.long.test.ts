// @module-tag linux
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

/** Exhausts the file descriptors before each operation, and releases them when the operation has had time to fail. */
const script = `
import { closeSync, openSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { nodeDisk as disk } from '../../dist/storage/node-disk.js';
const dir = process.argv[1];
const file = dir + '/file';
const operations = {
  create: async () => (await disk.create(file)).close(),
  open: async () => (await disk.open(file)).close(),
  read: () => disk.read(file),
  openToRead: async () => (await disk.openToRead(file)).close(),
  list: () => disk.list(dir),
  syncFolder: () => disk.syncFolder(dir),
  lock: async () => (await disk.lock(dir))(),
};
const results = {};
for (const [name, operation] of Object.entries(operations)) {
  const descriptors = [];
  try { for (;;) descriptors.push(openSync('/dev/null')); } catch {}
  const result = operation().then(() => 'done', (error) => error.code);
  await sleep(50);
  for (const descriptor of descriptors) closeSync(descriptor);
  results[name] = await result;
}
console.log(JSON.stringify(results));
`;

it.skipIf(process.platform === 'win32')('waits for a file descriptor instead of failing', () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-descriptors-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const node = [process.execPath, '--input-type=module', '-e', script, dir];
  const output = execFileSync('sh', ['-c', 'ulimit -n 256 && exec "$@"', 'sh', ...node], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });
  expect(Object.values(JSON.parse(output))).toEqual(Array.from({ length: 7 }, () => 'done'));
});
