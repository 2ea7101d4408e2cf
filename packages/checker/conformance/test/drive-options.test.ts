import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  assertConforms,
  driveBehaviours,
  generateBehaviours,
  type NativeAdapter,
  type NativeValuesAdapter,
} from '@synod/model-testing/internal';
import type { AssertionFailure, Model } from '@synod/state-space/internal';
import { temporaryDir } from '@synod/testing';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';
import { assertDriven, driven } from '../src/fast-check/assert-driven.js';

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

const config = 'INIT Init NEXT Next CHECK_DEADLOCK FALSE';
const errorOf = (running: Promise<unknown>): Promise<AssertionFailure> =>
  running.then(
    () => expect.unreachable(),
    (error: unknown) => error as AssertionFailure,
  );

const dialText = `---- MODULE Dial ----
EXTENDS Naturals, Sizes
VARIABLE n
Init == n = 0
Turn == n' = (n + 1) % Positions
Next == Turn
====`;

function dial(positions = 3): NativeAdapter {
  let n = 0;
  return {
    reset: () => void (n = 0),
    step: () => void (n = (n + 1) % positions),
    observe: () => ({ n }),
  };
}

function dialFiles(): { spec: string; cfg: string; libraries: string[] } {
  const dir = temporaryDir();
  mkdirSync(join(dir, 'shared'));
  writeFileSync(join(dir, 'shared/Sizes.tla'), '---- MODULE Sizes ----\nPositions == 3\n====');
  writeFileSync(join(dir, 'Dial.tla'), dialText);
  writeFileSync(join(dir, 'Other.cfg'), config);
  return { spec: join(dir, 'Dial.tla'), cfg: join(dir, 'Other.cfg'), libraries: [join(dir, 'shared')] };
}

const lamps = await modelOfText(
  String.raw`---- MODULE Lamps ----
EXTENDS Naturals
VARIABLE lit
Init == lit = [i \in 0..1 |-> FALSE]
Light(chosen) == lit' = [i \in 0..1 |-> i \in chosen]
Next == \E chosen \in SUBSET (0..1) : Light(chosen)
====`,
  config,
);

type Lamps = NativeValuesAdapter<{ lit: boolean[] }, { type: 'Light'; chosen: Set<number> }>;

/** It consumes its arguments, so it passes only if each call gets new objects. */
function lampsAdapter(maxLit = 2): Lamps {
  let lit: boolean[] = [];
  return {
    nativeValues: true,
    reset: (initial) => void (lit = initial.lit.splice(0)),
    step(_, { chosen }, expected) {
      expect(expected).toEqual({ lit: [chosen.has(0), chosen.has(1)] });
      const isAllowed = chosen.size <= maxLit;
      lit = lit.map((__, i) => chosen.delete(i));
      return isAllowed;
    },
    observe: () => ({ lit: new Map(lit.entries()) }),
  };
}

describe.each([
  ['assertConforms', assertConforms],
  ['assertDriven', assertDriven],
] as const)('%s', (_, assertion) => {
  const assert = assertion as typeof assertConforms;

  it('takes a cfg file and libraries', async () => {
    const { spec, cfg, libraries } = dialFiles();
    await assert(spec, dial(), { cfg, libraries });
    await assert(spec, dial(), { cfg, libraries, timeoutMs: 600_000 });
    const error = await errorOf(assert(spec, dial(4), { cfg, libraries }));
    expect(error.code).toBe('diverges');
    expect(error.events).toEqual([{ type: 'Turn' }, { type: 'Turn' }, { type: 'Turn' }]);
  });

  it('keeps the files that come with the path of the module', async () => {
    const { spec, cfg, libraries } = dialFiles();
    await assert({ spec, cfg, libraries } as never, dial());
  });

  it('names the steps by the option events', async () => {
    const { spec, ...files } = dialFiles();
    writeFileSync(spec, dialText.replace('Next == Turn', 'Press == Turn\nNext == Press'));
    const { events } = await errorOf(assert(spec, dial(1), { ...files, events: ['Press'] }));
    expect(events).toEqual([{ type: 'Press' }]);
  });

  it('rejects them for an opened model', async () => {
    expect((await errorOf(assert(lamps, lampsAdapter(), { cfg: 'Other.cfg' }))).code).toBe('options');
  });

  it.each(['reset', 'step', 'observe'])('is inconclusive if %s hangs', async (method) => {
    const adapter = { ...lampsAdapter(), [method]: () => new Promise(() => {}) };
    expect((await errorOf(assert(lamps, adapter, { timeoutMs: 30 }))).code).toBe('inconclusive');
  });

  it('is inconclusive if the time is up before the model is open', async () => {
    const { spec, ...files } = dialFiles();
    expect((await errorOf(assert(spec, dial(), { ...files, timeoutMs: 1e-6 }))).code).toBe('inconclusive');
  });

  it('sends native values on request, and reports native events', async () => {
    await assert(lamps, lampsAdapter());
    const { events } = await errorOf(assert(lamps, lampsAdapter(1)));
    expect(events).toEqual([{ type: 'Light', chosen: new Set([0, 1]) }]);
  });
});

it('keeps a failure if the time runs out while it is shrunk', async () => {
  const inner = lampsAdapter(1);
  const step: Lamps['step'] = (...call) => {
    if (call[1].chosen.size === 2) vi.spyOn(performance, 'now').mockReturnValue(Infinity);
    return inner.step(...call);
  };
  const error = await errorOf(assertDriven(lamps, { ...inner, step }, { timeoutMs: 600_000, seed: 1 }));
  expect(error.code).toBe('diverges');
});

