import {
  assertConforms,
  type DriveReport,
  driveBehaviours,
  generateBehaviours,
  type NativeAdapter,
} from '@synod/model-testing/internal';
import type { Model } from '@synod/state-space/internal';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import { assertDriven } from '../src/fast-check/assert-driven.js';

const text = String.raw`---- MODULE Counter ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Up == n' = n + 1
Jump == n' \in {n + 1, n + 2}
Clear == n > 0 /\ n' = 0
Big == n >= 2 /\ n' = n
Next == Up \/ Jump \/ Clear \/ Big
Bound == n < 3
Small == n' - n < 2 /\ n' < 3
====`;

interface Choices {
  /** The distance of a Jump. By default, the requested one. */
  readonly jump?: number;
  readonly isHidden?: boolean;
  readonly clearsZero?: boolean;
  readonly max?: number;
}

function counter({
  jump,
  isHidden = false,
  clearsZero = false,
  max = Infinity,
}: Choices = {}): NativeAdapter {
  let n = 0;
  return {
    reset() {
      n = 0;
    },
    step(action, _, expected) {
      if (action === 'Big') return n >= 2;
      if (action === 'Clear' ? n === 0 && !clearsZero : n >= max) return false;
      if (action === 'Jump')
        n = jump === undefined ? ((expected?.['n'] as number | undefined) ?? n + 1) : n + jump;
      else n = action === 'Up' ? n + 1 : 0;
      return true;
    },
    observe: () => (isHidden ? {} : { n }),
  };
}

const hiding = ({ isHidden }: Choices) => ({ hiddenVariables: isHidden === true ? ['n'] : [] });

function drive(model: Model, adapter: NativeAdapter, options = {}): Promise<DriveReport> {
  return driveBehaviours(
    model,
    adapter,
    generateBehaviours(model.graph(), { cover: 'steps' }).behaviours,
    options,
  );
}

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

describe.each(['CONSTRAINT Bound', 'ACTION_CONSTRAINT Small'])('with %s', async (constraint) => {
  const model = await modelOfText(text, `INIT Init NEXT Next ${constraint}`);

  it('a program without the bound conforms, and the report names the constraint', async () => {
    const report = await drive(model, counter());
    expect(report).toMatchObject({ verdict: 'conforms', left: 0 });
    expect(report.refusals).toBe(3);
    expect(report.unchecked?.filter(({ kind }) => kind === 'transitions')).toMatchObject([
      { name: `the steps beyond ${constraint}`, status: 'waived' },
    ]);
  });

  it.each<readonly [string, Choices]>([
    ['has the same bound', { max: 2 }],
    ['chooses a step beyond it', { jump: 2 }],
    ['chooses a step beyond it unobserved', { jump: 2, isHidden: true }],
  ])('a program that %s conforms', async (_, choices) => {
    await assertConforms(model, counter(choices), hiding(choices));
    await assertDriven(model, counter(choices), { ...hiding(choices), seed: 1, numRuns: 30 });
  });

  it.each<readonly [string, Choices, string]>([
    ['takes a disabled step', { clearsZero: true }, 'not-allowed'],
    ['takes a disabled step unobserved', { clearsZero: true, isHidden: true }, 'not-allowed'],
    ['rejects an enabled step', { max: 1 }, 'refused'],
    ['goes to a state that the specification rules out', { jump: 7 }, 'observation'],
  ])('a program that %s diverges', async (_, choices, kind) => {
    expect(await drive(model, counter(choices), hiding(choices))).toMatchObject({
      verdict: 'diverges',
      failure: { kind },
    });
    await expect(assertDriven(model, counter(choices), { ...hiding(choices), seed: 1 })).rejects.toThrow(
      'the implementation',
    );
  });

  describe('in an export without its module', () => {
    const space = {
      ...model.space,
      checks: undefined,
      unconstrained: undefined,
      exportedUnder: [constraint],
    };
    const exported = { ...model, space };

    it('no step is expected to be rejected, and the report says so', async () => {
      const report = await drive(exported, counter());
      expect(report).toMatchObject({ verdict: 'conforms', refusals: 0 });
      expect(report.unchecked).toContainEqual(
        expect.objectContaining({ name: 'the disabled steps', status: 'waived' }),
      );
    });

    it('a step to an unknown state is inconclusive', async () => {
      await expect(assertConforms(exported, counter({ jump: 2 }))).rejects.toMatchObject({
        code: 'inconclusive',
      });
    });

    it('rejecting an enabled step still diverges', async () => {
      expect((await drive(exported, counter({ max: 1 }))).failure?.kind).toBe('refused');
    });
  });
});
