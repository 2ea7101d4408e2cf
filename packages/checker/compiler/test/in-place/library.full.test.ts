// The shortcuts for Max, Min, (+) and (-), in both engines, against the definitions on the plain evaluator.
import { key } from '@synod/tla';
import { expect, it } from 'vitest';
import { type Follower, follow, outcome } from '../incremental/follower.js';
import { modelOf, orFailure, pairOf } from './pair.js';

const header = 'INSTANCE Bags\nINSTANCE FiniteSetsExt\nCONSTANT None\nVARIABLES x, y';
const withNone = 'CONSTANT None = None';

const stepOf = (follower: Follower, action: string): string =>
  outcome(() =>
    Object.values(follower.engine.decode(follower.successors(action, [])[0] as Int32Array, 0))
      .map(key)
      .join(),
  );

/** Assigns each expression to y. Returns the number that the in-place engine evaluated. */
async function compareEngines(init: string, expressions: readonly string[], cfg = ''): Promise<number> {
  const actions = expressions.map((_, i) => `A${i}`);
  const units = String.raw`${header}
One(e, B) == 1
Init == x = (${init}) /\ y = 0
${expressions.map((text, i) => String.raw`A${i} == x' = x /\ y' = (${text})`).join('\n')}
Next == ${actions.join(' \\/ ')}`;
  const config = `${withNone} ${cfg}`;
  const [plain, trees] = [await follow(units, config, false), await follow(units, config)];
  const pairs = [await pairOf(modelOf(units, config), 1), await pairOf(modelOf(units, config), 12)];
  for (const [i, action] of actions.entries()) {
    const message = expressions[i] as string;
    expect(stepOf(trees, action), message).toEqual(stepOf(plain, action));
    for (const pair of pairs)
      pair.compare(
        { action },
        orFailure(() => pair.plain.successors(action, [])[0]),
        message,
      );
  }
  return Math.min(...pairs.map(({ counts }) => counts.accepted));
}

it.each([
  ['{3}', 2],
  ['{4, -1, 3}', 2],
  ['-3..200', 2],
  [String.raw`{(k * 37) % 211 : k \in 1..150}`, 2],
  ['{}', 0],
  ['3', 0],
  ['{"a"}', 0],
  ['{TRUE}', 0],
  ['{{1}, {2}}', 0],
  ['{None}', 0],
  [String.raw`{None} \cup 1..100`, 0],
])('takes the extremes of %s', async (set, evaluated) => {
  expect(await compareEngines(set, ['Max(x)', 'Min(x)'])).toBe(evaluated);
});

it('takes the extremes of lazy sets', async () => {
  const sets = String.raw`1..x; x..1; {k \in 1..x : k % 7 = 0}; {k \in 1..x : 1 \div (k - 50) = 0}; Nat; SUBSET {x}; [k \in Nat |-> x]`;
  expect(
    await compareEngines(
      '200',
      sets.split('; ').flatMap((set) => [`Max(${set})`, `Min(${set})`]),
    ),
  ).toBe(4);
});

const sequence = String.raw`[k \in 1..100 |-> 1 + (k % 2)]`;
const records = String.raw`[m \in [id : 1..100] |-> 1 + (m.id % 2)]`;
const bags = String.raw`<<>>
<<1, 2>>
2 :> 1 @@ 100 :> 5 @@ 101 :> 1
[a |-> 1, b |-> 2]
None :> 1
[id |-> 1] :> 1 @@ [id |-> 2] :> 1 @@ [id |-> 0] :> 3
[id |-> "1"] :> 1
${sequence}
${records}
[k \in 2..66 |-> 1]
1 :> 2147483647`.split('\n');
const others = String.raw`<<0, 2>>
<<-1>>
<<1, "a">>
[${sequence} EXCEPT ![50] = 0]
[${sequence} EXCEPT ![50] = "a"]
{1}
3`.split('\n');
const sets =
  String.raw`{}; {1}; {2}; {100}; {101, 102}; {"a"}; {None}; {[id |-> 2]}; {[id |-> "1"]}; 1..100; Nat; 3`.split(
    '; ',
  );

it.each([...bags, ...others])('adds to and subtracts from %s', async (left) => {
  const operands = [...bags, ...others, ...sets.map((set) => `SetToBag(${set})`), String.raw`1 \div 0`];
  const expressions = operands.flatMap((right) =>
    ['(+)', '(-)'].flatMap((operator) => [`x ${operator} (${right})`, `(${right}) ${operator} x`]),
  );
  const evaluated = await compareEngines(left, [...expressions, 'x (+) x', 'x (-) x', 'IsABag(x)']);
  expect(evaluated).toBeGreaterThanOrEqual(bags.includes(left) ? 12 : 0);
});

it('follows a cfg file that replaces an operator of the definitions', async () => {
  const expressions = ['x (+) SetToBag({1})', 'x (-) SetToBag({1})'];
  expect(await compareEngines(sequence, expressions, 'CONSTANT CopiesIn <- One')).toBe(2);
  expect(await compareEngines('1..100', ['Max(x)'], 'CONSTANT Max <- Min')).toBe(1);
});
