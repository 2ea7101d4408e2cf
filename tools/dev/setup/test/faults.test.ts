import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { packageFolders } from '../packages.mjs';

// What notices each fault is tried by `node tools/dev/setup/faults.mjs`, which `npm run trials` runs.

interface Fault {
  readonly file: string;
  readonly before: string;
  readonly test: string;
}

const root = resolve(import.meta.dirname, '../../../..');
const faults = JSON.parse(
  readFileSync(join(root, 'tools/dev/setup/faults.json'), 'utf8'),
) as readonly Fault[];

it('each fault can be made: its text is in its file, once', () => {
  const stale = faults.filter(
    ({ file, before }) =>
      !existsSync(join(root, file)) || readFileSync(join(root, file), 'utf8').split(before).length !== 2,
  );
  expect(stale).toEqual([]);
  expect(faults.filter(({ test }) => !existsSync(join(root, test)))).toEqual([]);
});

it('there are 20 faults, at least one a package', () => {
  expect(faults.length).toBeGreaterThanOrEqual(20);
  const without = packageFolders(root).filter(
    (folder) => !faults.some(({ file }) => file.startsWith(folder)),
  );
  // One measures, the other sets up.
  expect(without).toEqual(['tools/dev/bench', 'tools/dev/setup']);
});
