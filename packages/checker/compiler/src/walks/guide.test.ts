import { expect, it } from 'vitest';
import { Guide } from './guide.js';
import { wideRandom } from './wide-random.js';

function walk(guide: Guide, words: readonly number[]): void {
  for (const [index, word] of words.entries()) guide.visit(Int32Array.of(word), index + 1);
}

const restart = (guide: Guide): unknown => guide.restart(wideRandom(1, 'walks')).map(([word]) => word);

it('restarts on the shortest way to the rarest value, also after a translation', () => {
  const guide = new Guide(1);
  walk(guide, [0, 1, 2, 1, 2, 1, 2, 3]);
  for (const state of guide.states) state.set(state.map((word) => word + 10));
  guide.reindex();
  walk(guide, [10, 13]);
  expect(restart(guide)).toEqual([10, 13]);
  expect(guide.size).toBe(5);
});

it('frees the states of a variable that has too many values', () => {
  const guide = new Guide(1);
  for (let word = 1; word < 5000; word++) walk(guide, [0, word]);
  expect([guide.size, restart(guide)]).toEqual([0, []]);
});
