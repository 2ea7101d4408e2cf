import { expect, it } from 'vitest';
import type { probeLatestConfiguration } from './probe-peers.js';
import type { ReconfigurationState } from './state.js';
import { reconfigurationTick } from './tick.js';

const entry = (id: string) => ({ address: `${id}:1`, disk: `disk of ${id}` });
const all = { a1: entry('a1'), a2: entry('a2'), a3: entry('a3') };

/** The state of a member that has had no leader for a while, with only the fields that the periodic check reads. */
function leaderless(): ReconfigurationState {
  const configuration = { number: 2, identity: 'cluster', members: all };
  return {
    options: { id: 'a3', members: {} },
    moved: new Map(),
    members: { cluster: { name: 'log' } },
    retiring: [],
    checks: 0,
    leaderlessChecks: 7,
    current: {
      configuration: 2,
      store: { beginning: { configuration, index: 0 }, origin: { identity: all.a3.disk } },
      member: { hasSnapshot: false, replica: { slot: 4, ballot: 1, leader: undefined } },
    },
  } as unknown as ReconfigurationState;
}

/** A probe that reports a newer configuration, which excludes a3 and has executed `slot` slots. */
function removedAt(slot: number): typeof probeLatestConfiguration {
  const { a3: _, ...members } = all;
  const latest = { number: 3, identity: 'cluster', members, reportedBy: { slot } };
  return async () => latest as unknown as Awaited<ReturnType<typeof probeLatestConfiguration>>;
}

it('a removed member stays until the new configuration has committed a slot, because it may hold the only copy of the state', async () => {
  await reconfigurationTick(leaderless(), removedAt(0));
  await expect(reconfigurationTick(leaderless(), removedAt(1))).rejects.toMatchObject({ code: 'removed' });
});

it('a removed member checks whether it may leave, even while it still knows a leader', async () => {
  const removed = leaderless();
  Object.assign(removed.current.member.replica, { leader: 'a1' });
  await reconfigurationTick(removed, removedAt(1));
  Object.assign(removed, { leaderlessChecks: 7, isRemoved: true });
  await expect(reconfigurationTick(removed, removedAt(1))).rejects.toMatchObject({ code: 'removed' });
});

it('a node with a new disk joins the configuration that added it, even if it started as an initial member', async () => {
  const disk = 'a new disk';
  const waiting = {
    ...leaderless(),
    options: { id: 'a3', members: { a1: 'a1:1', a2: 'a2:1', a3: 'a3:1' } },
    members: { cluster: { name: 'log', acceptors: Object.keys(all) } },
    isWaitingToJoin: true,
    transport: {},
    current: {
      configuration: 1,
      store: { origin: { identity: disk } },
      handshake: { identityOf: (id: keyof typeof all) => all[id].disk },
      member: { hasSnapshot: false, replica: { slot: 0, ballot: -1, leader: undefined } },
    },
  } as unknown as ReconfigurationState;
  const members = { ...all, a3: { address: 'a3:1', disk } };
  const latest = { number: 2, identity: 'cluster', members, reportedBy: { slot: 1 } };
  const probe = (async () => latest) as unknown as typeof probeLatestConfiguration;
  // The tick gets as far as switching the transport, which this fake does not support.
  await expect(reconfigurationTick(waiting, probe)).rejects.toMatchObject({ code: 'transport' });
});

it('the deletion of old logs can be awaited', async () => {
  const state = leaderless();
  let finish = (): void => {};
  const removeLogsBefore: ReconfigurationState['disk']['removeLogsBefore'] = () => {
    return new Promise((resolve) => {
      finish = resolve;
    });
  };
  Object.assign(state.current.member, { hasSnapshot: true, announceSuccessorActive: () => {} });
  Object.assign(state, {
    checks: 99,
    leaderlessChecks: 0,
    isStopped: false,
    replayed: [],
    disk: { removeLogsBefore },
  });
  const pendingCheck = reconfigurationTick(state, removedAt(0));
  const later = new Promise((resolve) => void setImmediate(() => resolve('later')));
  expect(await Promise.race([state.pendingPurge, later])).toBe('later');
  finish();
  await Promise.all([state.pendingPurge, pendingCheck]);
});
