import type { LogStatus } from '@synod/log';
import { expect, test } from 'vitest';
import { decodeEntry } from '../protocol/entry.js';
import { ConsistencySchedule } from './consistency-schedule.js';
import { Quarantine } from './quarantine.js';

/** A member with an idle log. The test may change its status and state. */
function idleMember(role: string) {
  const sent: unknown[] = [];
  const status = { member: 'a1', role, leader: 'a1', configuration: 1, applied: 5, index: 5 };
  const state = { digest: 0, index: 5, async *snapshot() {} };
  const log = {
    status: () => status as LogStatus,
    propose: async (entry: Uint8Array | string) => sent.push(decodeEntry(entry as Uint8Array)),
    takeSnapshot() {},
  };
  const quarantine = new Quarantine(log, { onDivergence() {}, report() {} });
  const schedule = new ConsistencySchedule({ state, log, quarantine, options: { id: 'a1' } });
  const pass = (ms: number): unknown[] => {
    for (let time = 0; time < ms; time += 100) schedule.tick(log.status(), 100);
    return sent.splice(0);
  };
  return { status, state, quarantine, pass };
}

test('checks consistency early under heavy load, before the retained digests are overwritten', () => {
  const { status, state, pass } = idleMember('leading');
  state.digest = 1;
  status.applied = 30_004;
  expect(pass(100)).toEqual([]);
  status.applied = 30_005;
  expect(pass(100)).toEqual([{ type: 'compare', state: false }]);
  state.digest = 2;
  expect(pass(100)).toEqual([]);
});

test('a member that has received a snapshot requests comparisons of states until one confirms it', () => {
  const { quarantine, pass } = idleMember('follower');
  const compare = { type: 'compare', state: true };
  expect(pass(30_000)).toEqual([]);
  quarantine.onRestore({ origins: [7], quarantined: [] }, 9);
  expect(pass(100)).toEqual([compare]);
  expect(pass(20_000)).toEqual([compare, compare]);
  quarantine.record.origins = [];
  expect(pass(30_000)).toEqual([]);
});
