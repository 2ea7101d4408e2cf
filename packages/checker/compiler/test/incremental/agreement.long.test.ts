import { key } from '@synod/tla';
import { expect, it } from 'vitest';
import { random, runs } from '../../../tla/fuzz/random.js';
import { isStressTest } from '../../src/platform.js';
import { type Follower, follow, outcome } from './follower.js';
import { specification, updates } from './generate.js';

const formulas = 24;

it('trees and views change no value, successor or error along random walks', async () => {
  const seen = new Set<string>();
  for (let run = 0; run < runs(isStressTest ? 8 : 2); run++) {
    const rng = random(86, run);
    const size = isStressTest ? 4 + rng.below(12) : 66 + 10 * (run % 2);
    const text = specification(rng, size, formulas);
    const plain = await follow(text, 'CONSTANT None = None', false);
    const incremental = await follow(text, 'CONSTANT None = None');
    const compare = (name: string, evaluate: (follower: Follower) => string): void => {
      const [expected, actual] = [outcome(() => evaluate(plain)), outcome(() => evaluate(incremental))];
      seen.add(expected.slice(0, 5));
      if (actual === expected) return;
      expect(actual, `run ${run}: ${text.split('\n').find((line) => line.startsWith(`${name}(`))}`).toBe(
        expected,
      );
    };
    for (let step = 0; step < 150; step++) {
      const values = [rng.below(size + 5), rng.below(size + 5)];
      const update = `Update${rng.below(updates.length)}`;
      compare(update, (follower) => {
        follower.state = follower.successors(update, values)[0] as Int32Array;
        return key(follower.engine.decode(follower.state, 0));
      });
      for (let i = 0; i < formulas; i++)
        compare(`Value${i}`, ({ engine, state }) =>
          key(engine.operator(`Value${i}`)?.value(state, 0, values) ?? 'missing'),
        );
      const guarded = `Guarded${rng.below(formulas / 4)}`;
      compare(guarded, (follower) =>
        key(follower.successors(guarded, values).map((state) => follower.engine.decode(state, 0).slice(-2))),
      );
      if (rng.below(60) === 0) incremental.renewEngine();
    }
  }
  expect([...seen]).toEqual(expect.arrayContaining(['TRUE', 'FALSE', 'error', '{}']));
  expect(seen).not.toContain('"miss');
});
