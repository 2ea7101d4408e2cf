import { expect, it } from 'vitest';
import { hasFailed } from './run.js';
import { initialStudyState, type StudySystem } from './world.js';

it.each([
  [2, false],
  [3, true],
])('explores a program that waits for %i of two values in a Set', (needed, isStuck) => {
  const proposed = ['x', 'y'];
  const system: StudySystem<ReadonlySet<string>> = {
    program: {
      start: () => new Set(),
      propose: (state, value) => new Set([...state, value]),
      query: (up) => (up.get('a')?.size === needed ? ['x'] : []),
    },
    cluster: { nodes: ['a'], values: proposed },
    faults: 0,
  };
  expect(
    hasFailed(system, { proposed, moves: [], world: initialStudyState(system, proposed) }, 'no answer'),
  ).toBe(isStuck);
});
