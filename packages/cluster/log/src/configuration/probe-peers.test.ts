import { expect, test } from 'vitest';
import type { LogStatus } from '../status.js';
import { pickLatest } from './probe-peers.js';

const status = (member: string, configuration: number, slot: number, identity: string): LogStatus =>
  ({ member, configuration, slot, identity, members: {} }) as LogStatus;

test('a forced new cluster does not hide the original one, whose most advanced member is reported', () => {
  const all = [status('a1', 4, 9, 'alone'), undefined, status('a2', 3, 1, 'old'), status('a3', 3, 2, 'old')];
  expect(pickLatest(all, 'old')).toMatchObject({ number: 3, reportedBy: { member: 'a3' } });
  expect(pickLatest(all, '')).toMatchObject({ number: 4 });
  expect(pickLatest(all, 'new')).toBeUndefined();
});
