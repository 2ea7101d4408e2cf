import { expect, test } from 'vitest';
import { compareLogs } from './check-members.js';

const outcomes = (executed: Readonly<Record<string, number>>, rejected: readonly string[] = []) => ({
  executed: new Map(Object.entries(executed)),
  rejected: new Set(rejected),
});
const logs = (...commands: readonly string[]): ReadonlyMap<string, readonly string[]> =>
  new Map(commands.map((log, at) => [`a${at + 1}`, log.split('')]));

test('accepts equal logs that have every acknowledged command at its index, with or without other commands', () => {
  expect(compareLogs(logs('xyz', 'xyz'), outcomes({ x: 1, z: 3 }, ['w']))).toEqual([]);
});

test.each([
  [logs('xy', 'xz'), outcomes({}), 'at index 2, a1 has y but a2 has z.'],
  [logs('xy', 'x'), outcomes({}), 'at index 2, a1 has y but a2 has nothing.'],
  [logs('xyx'), outcomes({}), 'x appears twice in the log, at indexes 1 and 3.'],
  [logs('xy'), outcomes({ y: 1 }), 'y was acknowledged at index 1, but it is at index 2.'],
  [logs('xy'), outcomes({ z: 3 }), 'z was acknowledged at index 3, but it is not in the log.'],
  [logs('xy'), outcomes({}, ['y']), 'y was reported as not executed, but it is at index 2.'],
])('reports a mismatch: %#', (members, outcomes, problem) => {
  expect(compareLogs(members, outcomes)).toEqual([problem]);
});
