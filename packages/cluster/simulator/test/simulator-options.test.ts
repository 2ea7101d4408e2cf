import { clusterOf } from '@synod/roles';
import {
  logAdapter,
  narrateSchedule,
  noFaults,
  openLogWorld,
  openWorld,
  replay,
  replayLog,
  rolesAdapter,
  savings,
  simulate,
  simulateLog,
} from '@synod/simulator';
import { expect, test } from 'vitest';

const cluster = clusterOf(['a1']);
const schedule = { cluster, timing: {}, limits: {}, moves: [] };
const given = { cluster, values: ['A'], faults: noFaults, move: 5 } as never;
const only = { seeds: 5 } as never;

test.each([
  ['simulate', () => simulate(1, given)],
  ['simulateLog', () => simulateLog(1, given)],
  ['openWorld', () => openWorld(cluster, only)],
  ['openWorld', () => replay(schedule, only)],
  ['openLogWorld', () => openLogWorld(cluster, only)],
  ['openLogWorld', () => replayLog(schedule, only)],
  ['narrateSchedule', () => narrateSchedule(schedule, only)],
  ['rolesAdapter', () => rolesAdapter({} as never, only)],
  ['logAdapter', () => logAdapter({} as never, only)],
  ['savings', () => savings(only)],
])('%s refuses an option that it does not know', (name, call) => {
  expect(call).toThrow(new RegExp(`^${name} does not know "`));
});

test('a node of the replicated log hears another, and stops when its disk fails', () => {
  const world = openLogWorld(clusterOf(['a1', 'a2']));
  const [one, other] = [world.node('a1'), world.node('a2')];
  one.greeted(other);
  expect([one.up, one.takesPart, one.standing.listensTo('a2')]).toEqual([true, true, true]);
  one.failSync();
  expect([one.up, other.up]).toEqual([false, true]);
});
