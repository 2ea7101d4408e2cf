import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { packageDirs } from '../packages.mjs';

// `pnpm trials faults` checks that the tests detect each seeded bug ("fault") in faults.json.

interface Fault {
  readonly file: string;
  readonly before: string;
  readonly test: string;
}

const root = resolve(import.meta.dirname, '../../../..');
const faults = JSON.parse(
  readFileSync(join(root, 'tools/dev/setup/faults.json'), 'utf8'),
) as readonly Fault[];

it('the text that each fault replaces occurs exactly once in its file', () => {
  const stale = faults.filter(
    ({ file, before }) =>
      !existsSync(join(root, file)) || readFileSync(join(root, file), 'utf8').split(before).length !== 2,
  );
  expect(stale).toEqual([]);
  expect(faults.filter(({ test }) => !existsSync(join(root, test)))).toEqual([]);
});

// A test in another package would load the built code, which faults.mjs does not rebuild for it.
it('the test of each fault is in the same package as the fault', () => {
  const packageOf = (path: string) => packageDirs(root).find((dir) => path.startsWith(`${dir}/`));
  expect(faults.filter(({ file, test }) => packageOf(file) !== packageOf(test))).toEqual([]);
});

it('there are at least 20 faults, and one in every shipped package', () => {
  expect(faults.length).toBeGreaterThanOrEqual(20);
  const packagesWithoutFault = packageDirs(root).filter(
    (dir) => !faults.some(({ file }) => file.startsWith(`${dir}/`)),
  );
  expect(packagesWithoutFault).toEqual([
    'packages/shared/testing',
    'tools/dev/bench',
    'tools/dev/setup',
    'tools/selfcheck/commands',
    'tools/selfcheck/trials',
  ]);
});
