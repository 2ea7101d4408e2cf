import { type Engine, type EngineExploration, exploreEngine as exploreBuilt } from '@synod/compiler';
import { describe, expect, it } from 'vitest';
import { counts, grid, predicate, toyEngine, word } from '../../test/toy-engine.js';
import { exploreEngine } from './explore.js';

describe('exploreEngine', () => {
  it('counts distinct states, generated states and depth as TLC does', async () => {
    expect(await counts(toyEngine(grid(4)))).toEqual(['complete', 16, 1 + 2 * 4 * 3, 7]);
  });

  it('counts duplicate successors and stuttering steps as generated', async () => {
    const engine = toyEngine({
      start: [
        [0, 0],
        [0, 0],
      ],
      steps: ([x = 0]) => [
        ['Stay', [x, 0]],
        ['Go', [1, 0]],
        ['Jump', [1, 0]],
      ],
    });
    expect(await counts(engine)).toEqual(['complete', 2, 2 + 6, 2]);
  });

  it("counts a successor with the engine's multiplicity", async () => {
    const engine = { ...toyEngine(grid(2)), multiplicity: 3 };
    expect(await counts(engine)).toEqual(['complete', 4, 15, 3]);
  });

  it('finds no states if there is no initial state', async () => {
    expect(await counts(toyEngine({ start: [], steps: () => [] }))).toEqual(['complete', 0, 0, 1]);
  });

  it('handles BFS levels that are larger than a segment of the seen set', async () => {
    const many = Array.from({ length: 70_000 }, (_, x) => [x, 0]);
    const engine = toyEngine({
      start: many,
      steps: ([x = 0, y = 0]) => (y < 2 ? [['Up', [x, y + 1]]] : [['Stay', [x, y]]]),
    });
    expect(await counts(engine)).toEqual(['complete', 210_000, 280_000, 3]);
  });

  // See also test/explore-threads.long.test.ts.
  it('gives the same result with two threads as with one', async () => {
    const module = new URL('../../test/toy-grid.mjs', import.meta.url).href;
    const { load } = (await import(module)) as { readonly load: (from: object) => Promise<Engine> };
    const from = { size: 24, violatingProduct: 5040 };
    const [one, two] = [1, 2].map(async (count) =>
      exploreBuilt(await load(from), { threads: { count, module, from, worth: 0 } }),
    );
    const { ending, distinct, generated, depth } = (await one) as EngineExploration;
    expect(ending.type).toBe('invariant');
    expect(await two).toMatchObject({ ending, distinct, generated, depth, threads: 2 });
  });

  it('checks states outside CONSTRAINT, but does not count or expand them', async () => {
    const constraints = [predicate('Small', (x) => x < 2)];
    // In each of the 4 rows, the state past the boundary is generated, but neither counted nor expanded.
    expect(await counts(toyEngine({ ...grid(4), constraints }))).toEqual(['complete', 8, 1 + 8 + 6, 5]);
    const invariants = [predicate('Never', (x) => x < 2)];
    const { ending } = await exploreEngine(toyEngine({ ...grid(4), constraints, invariants }));
    expect(ending).toEqual({
      type: 'invariant',
      name: 'Never',
      part: 'always',
      path: [
        [0, 0],
        [1, 0],
        [2, 0],
      ],
    });
  });

  it('excludes an initial state that is outside CONSTRAINT', async () => {
    const constraints = [predicate('Small', (x) => x > 0)];
    expect(await counts(toyEngine({ ...grid(4), constraints }))).toEqual(['complete', 0, 1, 1]);
  });

  it('excludes steps that violate ACTION_CONSTRAINT, but not their target states', async () => {
    const actionConstraints = [
      {
        name: 'UpLast',
        holds: (from: Int32Array, at: number, to: Int32Array, toAt: number) =>
          word(from, at, 0) === 3 || word(from, at, 1) === word(to, toAt, 1),
      },
    ];
    expect(await counts(toyEngine({ ...grid(4), actionConstraints }))).toEqual(['complete', 7, 10, 7]);
  });

  it('reaches a state by an allowed step right after an excluded step to it', async () => {
    // 0 leads to 1, and by an excluded step to 2. 1 leads to 2 by an allowed step.
    const next: readonly (readonly number[])[] = [[1, 2], [2], []];
    const engine = toyEngine({
      variables: ['x'],
      start: [[0]],
      steps: ([x = 0]) => (next[x] ?? []).map((to) => ['Go', [to]] as const),
      actionConstraints: [
        { name: 'Near', holds: (from, at, to, toAt) => word(to, toAt, 0) - word(from, at, 0) === 1 },
      ],
    });
    expect(await counts(engine)).toEqual(['complete', 3, 4, 3]);
  });

  it('keeps the first of the states that have the same view', async () => {
    const view = (states: Int32Array, at: number): number => word(states, at, 0) + word(states, at, 1);
    // (0, 0), (1, 0), (2, 0), (3, 0), then up: (3, 1), …
    expect(await counts(toyEngine({ ...grid(4), view }))).toEqual(['complete', 7, 1 + 3 * 2 + 3, 7]);
  });

  it('merges symmetric states', async () => {
    const representative = (states: Int32Array, at: number, target: Int32Array, targetAt: number): void => {
      const [x, y] = [word(states, at, 0), word(states, at, 1)];
      target[targetAt] = Math.min(x, y);
      target[targetAt + 1] = Math.max(x, y);
    };
    const symmetric = toyEngine({ ...grid(4), representative });
    expect(await counts(symmetric)).toEqual(['complete', 10, 1 + 15, 7]);
    const invariants = [predicate('NotThere', (x, y) => x + y < 3)];
    const { ending } = await exploreEngine(toyEngine({ ...grid(4), representative, invariants }));
    // The path consists of the states that were found, not of their representatives.
    expect(ending).toMatchObject({
      name: 'NotThere',
      path: [
        [0, 0],
        [1, 0],
        [2, 0],
        [3, 0],
      ],
    });
  });

  it('reports a deadlock if deadlock checking is on', async () => {
    const engine = toyEngine({ ...grid(3), checkDeadlock: true });
    const { ending, depth } = await exploreEngine(engine);
    expect(ending).toEqual({
      type: 'deadlock',
      path: [
        [0, 0],
        [1, 0],
        [2, 0],
        [2, 1],
        [2, 2],
      ],
    });
    expect(depth).toBe(5);
    expect(await counts(engine, { check: { deadlock: false } })).toEqual(['complete', 9, 13, 5]);
    // A step that leaves CONSTRAINT still prevents a deadlock.
    const constraints = [predicate('Small', (x, y) => x < 2 && y < 2)];
    expect(await counts(toyEngine({ ...grid(3), constraints, checkDeadlock: true }))).toEqual([
      'complete',
      4,
      9,
      3,
    ]);
  });

  it('reports the first violation in the order of generation', async () => {
    const invariants = [predicate('First', (x) => x < 3), predicate('Second', (_, y) => y < 2)];
    const { ending } = await exploreEngine(toyEngine({ ...grid(9), invariants }));
    expect(ending).toMatchObject({
      type: 'invariant',
      name: 'Second',
      path: [
        [0, 0],
        [0, 1],
        [0, 2],
      ],
    });
  });

  it('skips the checks that are turned off', async () => {
    const invariants = [predicate('Never', () => false)];
    const properties = [{ name: 'P', initial: () => false, always: () => false, step: () => false }];
    const engine = toyEngine({ ...grid(2), invariants, properties, checkDeadlock: true });
    const none = { invariants: false, properties: false, deadlock: false };
    expect((await exploreEngine(engine, { check: none })).ending.type).toBe('complete');
    expect((await exploreEngine(engine, { check: { ...none, deadlock: true } })).ending.type).toBe(
      'deadlock',
    );
    expect((await exploreEngine(engine, { check: { ...none, invariants: true } })).ending).toMatchObject({
      name: 'Never',
    });
  });
});

