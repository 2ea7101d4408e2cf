import { expect, test } from 'vitest';
import { compareLogs } from './judge-members.js';

const told = (executed: Readonly<Record<string, number>>, refused: readonly string[] = []) => ({
  executed: new Map(Object.entries(executed)),
  refused: new Set(refused),
});
const logs = (...all: readonly string[]): ReadonlyMap<string, readonly string[]> =>
  new Map(all.map((log, at) => [`a${at + 1}`, log.split('')]));

test('equal logs with every acknowledged command at its index are fine; others may be in them or not', () => {
  expect(compareLogs(logs('xyz', 'xyz'), told({ x: 1, z: 3 }, ['w']))).toEqual([]);
});

test.each([
  [logs('xy', 'xz'), told({}), 'at index 2 a1 has y, and a2 has z.'],
  [logs('xy', 'x'), told({}), 'at index 2 a1 has y, and a2 has nothing.'],
  [logs('xyx'), told({}), 'x is in the log twice, at 1 and 3.'],
  [logs('xy'), told({ y: 1 }), 'a client was told that y has the index 1, and it is at 2.'],
  [logs('xy'), told({ z: 3 }), 'a client was told that z has the index 3, and it is not in the log.'],
  [logs('xy'), told({}, ['y']), 'a client was told that y was not executed, and it is at 2.'],
])('a difference is told of: %#', (members, answers, problem) => {
  expect(compareLogs(members, answers)).toEqual([problem]);
});
