import { onDemandOf } from '@synod/state-space/internal';
import { expect, it } from 'vitest';
import { checkTrace, reportTrace } from '../src/run/check-trace.js';
import { traced } from './mapping-log.js';
import { modelOfText } from './text-model.js';

const meter = (size: number) =>
  modelOfText(
    `---- MODULE Spec ----
EXTENDS Integers
VARIABLES last, padding
Init == last = 0 /\\ padding = <<>>
Put(v) == v > last /\\ last' = v /\\ padding' = [i \\in 1..${size} |-> ${size} * v + i]
Next == \\E v \\in Nat : Put(v)
View == last
====`,
    // With a view, `checkTrace` does not try to enumerate the states.
    'INIT Init NEXT Next VIEW View',
  );
const put = { action: 'Put', params: ['$.v'] };

it("keeps the state IDs of a model's own space when validation moves on from it", async () => {
  const model = await meter(10_000);
  const validate = async (v: number) => reportTrace(await traced({ lines: [put] }, { v }), model, []).verdict;
  await validate(7);
  for (let v = 8; v < 200; v++) expect(await validate(v)).toBe('conforms');
  expect(onDemandOf(model)).not.toBe(model.onDemand);
  expect(model.onDemand?.space.values(1)[0]).toBe(7);
  const { validation } = checkTrace(await traced({ lines: [put] }, { v: 7 }), model, []);
  expect(validation.space).toBe(model.onDemand?.space);
});

it('does not pass a late event of an instance whose ending has been forgotten', async () => {
  const lines = Array.from({ length: 30_000 }, (_, id) => ({ id, v: id + 1 }));
  const map = { partitionBy: '$.id', lines: [{ ...put, final: true }] };
  const trace = await traced(map, ...lines, { id: 0, v: 1 }, { id: 20_000, v: 1 });
  expect(reportTrace(trace, await meter(1), []).instances?.reports).toMatchObject([
    { key: '20000', verdict: 'diverges' },
    { key: '0', verdict: 'could not tell' },
  ]);
});
