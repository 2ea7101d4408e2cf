import { createHash } from 'node:crypto';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';

/** Saves its arguments, so that the test need not wait for a limit to pass. */
const fakeJava =
  '#!/bin/sh\nif [ "$1" = --list-modules ]; then echo jdk.compiler; else echo "$@" > "$0.args"; fi\n';

it.each([
  [[], 'Infinity'],
  [['--wait', '5'], '5'],
])('a worker with the options %j waits for %s seconds', async (options, seconds) => {
  const home = writeFiles({ 'bin/java': fakeJava, 'empty.jar': '' });
  const java = join(home, 'bin/java');
  chmodSync(java, 0o755);
  const run = await synod(['tlc-worker', '127.0.0.1', '--bind', '127.0.0.1', ...options], {
    env: {
      JAVA_HOME: home,
      TLA2TOOLS_JAR: join(home, 'empty.jar'),
      SYNOD_TLC_SHA256: createHash('sha256').digest('hex'),
    },
  });
  expect(run.status, run.stderr).toBe(0);
  expect(readFileSync(`${java}.args`, 'utf8').split(' ')).toContain(`-Dsynod.waitSeconds=${seconds}`);
});
