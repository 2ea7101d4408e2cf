import { setTimeout as sleep } from 'node:timers/promises';
import { InputError } from '@synod/tla';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Parcels, parcelsModel } from '../../test/parcels.js';
import { type Adapter, assertDriven, driven } from './index.js';

const model = parcelsModel();
type Shop = { readonly [list in Parcels['variables']]: Set<string> };

/** A parcel shop implementation, with an optional seeded bug. */
function shop(
  bug: (shop: Shop, action: string, params: { p: string; q?: string }) => boolean | undefined = () =>
    undefined,
): Adapter<Parcels> {
  let state: Shop = { packed: new Set(), stamped: new Set(), sent: new Set() };
  return {
    reset() {
      state = { packed: new Set(), stamped: new Set(), sent: new Set() };
    },
    step(action, params) {
      const done = bug(state, action, params);
      if (done !== undefined) return done;
      const { p } = params;
      switch (action) {
        case 'Pack':
          return state.packed.size < state.packed.add(p).size;
        case 'Stamp':
          return state.packed.has(p) && state.stamped.size < state.stamped.add(p).size;
        case 'Look':
          return state.packed.has(p);
        case 'Send': {
          const ready = [p, params.q].every((parcel) => state.stamped.has(parcel) && !state.sent.has(parcel));
          if (!ready || p >= params.q) return false;
          state.sent.add(p).add(params.q);
          return true;
        }
      }
    },
    observe: () => ({
      packed: { '#set': [...state.packed] },
      stamped: { '#set': [...state.stamped] },
      sent: { '#set': [...state.sent] },
    }),
  };
}

/** Sends only one of two parcels if a third has been stamped. */
const lossyAdapter = (): Adapter<Parcels> =>
  shop(({ stamped, sent }, action, { p, q }) => {
    if (action !== 'Send' || stamped.size < 3 || !stamped.has(p) || !stamped.has(q ?? '')) return undefined;
    if (sent.has(p) || sent.has(q ?? '') || p >= (q ?? '')) return false;
    sent.add(p);
    return true;
  });

