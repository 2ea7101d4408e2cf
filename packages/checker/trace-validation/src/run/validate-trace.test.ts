import { join } from 'node:path';
import { openSpecification } from '@synod/state-space/node/internal';
import { writeFiles } from '@synod/testing';
import { readExecutionSync } from '@synod/trace-validation/schemas/internal';
import { expect, it } from 'vitest';
import { validateTrace } from './validate-trace.js';

const room = String.raw`---- MODULE Room ----
VARIABLE inside
Init == inside = {}
Enter(p) == inside = {} /\ inside' = {p}
Leave(p) == p \in inside /\ inside' = {}
Next == \E p \in {"a", "b"} : Enter(p) \/ Leave(p)
====`;

it.each([
  [{}, false],
  [{ a: 2 }, true],
])('two critical sections conform only if the clocks order them: %j', async (heard, conforms) => {
  const dir = writeFiles({ 'Room.tla': room, 'Room.cfg': 'INIT Init NEXT Next' });
  const { space } = await openSpecification({ spec: join(dir, 'Room.tla') });
  const visit = (process: string, past: object) =>
    ['Enter', 'Leave'].map((action, seq) => ({
      process,
      seq,
      clock: { ...past, [process]: seq + 1 },
      action,
      params: [process],
    }));
  const lines = [{ trace: 1, spec: 'Room', order: 'causal' }, ...visit('a', {}), ...visit('b', heard)];
  const trace = readExecutionSync(lines.map((line) => JSON.stringify(line)).join('\n'), 'run');
  expect(validateTrace(trace, space).outcome.conforms).toBe(conforms);
});
