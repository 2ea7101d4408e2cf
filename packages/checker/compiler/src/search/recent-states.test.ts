import { expect, it } from 'vitest';
import { RecentStates } from './recent-states.js';

it('knows a key only if all its words match, even if the hashes collide', () => {
  const recent = new RecentStates(2);
  const isNew = (...key: number[]) => recent.add(Int32Array.of(9, ...key), 1, 0);
  expect([isNew(0, 0), isNew(0, 0), isNew(0, 1), isNew(1, 1), isNew(1, 1)]).toEqual([
    true,
    false,
    true,
    true,
    false,
  ]);
});