async function failure(running: Promise<void>): Promise<string> {
  try {
    await running;
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('nothing fails');
}

const stepsIn = (message: string): readonly string[] =>
  /^behaviour \(.*\): (?<steps>.*)$/mu.exec(message)?.groups?.['steps']?.split(/, (?=[A-Z])/u) ?? [];

/** Extracts the replay parameters from a failure message. */
function replay(message: string): { seed: number; path: string; endOnFailure: boolean } {
  const match = /\{ seed: (?<seed>-?\d+), path: "(?<path>[\d:]+)", endOnFailure: true \}/u.exec(message);
  const { seed = '', path = '' } = match?.groups ?? {};
  return { seed: Number(seed), path, endOnFailure: true };
}

it('a conforming implementation passes, with fc.assert too', async () => {
  await assertDriven(model, shop(), { seed: 1, numRuns: 15 });
  await fc.assert(driven(model, shop(), { maxLength: 10 }), { seed: 1, numRuns: 5 });
});

describe('a diverging implementation', () => {
  it('is reported with a minimal behaviour', async () => {
    const message = await failure(assertDriven(model, lossyAdapter()));
    const steps = stepsIn(message);
    const packed = steps.filter((step) => step.startsWith('Pack'));
    const stamped = steps.filter((step) => step.startsWith('Stamp'));
    expect([packed.length, stamped.length, steps.length]).toEqual([3, 3, 7]);
    expect(steps.at(-1)).toMatch(/^Send/);
    expect(message.startsWith(`after ${steps.at(-1)}, the implementation's state does not match`)).toBe(true);
    expect(message).toContain('state mismatch');
  });

  it('is replayed, with no other runs, using the seed and path in the message', async () => {
    const message = await failure(assertDriven(model, lossyAdapter(), { seed: 4 }));
    const adapter = lossyAdapter();
    const [reset, step] = [vi.spyOn(adapter, 'reset'), vi.spyOn(adapter, 'step')];
    const replayed = await failure(
      assertDriven(parcelsModel(), adapter, { ...replay(message), refusals: false }),
    );
    expect(stepsIn(replayed)).toEqual(stepsIn(message));
    expect(replay(replayed)).toEqual(replay(message));
    // Once to observe the failure, and once to check that it reproduces.
    expect(reset).toHaveBeenCalledTimes(2);
    expect(step).toHaveBeenCalledTimes(2 * stepsIn(message).length);
  });

  it('replays to the same result without endOnFailure', async () => {
    const message = await failure(assertDriven(model, lossyAdapter(), { seed: 5 }));
    const { seed, path } = replay(message);
    const replayed = await failure(assertDriven(model, lossyAdapter(), { seed, path, numRuns: 1 }));
    expect(replayed.split('\n\n').filter((part) => !part.startsWith('behaviour'))).toEqual(
      message.split('\n\n').filter((part) => !part.startsWith('behaviour')),
    );
    expect(stepsIn(replayed)).toEqual(stepsIn(message));
  });

  it('is reported with the disabled step that it takes', async () => {
    const eager = shop(({ packed }, action) => (action === 'Look' && packed.size === 2 ? true : undefined));
    const message = await failure(assertDriven(model, eager, { seed: 1 }));
    expect(message).toMatch(
      /^the implementation accepted Look\("[a-f]"\), which the specification does not allow here/,
    );
    expect(stepsIn(message)).toHaveLength(2);
    await assertDriven(model, eager, { seed: 1, numRuns: 20, refusals: false });
  });

  it('is reported with the enabled step that it rejects', async () => {
    const lazy = shop((_, action, { p }) => (action === 'Stamp' && p === 'e' ? false : undefined));
    const message = await failure(assertDriven(model, lazy, { seed: 1 }));
    expect(message).toContain('the implementation rejected Stamp("e"), which the specification allows here');
    expect(stepsIn(message)).toEqual(['Pack("e")', 'Stamp("e")']);
  });

  it('is reported with the error that it throws', async () => {
    const broken = shop((_, action) => {
      if (action === 'Stamp') throw new TypeError('no stamps');
      return undefined;
    });
    const message = await failure(assertDriven(model, broken, { seed: 1, refusals: false }));
    expect(message).toContain('no stamps');
    expect(message).toContain('TypeError');
    expect(stepsIn(message)).toHaveLength(2);
  });

  it('also fails fc.assert', async () => {
    const message = await failure(fc.assert(driven(model, lossyAdapter()), { seed: 1 }));
    expect(message).toMatch(/Counterexample: \[Pack/);
  });
});

describe('examples', () => {
  const steps = [
    'Pack("a")',
    'Look("a")',
    'Pack("b")',
    'Pack("c")',
    'Stamp("b")',
    'Stamp("a")',
    'Stamp("c")',
  ];

  it('may be lists of labels, which are shrunk', async () => {
    const examples = [[[...steps, 'Send("a", "b")', 'Look("c")']]] as const;
    const message = await failure(assertDriven(model, lossyAdapter(), { examples, numRuns: 1, seed: 1 }));
    expect(stepsIn(message)).toEqual([...steps.filter((step) => !step.startsWith('Look')), 'Send("a", "b")']);
  });

  it('that are not behaviours are rejected with a one-line error', async () => {
    const running = assertDriven(model, shop(), { examples: [[['Stamp("a")']]], numRuns: 1 });
    await expect(running).rejects.toThrow(InputError);
    await expect(running).rejects.toThrow('Parcels in TypeScript has no such behaviour: ["Stamp(\\"a\\")"]');
  });
});

describe('plugins', () => {
  const reporter = (onAllRunsComplete: (details: { failed: boolean }) => void) => () => ({
    onAllRunsComplete,
  });

  it.each([false, true])(
    'see a failure, but cannot hide it: noDefaultPlugins %s',
    async (noDefaultPlugins) => {
      const report = vi.fn<(details: { failed: boolean }) => void>();
      const options = { seed: 1, numRuns: 50, noDefaultPlugins, plugins: [reporter(report)] };
      await assertDriven(model, shop(), options);
      await expect(assertDriven(model, lossyAdapter(), options)).rejects.toMatchObject({ code: 'diverges' });
      expect(report.mock.calls.map(([{ failed }]) => failed)).toEqual([false, true]);
    },
  );

  it('report a slow program as slow, although its abandoned runs go on', async () => {
    const adapter = shop();
    const slow: Adapter<Parcels> = {
      ...adapter,
      step: (...call) => sleep(1).then(() => adapter.step(...call)),
    };
    const options = { seed: 1, numRuns: 1, minLength: 6, maxLength: 8 };
    await assertDriven(model, slow, { ...options, plugins: [fc.timeout(60_000)] });
    const running = assertDriven(model, slow, { ...options, plugins: [fc.timeout(60)] });
    expect(await failure(running)).toMatch(/^Property timeout/);
  });

  it('are taken from configureGlobal, as by fc.assert', async () => {
    const saved = fc.readConfigureGlobal();
    onTestFinished(() => fc.configureGlobal(saved));
    const report = vi.fn<() => void>();
    fc.configureGlobal({ ...saved, plugins: [reporter(report)] } as fc.GlobalParameters);
    await assertDriven(model, shop(), { seed: 1, numRuns: 5 });
    expect(report).toHaveBeenCalledOnce();
  });

  it('may replace the message', async () => {
    const plugins = [reporter(({ failed }) => expect(failed, 'my message').toBe(false))];
    await expect(assertDriven(model, lossyAdapter(), { seed: 1, plugins })).rejects.toThrow('my message');
  });

  it.each(['timeout', 'reporter', 'asyncReporter', 'interruptAfterTimeLimit'])(
    'replace the option %s, which fast-check would ignore',
    async (name) => {
      await expect(assertDriven(model, shop(), { [name]: 1 })).rejects.toMatchObject({
        code: 'unknown-option',
      });
    },
  );
});

it('an adapter with unknown variables, parameters or actions does not compile', () => {
  const adapter: Adapter<Parcels> = {
    ...shop(),
    // @ts-expect-error: there is no variable lost
    observe: () => ({ lost: 1 }),
    step: (action, params) => {
      // @ts-expect-error: Pack has no parameter q
      if (action === 'Pack') return params.q === '';
      // @ts-expect-error: there is no such action
      return action === 'Lose';
    },
  };
  expect(adapter).toBeDefined();
});
