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
