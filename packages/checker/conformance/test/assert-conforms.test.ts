import { assertConforms, type NativeAdapter } from '@synod/model-testing/internal';
import type { TraceValue } from '@synod/state-space/internal';
import { afterEach, expect, it, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import { assertDriven } from '../src/fast-check/assert-driven.js';

const model = await modelOfText(
  String.raw`---- MODULE Till ----
EXTENDS Integers, FiniteSets
VARIABLES cash, paid, total
Init == cash = [i \in 0..1 |-> 1] /\ paid = {} /\ total = [all |-> 0, bonus |-> 0]
Pay(i) == /\ cash[i] > 0 /\ cash' = [cash EXCEPT ![i] = 0] /\ paid' = paid \cup {i}
          /\ total' = [total EXCEPT !.all = @ + 1]
Next == \E i \in 0..1 : Pay(i)
====`,
  'INIT Init NEXT Next',
);

/** A correct implementation. `change` replaces some of its observed values. */
function till(change: (paid: ReadonlySet<number>) => Record<string, TraceValue> = () => ({})): NativeAdapter {
  const paid = new Set<number>();
  return {
    reset: () => paid.clear(),
    step: (_, { i }) => paid.size < paid.add(i as number).size,
    observe: () => ({
      cash: new Map([1, 0].map((i) => [i, paid.has(i) ? 0 : 1])),
      paid,
      total: { all: BigInt(paid.size), bonus: 0 },
      ...change(paid),
    }),
  };
}

afterEach(() => void vi.restoreAllMocks());

it('accepts Sets, Maps and bigints with the right contents, without a warning', async () => {
  const warn = vi.spyOn(console, 'warn');
  await assertConforms(model, till());
  expect(warn).not.toHaveBeenCalled();
});

it.each<readonly [string, Record<string, TraceValue>, string]>([
  ['a Set that lacks an element', { paid: new Set([0]) }, 'paid is {"#set":[0]}, expected {0, 1}'],
  ['a Map that lacks an entry', { cash: new Map([[0, 0]]) }, 'cash is {"#exact":{"#map":[[0,0]]}}, expected'],
  ['a Map that lacks a field', { total: new Map([['all', 2]]) }, 'total is {"#exact":{"all":2}}, expected'],
  ['an empty Map', { cash: new Map() }, 'cash is [], expected'],
  [
    'a wrong bigint',
    { total: { all: 2n ** 64n, bonus: 0 } },
    '{"#bigint":"18446744073709551616"}, expected 2',
  ],
])('rejects %s', async (_, wrong, message) => {
  const running = assertConforms(
    model,
    till((paid) => (paid.size === 2 ? wrong : {})),
  );
  await expect(running).rejects.toThrow(message);
  await expect(running).rejects.toThrow(/\nbehaviour: Pay\(\d\), Pay\(\d\)$/);
});

it('compares a Map in full after an object with the same JSON has matched', async () => {
  let calls = 0;
  const adapter: NativeAdapter = {
    ...till(),
    observe: () => ({ total: calls++ === 0 ? { bonus: 0 } : new Map([['bonus', 0]]) }),
  };
  await expect(
    assertConforms(model, adapter, { refusals: false, hiddenVariables: ['cash', 'paid', 'total.all'] }),
  ).rejects.toThrow('total is');
});

it('says if the implementation avoids some transitions', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const coin = await modelOfText(
    String.raw`---- MODULE Coin ----
VARIABLE side
Init == side = "edge"
Toss == side = "edge" /\ side' \in {"heads", "tails"}
Pick == side = "tails" /\ side' = "gone"
Next == Toss \/ Pick
====`,
    'INIT Init NEXT Next',
  );
  let side = 'edge';
  await assertConforms(coin, {
    reset() {
      side = 'edge';
    },
    step(action) {
      if (action !== 'Toss' || side !== 'edge') return false;
      side = 'heads';
      return true;
    },
    observe: () => ({ side }),
  });
  expect(warn.mock.calls).toEqual([[expect.stringContaining('outcomes of Toss')]]);
});

it.each([
  ['assertConforms', assertConforms],
  ['assertDriven', assertDriven],
])('%s throws an error that contains the report once and has no cause', async (_, assert) => {
  const running = assert(model, { ...till(), step: () => true });
  const error = (await running.catch((thrown: unknown) => thrown)) as Error;
  expect(error.message.match(/^(?:after Pay|the implementation accepted)/gm)).toHaveLength(1);
  expect(error.cause).toBeUndefined();
});
