import {
  assertConforms,
  type DriveOptions,
  driveBehaviours,
  generateBehaviours,
  type NativeAdapter,
} from '@synod/model-testing/internal';
import { InputError } from '@synod/tla';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import { assertDriven } from '../src/fast-check/assert-driven.js';

const text = String.raw`---- MODULE Stairs ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Up == n < 3 /\ n' = n + 1
Fly == n > 9 /\ n' = 0
Next == Up \/ Fly
Low == n < 2
Still == [][n' = n]_n
Done == FALSE
====`;
const model = await modelOfText(text, 'INIT Init NEXT Next INVARIANT Low PROPERTY Still POSTCONDITION Done');
const all = generateBehaviours(model.graph(), { cover: 'steps' }).behaviours;

function stairs(top = 3): NativeAdapter {
  let n = 0;
  return {
    reset() {
      n = 0;
    },
    step: (action) => action === 'Up' && n < top && ++n > 0,
    observe: () => ({ n }),
  };
}

async function unchecked(
  adapter: NativeAdapter,
  behaviours = all,
  options: DriveOptions = {},
): Promise<string[]> {
  const report = await driveBehaviours(model, adapter, behaviours, options);
  return (report.unchecked ?? []).map(({ name, waiver }) => `${name}: ${waiver}`);
}

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

const always = ['Low', 'Still', 'Done'].map((name) => `${name}: needs-search`);

it('lists the checks of the cfg file', async () => {
  expect(await unchecked(stairs())).toEqual([...always, 'the effect of Fly: uncompared-action']);
});

it('lists what the behaviours, the options and the adapter leave out', async () => {
  const short = generateBehaviours(model.graph(), { cover: 'steps', maxLength: 1 }).behaviours;
  expect(await unchecked(stairs(), short)).toEqual(
    expect.arrayContaining([
      'the transitions that were not covered: option',
      'the disabled steps of some states: option',
    ]),
  );
  expect(await unchecked(stairs(), all, { refusals: false })).toContain('the disabled steps: option');
  expect(await unchecked({ ...stairs(), observe: () => ({}) })).toContain('the value of n: unobserved');
});

it.each([assertConforms, assertDriven])('$name names what it did not check, once', async (assertion) => {
  const named = { ...model, name: assertion.name };
  await assertion(named, stairs());
  await assertion(named, stairs());
  const lines = vi.mocked(console.warn).mock.calls.flat().join('\n').split('\n');
  expect(lines.filter((line) => line.includes('invariant Low, property Still'))).toHaveLength(1);
});

it.each([assertConforms, assertDriven])(
  '$name is inconclusive only under a denied waiver',
  async (assertion) => {
    await assertion(model, stairs(), { deny: ['vacuous'] });
    await expect(assertion(model, stairs(), { deny: ['needs-search'] })).rejects.toMatchObject({
      code: 'inconclusive',
    });
  },
);

it('is inconclusive without a step', async () => {
  const inconclusive = { code: 'inconclusive' };
  const { unchecked } = await driveBehaviours(model, stairs(), [{ start: 0, steps: [] }]);
  expect(unchecked).toContainEqual(
    expect.objectContaining({ name: 'the transitions that were not covered' }),
  );
  await expect(assertDriven(model, stairs(), { numRuns: 0 })).rejects.toMatchObject(inconclusive);
  await expect(assertDriven(model, stairs(), { maxLength: 0 })).rejects.toMatchObject(inconclusive);
});

it('accepts a regression example without steps', async () => {
  await assertDriven(model, stairs(), { examples: [[[]]], numRuns: 1 });
});

it('is inconclusive if an assumption cannot be evaluated', async () => {
  const assuming = await modelOfText(
    text.replace('Init ==', 'ASSUME 1 \\div 0 = 1\nInit =='),
    'INIT Init NEXT Next',
  );
  await expect(assertConforms(assuming, stairs())).rejects.toMatchObject({ code: 'inconclusive' });
});

it('keeps a divergence if the adapter breaks while it is shrunk', async () => {
  const adapter = stairs(4);
  let resets = 0;
  const reset: NativeAdapter['reset'] = (initial) => {
    if (++resets > 1) throw new InputError('process', 'the program is gone');
    return adapter.reset(initial);
  };
  const { verdict, failure } = await driveBehaviours(model, { ...adapter, reset }, all);
  expect([verdict, failure?.kind]).toEqual(['diverges', 'not-allowed']);
  expect(failure?.message).toContain('the program is gone');
});

it('keeps a divergence that cannot be explained', async () => {
  const checkHeader = (): never => {
    throw new InputError('limit', 'too many states');
  };
  expect((await driveBehaviours({ ...model, checkHeader }, stairs(4), all)).verdict).toBe('diverges');
});

it('fails a program that cannot be observed after it has rejected a step', async () => {
  const correct = stairs();
  let hasRejected = false;
  const adapter: NativeAdapter = {
    ...correct,
    step(...request) {
      hasRejected = correct.step(...request) === false;
      return !hasRejected;
    },
    observe() {
      if (hasRejected) throw new Error('closed');
      return correct.observe();
    },
  };
  const { failure } = await driveBehaviours(model, adapter, all);
  expect(failure).toMatchObject({
    kind: 'threw',
    message: expect.stringContaining('observe after rejecting'),
  });
});
