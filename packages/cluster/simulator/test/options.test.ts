import { clusterOf } from '@synod/roles';
import {
  logAdapter,
  narrateSchedule,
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
import { noFaults } from '../src/simulation/fault-rates.js';

const cluster = clusterOf(['a1']);
const schedule = { cluster, timing: {}, limits: {}, moves: [] };
const misspelled = { cluster, values: ['A'], faults: noFaults, move: 5 } as never;
const unknownOption = { seeds: 5 } as never;

test.each([
  ['simulate', () => simulate(1, misspelled)],
  ['simulateLog', () => simulateLog(1, misspelled)],
  ['openWorld', () => openWorld(cluster, unknownOption)],
  ['openWorld', () => replay(schedule, unknownOption)],
  ['openLogWorld', () => openLogWorld(cluster, unknownOption)],
  ['openLogWorld', () => replayLog(schedule, unknownOption)],
  ['narrateSchedule', () => narrateSchedule(schedule, unknownOption)],
  ['rolesAdapter', () => rolesAdapter({} as never, unknownOption)],
  ['logAdapter', () => logAdapter({} as never, unknownOption)],
  ['savings', () => savings(unknownOption)],
])('%s rejects an unknown option', (name, call) => {
  expect(call).toThrow(new RegExp(`^${name} has no option "`));
});

test("a replicated log node accepts a peer's handshake, and stops when a sync fails", () => {
  const world = openLogWorld(clusterOf(['a1', 'a2']));
  const [first, second] = [world.node('a1'), world.node('a2')];
  first.greeted(second);
  expect([first.up, first.takesPart, first.standing.listensTo('a2')]).toEqual([true, true, true]);
  first.failSync();
  expect([first.up, second.up]).toEqual([false, true]);
});
