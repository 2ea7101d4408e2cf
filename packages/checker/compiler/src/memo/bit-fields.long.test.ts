import { expect, it } from 'vitest';
import { compiledUnits } from '../../test/support.js';
import { exploreEngine } from '../search/explore.js';

const grow = "\\E n \\in (1..100) \\ x : x' = x \\cup {n} /\\ UNCHANGED y";

it.each([
  ['an invariant whose cost grows', grow, '\\A q \\in SUBSET x : Cardinality(q) <= 100'],
  [
    'a single step that never ends',
    `(Cardinality(x) > 5 => \\A i, j \\in 1..1000000 : i + j + y > 0) /\\ ${grow}`,
    'TRUE',
  ],
])('sampling does not delay a shallow violation behind %s in deep states', async (_, next, slow) => {
  const units = `Init == x = {} /\\ y = 0\nNext == ${next}\nSlow == ${slow}\nNotBoth == x # {9, 10}`;
  const { engine } = await compiledUnits(units, 'INIT Init NEXT Next INVARIANTS Slow NotBoth');
  expect(await exploreEngine(engine)).toMatchObject({
    ending: { type: 'invariant', name: 'NotBoth' },
    distinct: 866,
  });
});
