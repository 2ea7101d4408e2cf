import { expect, it } from 'vitest';
import { modelOf, orFailure, pairOf } from './pair.js';

// In each case, storing a string in y makes the invariant fail to evaluate, on a row that a shortcut would skip.
it.each(
  String.raw`~\E m \in x : m.acc \in y /\ m.bal = -n
~\E m \in x : m.acc # (CHOOSE v \in y : TRUE) /\ m.bal = -n
\A m \in x : m.acc \in y \/ m.bal > 0
\A m \in x : m.acc # (CHOOSE v \in y : TRUE) \/ m.bal > 0
\A m \in x : ~\E v \in y : v = m.bal + 100`.split('\n'),
)('gives up where TLC would compare an integer with a string: %s', async (invariant) => {
  const units = String.raw`CONSTANT None
VARIABLES x, y, n
Init == x = {[acc |-> i % 3, bal |-> i] : i \in 1..30} /\ y = {None} /\ n = 31
Grow == x' = x \cup {[acc |-> 0, bal |-> n]} /\ n' = n + 1 /\ y' = y
Number == y' = {7} /\ UNCHANGED <<x, n>>
Text == y' = {"7"} /\ UNCHANGED <<x, n>>
Next == Grow \/ Number \/ Text
Inv == ${invariant}`;
  for (const last of ['Number', 'Text']) {
    const pair = await pairOf(modelOf(units, 'CONSTANT None = None INVARIANT Inv'), 12);
    for (const action of ['Grow', 'Grow', 'Grow', last]) {
      const to = pair.plain.successors(action, [])[0] as Int32Array;
      const holds = orFailure(() => pair.plain.engine.invariants[0]?.holds(to, 0));
      pair.moveTo(to, pair.compare({ action }, holds ? to : undefined, action));
    }
    expect(pair.counts).toMatchObject({ needless: 0, rejected: last === 'Text' ? 1 : 0 });
  }
});

it.each([
  [String.raw`Cardinality((1..x) \cap (50..300))`, 'accepted'],
  [String.raw`(150..300) \cap (1..x)`, 'accepted'],
  [String.raw`"a" \in (1..x) \cap (50..300)`, 'rejected'],
  [String.raw`"a" \in (1..x) \cap (300..400)`, 'rejected'],
])('intersects long intervals as the ordinary engine does: %s', async (value, result) => {
  const pair = await pairOf(
    modelOf(`VARIABLE x\nInit == x = 200\nStep == x' = (${value})\nNext == Step`),
    12,
  );
  pair.compare(
    { action: 'Step' },
    orFailure(() => pair.plain.successors('Step', [])[0]),
    value,
  );
  expect(pair.counts).toMatchObject({ [result]: 1 });
});

// A view of SubSeq ignores appended items, and must ignore nothing else.
it.each([
  String.raw`[x EXCEPT ![3] = 0]`,
  String.raw`SubSeq(x, 1, 2) \o <<0>> \o SubSeq(x, 4, Len(x))`,
  'SubSeq(x, 1, 10)',
  'Append(Tail(x), 0)',
])('notices that a prefix changes: %s', async (changed) => {
  const units = String.raw`VARIABLE x
Init == x = [k \in 1..30 |-> k]
Grow == x' = Append(x, 1)
Change == x' = ${changed}
Next == Grow \/ Change
Inv == \A k \in 3..20 : SubSeq(x, 3, k) = [j \in 1..(k - 2) |-> j + 2]`;
  const pair = await pairOf(modelOf(units, 'INVARIANT Inv'), 12);
  for (const action of ['Grow', 'Grow', 'Grow', 'Grow', 'Change']) {
    const to = pair.plain.successors(action, [])[0] as Int32Array;
    const holds = orFailure(() => pair.plain.engine.invariants[0]?.holds(to, 0));
    pair.moveTo(to, pair.compare({ action }, holds ? to : undefined, action));
  }
  expect(pair.counts).toEqual({ accepted: 4, needless: 0, rejected: 1 });
});
