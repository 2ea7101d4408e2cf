import { key } from '@synod/tla';
import { expect, it } from 'vitest';
import { checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const model = (body: string, cfg: string): string =>
  writeModel(
    'M',
    { M: `---- MODULE M ----\nEXTENDS Integers, Apalache, Variants, Option\n${body}\n====` },
    cfg,
  );

it('accepts Gen until it is evaluated', async () => {
  const body = "VARIABLE n\nInit == n = 0\nAny == n \\in Gen(3)\nNext == n' = (n + 1) % 3";
  expect(await checkModel(model(body, 'INIT Init NEXT Next'))).toMatchObject({
    verdict: 'holds',
    stats: { states: 3 },
  });
  await expect(checkModel(model(body, 'INIT Any NEXT Next'))).rejects.toThrow(/`Gen` of Apalache.*symbolic/);
});

it('shows a variant as a record with one field', async () => {
  const body = String.raw`VARIABLE box
Init == box = {Variant("Ask", 1)}
Next == \E n \in VariantFilter("Ask", box) : box' = box \cup {Variant("Reply", n + 1)}
Unanswered == \A m \in box : VariantTag(m) = "Ask"`;
  const result = await checkModel(model(body, 'INIT Init NEXT Next INVARIANT Unanswered'));
  const steps = result.verdict === 'violated' ? result.counterexample.steps : [];
  expect(steps.map(({ state }) => key(state['box'] ?? ''))).toEqual([
    '{[Ask |-> 1]}',
    '{[Ask |-> 1], [Reply |-> 2]}',
  ]);
});

it.each([
  '<<VariantGetUnsafe("A", Variant("A", 1)), UNIT>> = <<1, "U_OF_UNIT">>',
  '<<VariantGetOrElse("A", Variant("A", 1), 0), VariantGetOrElse("A", Variant("B", "b"), 0)>> = <<1, 0>>',
  'IsSome(Some(1)) /\\ ~IsSome(None) /\\ IsNone(None) /\\ ~IsNone(Some(1)) /\\ Some(1) # None',
  '{OptionCase(o, LAMBDA v : v + 1, LAMBDA u : 0) : o \\in {Some(1), None}} = {2, 0}',
  '{OptionMap(LAMBDA v : v + 1, o) : o \\in {Some(1), None}} = {Some(2), None}',
  '{OptionFlatMap(LAMBDA v : Some(-v), o) : o \\in {Some(1), None}} = {Some(-1), None}',
  '{<<OptionGetOrElse(o, 0), OptionToSeq(o), OptionToSet(o)>> : o \\in {Some(1), None}} = {<<1, <<1>>, {1}>>, <<0, <<>>, {}>>}',
  'OptionGuess({}) = None /\\ OptionGuess({1, 2}) \\in {Some(1), Some(2)}',
  'OptionFunApp(<<7>>, Some(1)) = Some(7) /\\ OptionFunApp(<<7>>, None) = None',
  'OptionPartialFun(<<7, 8>>, {2, 3}) = <<Some(7), None, None>>',
])('%s', async (formula) => {
  expect((await checkModel(model(`ASSUME ${formula}`, ''))).verdict).toBe('holds');
});
