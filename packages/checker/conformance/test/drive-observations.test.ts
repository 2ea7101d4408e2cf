import {
  assertConforms,
  driveBehaviours,
  generateBehaviours,
  type NativeAdapter,
} from '@synod/model-testing/internal';
import type { Model } from '@synod/state-space/internal';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import { assertDriven, driven } from '../src/fast-check/assert-driven.js';

const text = String.raw`---- MODULE Bank ----
EXTENDS Naturals
VARIABLES balance, term, cards, owners
Init == /\ balance = [alice |-> 1, bob |-> 0] /\ term = 1
        /\ cards = [i \in 0..1 |-> [pin |-> i, limit |-> 5]] /\ owners = {"alice", "bob"}
Pay == balance.alice > 0 /\ balance' = [alice |-> 0, bob |-> 1] /\ UNCHANGED <<term, cards, owners>>
Next == Pay
Bound == term < 5
====`;
const config = 'INIT Init NEXT Next CHECK_DEADLOCK FALSE';
const model = await modelOfText(text, config);
const constrained = await modelOfText(text, `${config} CONSTRAINT Bound`);
const { behaviours } = generateBehaviours(model.graph(), { cover: 'steps' });

const cards = { 0: { pin: 0, limit: 5 }, 1: { pin: 1, limit: 5 } };
const initial = { balance: { alice: 1, bob: 0 }, term: 1, cards, owners: new Set(['alice', 'bob']) };

/** @param damage replaces variables after the payment */
function bank(damage: object = {}): NativeAdapter {
  let state = initial;
  return {
    reset() {
      state = initial;
    },
    step() {
      if (state !== initial) return false;
      state = { ...initial, balance: { alice: 0, bob: 1 }, ...damage };
      return true;
    },
    observe: () => state,
  };
}

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

describe.each([
  ['balance.bob', { balance: { alice: 0 } }],
  ['balance.alice', { balance: { alice: undefined, bob: 1 } }],
  ['balance', { balance: {} }],
  ['term', { term: undefined }],
  ['cards[1].limit', { cards: { ...cards, 1: { pin: 1 } } }],
  ['cards[0]', { cards: { '#map': [[1, cards[1]]] } }],
  ['owners', { owners: { '#contains': ['alice'] } }],
])('a program that loses %s', (path, damage) => {
  it('has it listed as not checked', async () => {
    expect(await driveBehaviours(model, bank(damage), behaviours)).toMatchObject({
      verdict: 'conforms',
      unchecked: [{ name: `the value of ${path}`, waiver: 'unobserved' }],
    });
  });

  it('fails a strict test, also under a constraint', async () => {
    for (const each of [model, constrained])
      await expect(assertConforms(each, bank(damage), { strict: true })).rejects.toThrow(
        `${path} is missing`,
      );
  });
});

it('lists a part that is never reported only if it changes', async () => {
  const adapter = bank();
  const observe = async () => {
    const { balance } = (await adapter.observe()) as typeof initial;
    return { ...initial, balance: { alice: balance.alice }, cards: { 0: cards[0] } };
  };
  const { unchecked } = await driveBehaviours(model, { ...adapter, observe }, behaviours);
  expect(unchecked).toMatchObject([{ name: 'the value of balance.bob' }]);
});

it('requires a complete initial state in a strict test', async () => {
  const adapter = { ...bank(), observe: () => ({ ...initial, balance: { alice: 1 } }) };
  await expect(assertConforms(model, adapter, { strict: true })).rejects.toThrow(/after reset.*balance.bob/);
});

const random = { seed: 1, numRuns: 10 };
type Assertion = (target: Model, adapter: NativeAdapter, strict: boolean) => Promise<void>;

it.each<[string, Assertion]>([
  ['assertConforms', (target, adapter, strict) => assertConforms(target, adapter, { strict })],
  ['assertDriven', (target, adapter, strict) => assertDriven(target, adapter, { ...random, strict })],
  [
    'driven',
    (target, adapter, strict) =>
      fc.assert(driven(target, adapter, { strict }), {
        ...random,
        plugins: [fc.defaultReporter({ includeErrorInReport: true })],
      }),
  ],
])('%s tells a complete state from a partial one', async (name, assertion) => {
  const named = { ...model, name };
  const lossy = bank({ balance: { alice: 0 } });
  await assertion(named, bank(), true);
  await assertion(named, bank(), false);
  expect(console.warn).not.toHaveBeenCalledWith(expect.stringContaining('the value of'));
  await assertion(named, lossy, false);
  expect(console.warn).toHaveBeenCalledWith(expect.stringContaining('the value of balance.bob'));
  await expect(assertion(named, lossy, true)).rejects.toThrow('balance.bob is missing');
});
