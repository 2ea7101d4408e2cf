import {
  assertConforms,
  type DriveOptions,
  driveBehaviours,
  generateBehaviours,
  type NativeAdapter,
} from '@synod/model-testing/internal';
import { InputError } from '@synod/tla';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import { assertDriven, driven } from '../src/fast-check/assert-driven.js';

const text = String.raw`---- MODULE Stairs ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Up == n < 3 /\ n' = n + 1
Fly == n > 9 /\ n' = 0
Next == Up \/ Fly
Low == n < 4
Rises == [][n' > n]_n
Done == FALSE
====`;
const model = await modelOfText(text, 'INIT Init NEXT Next INVARIANT Low PROPERTY Rises POSTCONDITION Done');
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
  return (report.unchecked ?? []).map(({ name, waiver }) => `${name}: ${waiver ?? 'scope'}`);
}

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

it('lists the checks of the cfg file', async () => {
  expect(await unchecked(stairs())).toEqual(['Done: scope', 'the effect of Fly: uncompared-action']);
});

it('lists what the behaviours and the options leave out', async () => {
  const short = generateBehaviours(model.graph(), { cover: 'steps', maxLength: 1 }).behaviours;
  expect(await unchecked(stairs(), short)).toEqual(
    expect.arrayContaining([
      'the transitions that were not covered: scope',
      'the disabled steps of some states: scope',
    ]),
  );
  expect(await unchecked(stairs(), all, { refusals: false })).toContain('the disabled steps: scope');
});

it.each([assertConforms, assertDriven])('$name names what it did not check, once', async (assertion) => {
  const named = { ...model, name: assertion.name };
  await assertion(named, stairs());
  await assertion(named, stairs());
  const lines = vi.mocked(console.warn).mock.calls.flat().join('\n').split('\n');
  expect(lines.filter((line) => line.includes('postcondition Done'))).toHaveLength(1);
});

it.each([assertConforms, assertDriven])(
  '$name is inconclusive only under a denied warning',
  async (assertion) => {
    await assertion(model, stairs(), { deny: ['never-enabled'] });
    await expect(assertion(model, stairs(), { deny: ['suspicious'] })).rejects.toMatchObject({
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
  for (const options of [{ numRuns: 0 }, { maxLength: 0 }])
    expect(() => driven(model, stairs(), options)).toThrow('no step');
  await expect(assertDriven(model, stairs(), { maxLength: 0 })).rejects.toMatchObject(inconclusive);
});

/** Like `interruptAfterTimeLimit`, which uses a timer that cannot be faked. */
function interruptOnRun<T>(last: number): fc.Plugin<T> {
  let runs = 0;
  return () => ({
    decorateRun: (run) => (value, context) => {
      const result = run(value, context);
      return ++runs < last ? result : new fc.PreconditionFailure(true);
    },
  });
}

it.each([
  ['hangs', undefined, 'inconclusive'],
  ['then diverges', true, 'diverges'],
  ['then conforms', false, undefined],
])('waits for a run that fast-check interrupts, and that %s', async (_, accepts, expected) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const inner = stairs();
  let resets = 0;
  const adapter: NativeAdapter = {
    ...inner,
    reset(initial) {
      resets += 1;
      return inner.reset(initial);
    },
    step(...call) {
      if (resets < 3 || call[0] !== 'Fly') return inner.step(...call);
      return new Promise((resolve) => accepts !== undefined && setTimeout(resolve, 8000, accepts));
    },
  };
  const result = assertDriven(model, adapter, { seed: 1, minLength: 2, plugins: [interruptOnRun(3)] }).catch(
    (error: unknown) => error,
  );
  await vi.advanceTimersByTimeAsync(600_000);
  expect(((await result) as { code?: string } | undefined)?.code).toBe(expected);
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
