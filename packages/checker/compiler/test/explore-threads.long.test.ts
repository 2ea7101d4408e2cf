import { type Engine, type EngineExploration, exploreEngine } from '@synod/compiler';
import { describe, expect, it } from 'vitest';

const module = new URL('./toy-grid.mjs', import.meta.url).href;
const { load } = (await import(module)) as { readonly load: (from: object) => Promise<Engine> };

/** Explores with so many threads. Apart from the number of threads, the result must always be the same. */
async function found(
  from: object,
  count: number,
  options: Parameters<typeof exploreEngine>[1] = {},
): Promise<Omit<EngineExploration, 'bytes'>> {
  const threads = { count, module, from, worth: 0 };
  const { bytes, ...rest } = await exploreEngine(await load(from), { ...options, threads });
  expect(bytes).toBeGreaterThan(0);
  return rest;
}

describe('several threads find what one finds', () => {
  it.each([
    ['all states', { size: 24 }],
    ['a state without a step', { size: 20, deadlock: true }],
    [
      'an invariant that does not hold: the first state and the path that one thread finds',
      { size: 24, wrong: 5040 },
    ],
    ['a step that a property does not allow', { size: 24, broken: 30 }],
    ['all states, though the others are late at times', { size: 60, late: true }],
  ])('%s', async (_, from) => {
    const one = await found(from, 1);
    for (const count of [2, 3]) expect(await found(from, count)).toEqual({ ...one, threads: count });
  });

  it('as many states as there are, and as deep', async () => {
    expect(await found({ size: 24 }, 2)).toEqual({
      ending: { type: 'complete' },
      distinct: 24 ** 3,
      generated: 1 + 3 * 24 * 24 * 23,
      depth: 1 + 3 * 23,
      threads: 2,
    });
  });

  it('more states than the table had room for: it grows, each thread goes on in what it has grown to', async () => {
    // Room is for 436,906 at first.
    expect(await found({ size: 80 }, 2)).toEqual({
      ending: { type: 'complete' },
      distinct: 80 ** 3,
      generated: 1 + 3 * 80 * 80 * 79,
      depth: 1 + 3 * 79,
      threads: 2,
    });
  });

  it('up to a limit', async () => {
    const one = await found({ size: 30 }, 1, { limit: 10_000 });
    expect(one).toMatchObject({ ending: { type: 'limit' }, distinct: 10_001 });
    expect(await found({ size: 30 }, 2, { limit: 10_000 })).toEqual({ ...one, threads: 2 });
  });
});

describe('several threads', () => {
  it('end when they are told to', async () => {
    const controller = new AbortController();
    const onProgress = (): void => controller.abort();
    const { ending } = await found({ size: 400 }, 2, { signal: controller.signal, onProgress });
    expect(ending).toEqual({ type: 'cancelled' });
  });

  it('tell of a defect of the program as what it is', async () => {
    await expect(found({ size: 24, defect: 40 }, 2)).rejects.toThrow('a defect');
  });

  it('that cannot begin are an error', async () => {
    const threads = { count: 2, module: `${module}.nowhere`, from: {}, worth: 0 };
    await expect(exploreEngine(await load({ size: 10 }), { threads })).rejects.toThrow(/nowhere/);
  });
});

// Nine kinds: all is well, a broken rule, warnings, dead ends, an invariant, prints, constraints, a property of steps, SYMMETRY.
it('whatever is wrong with a model: the same, and after the same number of states', async () => {
  const random = new URL('./toy-random.mjs', import.meta.url).href;
  const { load: loadRandom } = (await import(random)) as { readonly load: typeof load };
  const endings = new Set<string>();
  for (let seed = 99; seed < 117; seed++) {
    const from = { seed };
    const [one, more] = [1, 2 + (seed % 2)].map(async (count) =>
      exploreEngine(await loadRandom(from), { threads: { count, module: random, from, worth: 0 } }),
    );
    endings.add((await one)?.ending.type ?? '');
    expect({ ...(await more), threads: 1 }, `seed ${seed}`).toEqual(await one);
  }
  expect([...endings].toSorted()).toEqual(['complete', 'deadlock', 'error', 'invariant', 'property']);
}, 600_000);