it("fails if a run exceeds fast-check's timeout", async () => {
  const adapter = { ...lampsAdapter(), step: () => new Promise<boolean>(() => {}) };
  const examples = [[['Light({0})']]] as const;
  const error = await errorOf(
    assertDriven(lamps, adapter, { plugins: [fc.timeout(1)], examples, endOnFailure: true }),
  );
  expect(error).toMatchObject({ name: 'SynodError', code: 'diverges' });
  expect(error.events).toEqual([{ type: 'Light', chosen: new Set([0]) }]);
});

it('driven sends native values, and fails with events', async () => {
  await fc.assert(driven(lamps, lampsAdapter()));
  const { cause } = await errorOf(fc.assert(driven(lamps, lampsAdapter(1))));
  expect(cause).toMatchObject({ code: 'diverges', events: [{ type: 'Light', chosen: new Set([0, 1]) }] });
  expect(() => driven(lamps, lampsAdapter(), { timeoutMs: 1 } as object)).toThrow('timeoutMs');
});

it('sends the trace format by default', async () => {
  const step = vi.fn<NativeAdapter['step']>(() => true);
  await assertConforms(lamps, { reset() {}, step, observe: () => ({}) }, { hiddenVariables: ['lit'] });
  expect(step).toHaveBeenCalledWith('Light', { chosen: { '#set': [0] } }, expect.anything());
});

const historyText = String.raw`---- MODULE History ----
EXTENDS Naturals
VARIABLES n, seen, last
Init == n = 0 /\ seen = {} /\ last = 0
Turn == n' = (n + 1) % 3 /\ seen' = seen \cup {n} /\ last' = n
Next == Turn
Few == 2 \notin seen
====`;
const history = await modelOfText(historyText, config);

async function unchecked(model: Model, adapter: NativeAdapter, options = {}): Promise<readonly string[]> {
  const { behaviours } = generateBehaviours(model.graph(), { cover: 'steps' });
  const report = await driveBehaviours(model, adapter, behaviours, options);
  expect(report).toMatchObject({ verdict: 'conforms', warnings: [] });
  return (report.unchecked ?? []).map(({ name, waiver }) => `${name}: ${waiver ?? 'scope'}`);
}

describe('hiddenVariables', () => {
  const options = { hiddenVariables: ['seen', 'last'] };

  it('lists the variables, and does not require them', async () => {
    expect(await unchecked(history, dial(), options)).toEqual([
      'the value of seen: scope',
      'the value of last: scope',
    ]);
    await assertConforms(history, dial(), options);
    expect(vi.mocked(console.warn).mock.calls).toEqual([
      [expect.stringMatching(/seen, .*last: the program does not/)],
    ]);
    await assertDriven(history, dial(), options);
    await fc.assert(driven(history, dial(), options));
  });

  it('applies beyond a constraint', async () => {
    const bounded = await modelOfText(historyText, `${config} CONSTRAINT Few`);
    await assertConforms(bounded, dial(), options);
    await expect(assertConforms(bounded, dial(2), options)).rejects.toThrow('n is 0, expected 2');
  });

  it('still compares the other variables, and a hidden one that is reported', async () => {
    await expect(assertConforms(history, dial(4), options)).rejects.toThrow('n is 3, expected 0\n');
    const adapter = { ...dial(), observe: () => ({ n: 0, last: 7 }) };
    await expect(assertConforms(history, adapter, options)).rejects.toThrow('last is 7');
  });

  it('is suggested for a variable that is never reported', async () => {
    const { message } = await errorOf(assertConforms(history, dial(), { hiddenVariables: ['last'] }));
    expect(message).toContain("add 'seen' to hiddenVariables");
    expect(message).not.toContain('last is missing');
  });

  it('rejects an unknown name', async () => {
    const error = await errorOf(assertConforms(history, dial(), { hiddenVariables: ['sene'] }));
    expect(error).toMatchObject({ code: 'options', message: expect.stringContaining('did you mean seen?') });
  });
});

describe('an action that no state enables', async () => {
  const model = await modelOfText(
    String.raw`---- MODULE Vault ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Turn == n' = (n + 1) % 3
LockOut == n = 3 /\ n' = 0
Next == Turn \/ LockOut
====`,
    config,
  );
  function vault(lockOut: () => boolean): NativeAdapter {
    const inner = dial();
    return { ...inner, step: (...call) => (call[0] === 'LockOut' ? lockOut() : inner.step(...call)) };
  }

  it('is listed, because its effect was not compared', async () => {
    const adapter = vault(() => false);
    expect(await unchecked(model, adapter)).toEqual(['the effect of LockOut: uncompared-action']);
    const options = { deny: ['uncompared-action'] } as const;
    await expect(assertDriven(model, adapter, options)).rejects.toThrow('LockOut');
    const { cause } = await errorOf(fc.assert(driven(model, adapter, options)));
    expect(cause).toMatchObject({ code: 'inconclusive' });
  });

  it('fails if the adapter throws for it', async () => {
    const adapter = vault(() => {
      throw new Error('unknown action');
    });
    expect((await errorOf(assertConforms(model, adapter))).code).toBe('diverges');
  });
});
