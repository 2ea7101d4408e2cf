// The pass skips most evaluations. Here one state, outside the sample, tests a condition, so a wrong skip shows.
import { expect, it } from 'vitest';
import { checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const { raw } = String;

/** The model has 3,000 states. The conditions on `y` are never false, so they stay open to the end. */
async function listed(body: string, memoize: boolean): Promise<readonly string[] | undefined> {
  const M = raw`---- MODULE M ----
EXTENDS Integers
VARIABLES x, y, z
Init == x = 0 /\ y \in 0..2 /\ z = 0
Up == x' \in {x + 1} \cap 0..999 /\ UNCHANGED <<y, z>>
Open == y # 7 /\ y # 8
${body}
Next == Up \/ A
====`;
  const spec = writeModel('M', { M }, 'INIT Init NEXT Next CHECK_DEADLOCK FALSE');
  const { conditions } = await checkModel(spec, { conditions: true, memoize });
  expect(conditions?.undecided).toBe(0);
  return conditions?.untested.map(({ text, values }) => `${text}: ${values.join()}`).slice(2);
}

const cases: readonly (readonly [string, string, readonly string[]])[] = [
  ['a guard', raw`A == Open /\ 3 * x + y # 1501 /\ UNCHANGED <<x, y, z>>`, []],
  [
    'a guard against an error',
    raw`A == Open /\ 3 * x + y # 1501 /\ z' = 0 \div (3 * x + y - 1501) /\ UNCHANGED <<x, y>>`,
    [],
  ],
  [
    'an assignment that leaves its variable unchanged in most states',
    raw`Set == x' \in {x} \cap {998} /\ y' = y /\ z' \in {y} \cap {1}
A == Set \/ (Open /\ UNCHANGED <<x, y>> /\ IF y > 9 THEN z' = 0 ELSE UNCHANGED z)`,
    ['y > 9: false'],
  ],
  [
    'a condition inside another',
    raw`A == Open /\ (LET n == 3 * x + y IN (IF n = 1501 THEN 1 ELSE 0) = 0) /\ UNCHANGED <<x, y, z>>`,
    [],
  ],
  [
    'a condition that a constant also uses',
    raw`Keep(n) == IF n # 1501 THEN 0 ELSE 1
Table == [n \in 0..2999 |-> Keep(n)]
A == Open /\ Keep(0) \in 0..1 /\ z' \in {Table[3 * x + y]} \cap {0} /\ UNCHANGED <<x, y>>`,
    [raw`Keep(0) \in 0..1: true`],
  ],
  [
    'a condition that assigns for one caller',
    raw`Is(v, n) == v = n
A == Open /\ 3 * x + y # 1501 /\ Is(z', 0) /\ UNCHANGED <<x, y>>`,
    [],
  ],
  [
    'a step that another action takes in most states',
    raw`A == \/ Open /\ x < 0 /\ UNCHANGED <<x, y, z>>
     \/ z' \in {z} \ {3 * x + y - 1501} /\ UNCHANGED <<x, y>>`,
    ['x < 0: false'],
  ],
];

it.each(cases)('finds the one state that tests %s', async (_, body, expected) => {
  expect(await listed(body, true)).toEqual(expected);
  expect(await listed(body, false)).toEqual(expected);
});
