import type { LogStatus } from '@synod/log';
import { expect, test } from 'vitest';
import { decodeEntry } from '../protocol/entry.js';
import { VersionSwitch } from './version-switch.js';

test.each([
  ['all members support more', 2, 0, [{ type: 'switch-version', version: 2 }]],
  ['one member does not', 1, 0, []],
  ['a member may have been rolled back since it answered', 2, 61_000, []],
])('a poll in which %s', (_, common, ageMs, expected) => {
  const sent: unknown[] = [];
  const log = { propose: async (entry: Uint8Array | string) => sent.push(decodeEntry(entry as Uint8Array)) };
  const versions = new VersionSwitch({ version: 1, supportedVersion: 3 }, log, {
    commonVersionAt: () => common,
  });
  versions.onPoll(5, performance.now() - ageMs);
  for (let tick = 0; tick < 2; tick += 1) versions.tick({ electionTimeoutMs: 60_000 } as LogStatus);
  expect(sent).toEqual(expected);
});
