import { expect, it } from 'vitest';
import { toyEngine, word } from '../../test/toy-engine.js';
import { exploreEngine } from './explore.js';

/** All pairs of numbers from 0 to 2. The sorted pair represents both orders. */
const pairs = {
  start: [0, 1, 2].flatMap((x) => [0, 1, 2].map((y) => [x, y])),
  steps: () => [],
};
const representative = (states: Int32Array, at: number, target: Int32Array, targetAt: number): void => {
  const pair = [word(states, at, 0), word(states, at, 1)].toSorted((a, b) => a - b);
  target.set(pair, targetAt);
};
const view = (states: Int32Array, at: number): number => word(states, at, 0);

it.each([
  ['their values', {}, 9],
  ['SYMMETRY', { representative }, 6],
  ['VIEW', { view }, 3],
  // (2, 1), (1, 2) and (1, 1) have the same view, as do (0, 2) and (0, 0).
  ['SYMMETRY and VIEW, with VIEW applied to the representative', { representative, view }, 3],
])('states are distinguished by %s', async (_, more, distinct) => {
  expect(await exploreEngine(toyEngine({ ...pairs, ...more }))).toMatchObject({ distinct, generated: 9 });
});

it('SYMMETRY merges states that VIEW alone would distinguish', async () => {
  const start = [
    [0, 1],
    [1, 0],
  ];
  const engine = toyEngine({ start, steps: () => [], representative, view });
  expect(await exploreEngine(engine)).toMatchObject({ distinct: 1 });
});
