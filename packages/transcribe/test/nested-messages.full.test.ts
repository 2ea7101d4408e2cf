import { expect, it } from 'vitest';
import { compare } from './compare.js';

it('writes messages that hold other messages', async () => {
  const replies = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => `[to${n} |-> m, also |-> m]`).join(', ');
  const M = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES m, n
Init == m = [first |-> 0] /\ n = 0
Next == n < 2 /\ n' = n + 1 /\ m' \in {${replies}}
====
`;
  const { report } = await compare({ M }, 'INIT Init NEXT Next CHECK_DEADLOCK FALSE');
  expect(report.verdict).toBe('conforms');
});