describe('the generated count at a violation', () => {
  it('stops at the violating state, regardless of batching', async () => {
    const invariants = [predicate('Inv', (_, y) => y < 1)];
    // (0, 0); from it (1, 0) and (0, 1).
    expect(await counts(toyEngine({ ...grid(9), invariants }))).toEqual(['invariant', 3, 3, 2]);
  });

  it('includes earlier stuttering steps', async () => {
    const steps = ([x = 0]: readonly number[]): (readonly [string, readonly number[]])[] => [
      ['Stay', [x, 0]],
      ['Go', [x + 1, 0]],
      ['Stay', [x, 0]],
    ];
    const invariants = [predicate('Inv', (x) => x < 2)];
    const engine = toyEngine({ start: [[0, 0]], steps, invariants });
    expect(await counts(engine)).toEqual(['invariant', 3, 1 + 3 + 2, 3]);
  });
});

describe('properties', () => {
  const holds = { initial: () => true, always: undefined, step: undefined };
  const endingWith = async (property: object) => {
    const properties = [{ name: 'P', ...holds, ...property }];
    return (await exploreEngine(toyEngine({ ...grid(3), properties }))).ending;
  };

  it('are checked initially, in every state, and over every step', async () => {
    expect(await endingWith({})).toEqual({ type: 'complete' });
    expect(await endingWith({ initial: () => false })).toEqual({
      type: 'property',
      name: 'P',
      part: 'initial',
      path: [[0, 0]],
    });
    const always = predicate('', (x) => x < 1).holds;
    expect(await endingWith({ always })).toMatchObject({
      part: 'always',
      path: [
        [0, 0],
        [1, 0],
      ],
    });
    const step = (from: Int32Array, at: number, to: Int32Array, toAt: number): boolean =>
      word(from, at, 0) < 1 || word(to, toAt, 1) === 0;
    expect(await endingWith({ step })).toMatchObject({
      part: 'step',
      path: [
        [0, 0],
        [1, 0],
        [1, 1],
      ],
    });
  });

  it('are checked over steps to states that have been seen', async () => {
    // (1, 1) is first reached from (1, 0). The violating step is the later one from (0, 1).
    const step = (from: Int32Array, at: number, to: Int32Array, toAt: number): boolean =>
      word(from, at, 1) !== 1 || word(to, toAt, 0) === 0;
    expect(await endingWith({ step })).toMatchObject({
      part: 'step',
      path: [
        [0, 0],
        [0, 1],
        [1, 1],
      ],
    });
  });
});
