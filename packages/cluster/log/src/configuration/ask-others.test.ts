import { expect, test } from 'vitest';
import type { LogStatus } from '../log-status.js';
import { latestOf } from './ask-others.js';

const status = (member: string, configuration: number, slot: number, identity: string): LogStatus =>
  ({ member, configuration, slot, identity, members: {} }) as LogStatus;

test('a member that went on alone does not hide the others, and who is furthest tells of them', () => {
  const all = [status('a1', 4, 9, 'alone'), undefined, status('a2', 3, 1, 'old'), status('a3', 3, 2, 'old')];
  expect(latestOf(all, 'old')).toMatchObject({ number: 3, by: { member: 'a3' } });
  expect(latestOf(all, '')).toMatchObject({ number: 4 });
  expect(latestOf(all, 'new')).toBeUndefined();
});
