// False theorems about folds. The right value of each fold is computed here, without the prover or the model checker.
import type { GeneratedTheorem } from './generate-theorems.js';
import type { Pick } from './support.js';

const sets: readonly (readonly [text: string, elements: readonly number[]])[] = [
  ['1..3', [1, 2, 3]],
  ['{2, 1 + 1}', [2]],
  ['1..0', []],
  [String.raw`{1, 2} \cup {2, 3}`, [1, 2, 3]],
  [String.raw`(1..3) \ {2}`, [1, 3]],
  [String.raw`{i % 2 : i \in 1..3}`, [0, 1]],
];

/** Operators on an element `e` and the accumulator `a`. The last two are not sums. */
const steps: readonly (readonly [text: string, step: (a: number, e: number) => number])[] = [
  ['e + a', (a, e) => e + a],
  ['a - e', (a, e) => a - e],
  ['IF e > 1 THEN a + 1 ELSE a', (a, e) => (e > 1 ? a + 1 : a)],
  ['a + (e - 2)', (a, e) => a + e - 2],
  ['e - a', (a, e) => e - a],
  ['a + a + e', (a, e) => a + a + e],
];

/** Each relates three folds, so that the axioms for pairs and triples apply, and is wrong by one. */
export function falseSums(pick: Pick, count: number): readonly GeneratedTheorem[] {
  return Array.from({ length: count }, (_, index) => {
    const [op, step] = steps[index % steps.length] as (typeof steps)[number];
    const folds = [pick(sets), pick(sets), pick(sets)].map(([set, elements]) => ({
      text: `FoldSet(LAMBDA e, a : ${op}, 0, ${set})`,
      value: elements.reduce(step, 0),
    }));
    const total = folds.reduce((sum, { value }) => sum + value, 0);
    const claim = pick([`# ${total}`, `< ${total}`, `> ${total}`]);
    return {
      text: `THEOREM Sum${index} == ${folds.map(({ text }) => text).join(' + ')} ${claim}`,
      isTrue: false,
    };
  });
}
