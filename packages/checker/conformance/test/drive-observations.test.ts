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
import { assertDriven, type DrivenOptions, driven } from '../src/fast-check/assert-driven.js';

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
  it('fails, also under a constraint, unless that path is hidden', async () => {
    for (const each of [model, constrained]) {
      await expect(assertConforms(each, bank(damage))).rejects.toThrow(`${path} is missing`);
      await assertConforms(each, bank(damage), { hiddenVariables: [path] });
    }
  });
});

it.each([
  ['cards[*].limit', true],
  ['cards.*.limit', true],
  ['cards[1]["limit"]', true],
  ['cards[1]', true],
  ['cards', true],
  ['cards[0].limit', false],
  ['cards[*].pin', false],
  ['cards[1].lim', false],
  ['cards[1].limit.more', false],
])('hiding %s excuses cards[1].limit: %s', async (path, isExcused) => {
  const adapter = bank({ cards: { ...cards, 1: { pin: 1 } } });
  const { verdict } = await driveBehaviours(model, adapter, behaviours, { hiddenVariables: [path] });
  expect(verdict).toBe(isExcused ? 'conforms' : 'diverges');
});

it('requires the entries that have a hidden field, and compares their other fields', async () => {
  const options = { hiddenVariables: ['cards[*].limit'] };
  const check = (lossy: object) => assertConforms(model, bank({ cards: lossy }), options);
  await check({ 0: { pin: 0 }, 1: { pin: 1 } });
  await expect(check({ 0: { pin: 0 } })).rejects.toThrow('cards[1] is missing');
  await expect(check({ 0: { pin: 0 }, 1: { pin: 7 } })).rejects.toThrow(/pin.* is 7/);
});

it('lets a program choose an initial state only in what is hidden', async () => {
  const free = await modelOfText(
    "---- MODULE Free ----\nVARIABLE r\nInit == r \\in [a : {0, 1}, b : {0, 1}]\nSet == r' = [r EXCEPT !.a = 2]\nNext == Set\n====",
    config,
  );
  const check = (start: (given: number) => number) => {
    let a = 0;
    const adapter: NativeAdapter = {
      reset: ({ r }) => void (a = start((r as { a: number }).a)),
      step: () => void (a = 2),
      observe: () => ({ r: { a } }),
    };
    return assertConforms(free, adapter, { hiddenVariables: ['r.b'] });
  };
  await check((given) => given);
  await expect(check(() => 0)).rejects.toThrow('after reset');
});

it('requires a complete initial state', async () => {
  const adapter = { ...bank(), observe: () => ({ ...initial, balance: { alice: 1 } }) };
  await expect(assertConforms(model, adapter)).rejects.toThrow(/after reset.*balance.bob/);
});

const random = { seed: 1, numRuns: 10 };
type Assertion = (target: Model, adapter: NativeAdapter, options: DrivenOptions) => Promise<void>;

it.each<[string, Assertion]>([
  ['assertConforms', async (target, adapter, options) => assertConforms(target, adapter, options)],
  ['assertDriven', (target, adapter, options) => assertDriven(target, adapter, { ...random, ...options })],
  [
    'driven',
    async (target, adapter, options) =>
      fc.assert(driven(target, adapter, options), {
        ...random,
        plugins: [fc.defaultReporter({ includeErrorInReport: true })],
      }),
  ],
])('%s tells a complete state from a partial one', async (name, assertion) => {
  const named = { ...model, name };
  const lossy = bank({ balance: { alice: 0 } });
  await assertion(named, bank(), {});
  expect(console.warn).not.toHaveBeenCalledWith(expect.stringContaining('the value of'));
  await assertion(named, lossy, { hiddenVariables: ['balance.bob'] });
  expect(console.warn).toHaveBeenCalledWith(expect.stringContaining('the value of balance.bob'));
  await expect(assertion(named, lossy, {})).rejects.toThrow('balance.bob is missing');
  await expect(assertion(named, bank(), { strict: true } as object)).rejects.toMatchObject({
    code: 'unknown-option',
  });
});
