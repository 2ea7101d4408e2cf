import { expect, it } from 'vitest';
import { decideTrace } from '../src/run/check-trace.js';
import { traced } from './mapping-log.js';
import { modelOfText } from './text-model.js';

const module = String.raw`---- MODULE Spec ----
VARIABLE side
Init == side = "none"
Toss == side' \in {"heads", "tails"}
Next == Toss
NoTails == side # "tails"
====`;

const toss = (id: number) => ({ do: 'Toss', id });
const partitioned = { partitionBy: '$.id' };

it.each([
  ['invariant', 'an undecided invariant', {}, [toss(1)], {}],
  ['invariant', 'it and an allowed line', {}, [toss(1), {}], { allow: ['skipped-lines'] }],
  ['unchecked', 'it and a line that must not be skipped', {}, [toss(1), {}], {}],
  ['invariant', 'it in one instance', partitioned, [toss(1)], {}],
  ['unchecked', 'it in two instances', partitioned, [toss(1), toss(2)], {}],
] as const)('throws the code %s for %s', async (code, _, fields, records, options) => {
  const model = await modelOfText(module, 'INIT Init NEXT Next INVARIANT NoTails');
  const trace = await traced(
    { ...fields, lines: [{ when: { '$.do': 'Toss' }, action: 'Toss' }] },
    ...records,
  );
  expect(() => decideTrace(trace, model, ['log'], options)).toThrow(expect.objectContaining({ code }));
});
