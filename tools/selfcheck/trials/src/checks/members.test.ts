import { expect, test } from 'vitest';
import { compareLogs } from './members.js';

const outcomes = (executed: Readonly<Record<string, number>>, refused: readonly string[] = []) => ({
  executed: new Map(Object.entries(executed)),
  refused: new Set(refused),
});
const logs = (...commands: readonly string[]): ReadonlyMap<string, readonly string[]> =>
  new Map(commands.map((log, at) => [`a${at + 1}`, log.split('')]));

test('accepts equal logs that have every acknowledged command at its index, with or without other commands', () => {
  expect(compareLogs(logs('xyz', 'xyz'), outcomes({ x: 1, z: 3 }, ['w']))).toEqual([]);
});

test.each([
  [logs('xy', 'xz'), outcomes({}), 'at index 2 a1 has y, and a2 has z.'],
  [logs('xy', 'x'), outcomes({}), 'at index 2 a1 has y, and a2 has nothing.'],
  [logs('xyx'), outcomes({}), 'x is in the log twice, at 1 and 3.'],
  [logs('xy'), outcomes({ y: 1 }), 'a client was told that y has the index 1, and it is at 2.'],
  [logs('xy'), outcomes({ z: 3 }), 'a client was told that z has the index 3, and it is not in the log.'],
  [logs('xy'), outcomes({}, ['y']), 'a client was told that y was not executed, and it is at 2.'],
])('reports a mismatch: %#', (members, answers, problem) => {
  expect(compareLogs(members, answers)).toEqual([problem]);
});
