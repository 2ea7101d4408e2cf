import { expect, it } from 'vitest';
import { studyPrograms } from './programs.js';
import { findStudyFailure, hasFailed, replayStudy, simulateStudy } from './run.js';
import type { StudyMove, StudySystem } from './world.js';

const cluster = { nodes: ['n1', 'n2', 'n3'], values: ['red', 'blue'] };
const systemOf = (name: string): StudySystem => ({
  program: studyPrograms[name] as StudySystem['program'],
  cluster,
  faults: 1,
});

it('finds the minimal run in which a crash before the last vote blocks all progress', () => {
  const finding = findStudyFailure(systemOf('Majority'), 'no answer', 100);
  const types = finding?.moves.map(({ type }) => type).toSorted();
  expect(types).toEqual(['Crash', 'Propose', 'Propose']);
  expect(findStudyFailure(systemOf('Majority'), 'two answers', 100)).toBeUndefined();
});

it('replayStudy skips disabled moves', () => {
  const moves: readonly StudyMove[] = [
    { type: 'Propose', to: 'n1', of: 'red' },
    { type: 'Propose', to: 'n1', of: 'blue' },
    { type: 'TimeOut', to: 'n2' },
    { type: 'Propose', to: 'n2', of: 'blue' },
    { type: 'Query', to: 'red' },
    { type: 'Query', to: 'blue' },
  ];
  const run = replayStudy(systemOf('Failover'), ['red', 'blue'], moves);
  expect(hasFailed(systemOf('Failover'), run, 'two answers')).toBe(true);
  expect(hasFailed(systemOf('Failover'), run, 'not proposed')).toBe(false);
  expect(run.moves).toEqual(moves.filter((_, i) => i !== 1));
});

it('simulateStudy is deterministic for a seed', () => {
  const system = systemOf('Revote');
  expect(simulateStudy(system, 7)).toEqual(simulateStudy(system, 7));
  expect(simulateStudy(system, 8)).not.toEqual(simulateStudy(system, 7));
});
