import { expect, it } from 'vitest';
import { type Step, stepKey } from './slot-model.js';

it('gives different steps different keys, as JSON does', () => {
  const numbers = [0, 1, -1, 2 ** 15, -(2 ** 15), 2 ** 16, 2 ** 16 - 1];
  const lists = [[], [0, 0], [1, 0], Array.from({ length: 1000 }, () => 0), ...numbers.map((n) => [n])];
  const steps = lists.flatMap((a) =>
    lists.flatMap((b): readonly Step[] => [
      ['Accept', 1, a, 0, false, [[1, b, false]], [], []],
      ['Accept', 1, a, 0, false, [[1, b, true]], [], []],
      ['Propose', 1, a, 0, false, [[1, b, true]], [], []],
      ['Configure', 1, [], a, false, [], [], b],
      ['Configure', 1, [], [], false, [], [[1, 0, a]], b],
      ['DecideInOneLog', 1, [], 0, false, [], [], a, b],
    ]),
  );
  expect(new Set(steps.map(stepKey)).size).toBe(steps.length);
});
