import type { LogStatus } from '@synod/log';
import { expect, test } from 'vitest';
import { listApplication } from '../../test/applications.js';
import { decodeEntry, type Entry } from '../protocol/entry.js';
import { replicaNumber } from '../state/divergence-record.js';
import { createStateMachine } from '../state/machine.js';
import { ConsistencySchedule } from './consistency-schedule.js';
import { Quarantine } from './quarantine.js';
import { VersionSupport } from './version-support.js';

const members = { a1: { disk: 'd' }, a2: { disk: 'd' }, a3: { disk: 'd' } };

/** A member with an idle log. The test may change its status and state. */
function idleMember(role: string) {
  const sent: unknown[] = [];
  const status = {
    member: 'a1',
    disk: 'd',
    members,
    role,
    leader: 'a1',
    configuration: 1,
    applied: 5,
    index: 5,
  };
  const state = Object.assign(createStateMachine(listApplication()), { index: 5 });
  const log = {
    status: () => status as unknown as LogStatus,
    propose: async (entry: Uint8Array | string) => sent.push(decodeEntry(entry as Uint8Array)),
    barrier: async () => 5,
    takeSnapshot() {},
  };
  const quarantine = new Quarantine(log, { onDivergence() {}, onDifferentResults() {}, report() {} });
  const schedule = new ConsistencySchedule({
    state,
    log,
    quarantine,
    versions: new VersionSupport(
      state,
      async () => ({ type: 'passed' }),
      () => {},
    ),
    reporter: { onDigestFailure() {}, onKeyOrder() {} },
    options: { id: 'a1' },
    hasFixedWording: false,
  });
  schedule.onReadIndex(5);
  const pass = (ms: number): unknown[] => {
    for (let time = 0; time < ms; time += 100) schedule.tick(log.status(), 100);
    return sent.splice(0);
  };
  return { status, state, log, quarantine, schedule, pass };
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

test('checks continue in an idle cluster while a member is quarantined, so that the quarantine can end', () => {
  const { quarantine, pass } = idleMember('leading');
  expect(pass(30_000)).toEqual([]);
  quarantine.record.quarantine(replicaNumber('a2', 'd'), { in: 'state', index: 3 });
  expect(pass(100)).toEqual([{ type: 'compare', state: true }]);
});

test('a backup waits for a running member that was too busy to report its state, although a copy agrees', async () => {
  const { log, schedule, state } = idleMember('follower');
  let index = 5;
  const apply = (entry: Entry): void => schedule.check.onApplied(++index, entry, state);
  const statesOfA2 = [undefined, 2];
  log.propose = async (bytes) => {
    const entry = decodeEntry(bytes as Uint8Array);
    if (entry?.type !== 'compare') return index;
    apply(entry);
    const checkpoint = index;
    const report = { checkpoint, results: 0, state: 1 };
    apply({ type: 'digest', member: 0, ...report });
    apply({ type: 'digest', member: 1, ...report, state: statesOfA2.shift() });
    apply({ type: 'copy-digest', member: 2, ...report, origins: [replicaNumber('a1', 'd')] });
    return checkpoint;
  };
  expect(await schedule.verifyState()).toContain('no clear majority');
});
