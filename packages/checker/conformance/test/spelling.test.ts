// Messages quote the user's values. No verdict may depend on how those are spelt.
import { join } from 'node:path';
import { infinityIn } from '@synod/state-space/internal';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import { assertEquivalent } from '../src/index.js';

const spellings = [
  'unlimited',
  'infinite',
  'too many',
  'cannot enumerate the infinite set',
  'does not fit in 32 bits',
  'x ranges over S: record it',
];

function plansModule(top: string): string {
  const text = String.raw`---- MODULE Plans ----
EXTENDS Naturals
VARIABLES plan, seats
Quota == [p \in {"free", "team"} |-> IF p = "free" THEN 1 ELSE 2]
Init == plan = "free" /\ seats = 0
Upgrade == plan # "${top}" /\ plan' = (IF plan = "free" THEN "team" ELSE "${top}") /\ UNCHANGED seats
Reserve(user, n) == user = "owner" /\ seats' = n /\ UNCHANGED plan
Next == \/ Upgrade
        \/ plan # "${top}" /\ \E user \in {"owner", "guest"}, n \in 1..Quota[plan] : Reserve(user, n)
====`;
  const directory = writeFiles({
    'Plans.tla': text,
    'Plans.cfg': 'INIT Init NEXT Next CHECK_DEADLOCK FALSE',
  });
  return join(directory, 'Plans.tla');
}

interface Account {
  readonly plan: string;
  readonly seats: number;
}

function plansReducer(top: string, checksOwner: boolean) {
  const reduce = (state: Account, event: { type: string; user?: unknown; n?: unknown }): Account => {
    const { plan } = state;
    if (plan === top) return state;
    if (event.type === 'Upgrade') return { ...state, plan: plan === 'free' ? 'team' : top };
    if (checksOwner && event.user !== 'owner') return state;
    const seats = Number(event.n);
    return seats <= (plan === 'free' ? 1 : 2) ? { ...state, seats } : state;
  };
  return { initial: { plan: 'free', seats: 0 }, reduce };
}

const open = (definitions: string) =>
  modelOfText(
    `---- MODULE M ----\nEXTENDS Integers, FiniteSets\nVARIABLE x\nInit == x = 0\n${definitions}\n====`,
    'INIT Init NEXT Next',
  );

async function failureOf(next: string): Promise<unknown> {
  const model = await open(`Next == ${next}`);
  return Promise.resolve()
    .then(() => model.graph())
    .catch((error: unknown) => error);
}

async function isWaived(assumption: string): Promise<boolean | undefined> {
  const { space } = await open(`Next == x' = x\nASSUME ${assumption}`);
  return space.checks?.assumptions[0]?.isInfinite;
}

describe.each(spellings)('with the string "%s"', (word) => {
  it('passes a correct reducer, with all parameters of Reserve', async () => {
    const { unchecked } = await assertEquivalent(plansModule(word), plansReducer(word, true));
    expect(unchecked).toMatchObject([{ reason: expect.stringContaining('no event has them') }]);
  });

  it('finds that a guest can reserve seats', async () => {
    await expect(assertEquivalent(plansModule(word), plansReducer(word, false))).rejects.toMatchObject({
      code: 'diverges',
      message: expect.stringContaining('Reserve("guest", 1)'),
    });
  });

  it('does not take a type error for an infinite model', async () => {
    const error = await failureOf(`x' = x + "${word}"`);
    expect(error).toMatchObject({ code: 'evaluation' });
    expect(infinityIn(error)).toBeUndefined();
  });

  it('does not waive an assumption that has a type error', async () => {
    expect(await isWaived(`1 + "${word}" = 2`)).toBe(false);
  });
});

it.each([
  [String.raw`x' \in Nat`, 'Nat'],
  ["x' = 2 * x + 1", '32 bits'],
])('recognizes the limit that stops %s', async (next, reason) => {
  expect(infinityIn(await failureOf(next))).toContain(reason);
});

it.each([String.raw`\A n \in Nat : n >= 0`, 'Cardinality(Nat) > 0', 'Cardinality({Nat, Int}) = 2'])(
  'waives the assumption %s',
  async (assumption) => {
    expect(await isWaived(assumption)).toBe(true);
  },
);
