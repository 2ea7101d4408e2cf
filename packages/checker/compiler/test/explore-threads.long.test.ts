import { type Engine, type EngineExploration, exploreEngine } from '@synod/compiler';
import { describe, expect, it } from 'vitest';

const module = new URL('./toy-grid.mjs', import.meta.url).href;
const { load } = (await import(module)) as { readonly load: (from: object) => Promise<Engine> };

/** Explores with this many threads. Apart from the thread count, the result must always be the same. */
async function exploreWith(
  from: object,
  count: number,
  options: Parameters<typeof exploreEngine>[1] = {},
): Promise<Omit<EngineExploration, 'bytes'>> {
  const threads = { count, module, from, worth: 0 };
  const { bytes, ...rest } = await exploreEngine(await load(from), { ...options, threads });
  expect(bytes).toBeGreaterThan(0);
  return rest;
}

describe('several threads give the same result as one', () => {
  it.each([
    ['a complete search', { size: 24 }],
    ['a deadlock', { size: 20, deadlock: true }],
    ['an invariant violation and its counterexample', { size: 24, violatingProduct: 5040 }],
    ['an action property violation', { size: 24, violatingStepSum: 30 }],
    ['a complete search in which workers are sometimes slow', { size: 60, delaysWorkers: true }],
  ])('%s', async (_, from) => {
    const single = await exploreWith(from, 1);
    for (const count of [2, 3]) expect(await exploreWith(from, count)).toEqual({ ...single, threads: count });
  });

  it('for the number of states and the depth', async () => {
    expect(await exploreWith({ size: 24 }, 2)).toEqual({
      ending: { type: 'complete' },
      distinct: 24 ** 3,
      generated: 1 + 3 * 24 * 24 * 23,
      depth: 1 + 3 * 23,
      threads: 2,
    });
  });

  it('when the seen set grows and the workers reattach', async () => {
    // The seen set's initial capacity is 436,906 states.
    expect(await exploreWith({ size: 80 }, 2)).toEqual({
      ending: { type: 'complete' },
      distinct: 80 ** 3,
      generated: 1 + 3 * 80 * 80 * 79,
      depth: 1 + 3 * 79,
      threads: 2,
    });
  });

  it('when a step leads to a state from before the seen set grew', async () => {
    const found = await exploreWith({ size: 90, returns: true }, 3, { check: { properties: false } });
    expect(found).toMatchObject({ ending: { type: 'complete' }, distinct: 90 ** 3 });
  });

  it('at a state limit', async () => {
    const single = await exploreWith({ size: 30 }, 1, { limit: 10_000 });
    expect(single).toMatchObject({ ending: { type: 'limit' }, distinct: 10_001 });
    expect(await exploreWith({ size: 30 }, 2, { limit: 10_000 })).toEqual({ ...single, threads: 2 });
  });
});

describe('several threads', () => {
  it('stop on an abort signal', async () => {
    const controller = new AbortController();
    const onProgress = (): void => controller.abort();
    const { ending } = await exploreWith({ size: 400 }, 2, { signal: controller.signal, onProgress });
    expect(ending).toEqual({ type: 'cancelled' });
  });

  // Which thread meets it first decides whether it is thrown, or is the death of a worker.
  it('do not swallow an internal error', async () => {
    const error = await exploreWith({ size: 24, throwAtSum: 40 }, 2).then(
      ({ ending }) => 'error' in ending && ending.error,
      (thrown: unknown) => thrown,
    );
    expect(String(error)).toContain('a bug');
  });

  // No search of this grid ends by itself.
  it.each([
    ['exit', 'exit code 7'],
    ['throw', 'a bug in a worker'],
  ])('end without a verdict if a worker dies: %s', async (workerFate, cause) => {
    const { ending } = await exploreWith({ size: 10_000, workerFate }, 3);
    expect(ending).toMatchObject({
      type: 'error',
      path: [],
      error: { message: expect.stringContaining(cause) },
    });
  });

  it('end without a verdict if a worker fails to start', async () => {
    const threads = { count: 2, module: `${module}.nowhere`, from: {}, worth: 0 };
    const { ending } = await exploreEngine(await load({ size: 10 }), { threads });
    expect(ending).toMatchObject({ type: 'error', error: { message: expect.stringContaining('nowhere') } });
  });
});

// The seed selects one of nine scenarios: no violation, an evaluation error, warnings, deadlocks, an invariant, printed
// output, constraints, an action property, SYMMETRY.
it('every kind of outcome is the same with several threads, after the same number of states', async () => {
  const random = new URL('./toy-random.mjs', import.meta.url).href;
  const { load: loadRandom } = (await import(random)) as { readonly load: typeof load };
  const endings = new Set<string>();
  for (let seed = 99; seed < 117; seed++) {
    const from = { seed };
    const [single, multi] = [1, 2 + (seed % 2)].map(async (count) =>
      exploreEngine(await loadRandom(from), { threads: { count, module: random, from, worth: 0 } }),
    );
    endings.add((await single)?.ending.type ?? '');
    expect({ ...(await multi), threads: 1 }, `seed ${seed}`).toEqual(await single);
  }
  expect([...endings].toSorted()).toEqual(['complete', 'deadlock', 'error', 'invariant', 'property']);
}, 600_000);
