import { expect, test } from 'vitest';
import type { LogStatus } from '../status.js';
import { pickLatest } from './probe-peers.js';

const status = (member: string, configuration: number, slot: number, identity: string): LogStatus =>
  ({ member, configuration, slot, identity, members: {} }) as LogStatus;

test('pickLatest returns the most up-to-date member with the expected identity, even if a forced recovery has a higher configuration number', () => {
  const all = [status('a1', 4, 9, 'alone'), undefined, status('a2', 3, 1, 'old'), status('a3', 3, 2, 'old')];
  expect(pickLatest(all, 'old')).toMatchObject({ number: 3, reportedBy: { member: 'a3' } });
  expect(pickLatest(all, '')).toMatchObject({ number: 4 });
  expect(pickLatest(all, 'new')).toBeUndefined();
});
