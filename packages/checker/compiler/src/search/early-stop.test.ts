import { EvaluationError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { counts, grid, predicate, toyEngine } from '../../test/toy-engine.js';
import { exploreEngine } from './explore.js';

describe('a search stops early', () => {
  const infinite = toyEngine({ start: [[0, 0]], steps: ([x = 0]) => [['Up', [x + 1, 0]]] });

  it('at the state limit', async () => {
    expect(await counts(infinite, { limit: 10 })).toEqual(['limit', 11, 11, 10]);
    expect(await counts(toyEngine(grid(4)), { limit: 16 })).toEqual(['complete', 16, 25, 7]);
  });

  it('on an abort signal, before or during the search', async () => {
    expect(await counts(infinite, { signal: AbortSignal.abort() })).toEqual(['cancelled', 0, 0, 0]);
    const controller = new AbortController();
    const onProgress = (): void => controller.abort();
    const { ending, distinct } = await exploreEngine(infinite, { signal: controller.signal, onProgress });
    expect(ending).toEqual({ type: 'cancelled' });
    expect(distinct).toBeGreaterThan(1);
  });

  it('on a false ASSUME, before generating any state', async () => {
    const assumptions = [
      { name: 'Fine', holds: () => true },
      { name: 'Wrong', holds: () => false },
    ];
    const { ending, generated } = await exploreEngine(toyEngine({ ...grid(2), assumptions }));
    expect([ending, generated]).toEqual([{ type: 'assumption', name: 'Wrong' }, 0]);
  });

  it('on an evaluation error, with the path to it', async () => {
    const failEvaluation = (): never => {
      throw new EvaluationError('no such element');
    };
    const next = toyEngine({
      ...grid(3),
      steps: ([x = 0, y = 0]) => (x === 1 ? failEvaluation() : [['Right', [x + 1, y]]]),
    });
    expect((await exploreEngine(next)).ending).toMatchObject({
      type: 'error',
      error: { message: 'no such element' },
      path: [
        [0, 0],
        [1, 0],
      ],
    });
    const invariants = [predicate('Inv', (x) => x < 1 || failEvaluation())];
    expect((await exploreEngine(toyEngine({ ...grid(3), invariants }))).ending).toMatchObject({
      type: 'error',
      path: [
        [0, 0],
        [1, 0],
      ],
    });
  });

  it('on infinite recursion, and rethrows any other exception', async () => {
    const deep = (): never => deep();
    const recursive = toyEngine({ ...grid(3), steps: deep });
    expect((await exploreEngine(recursive)).ending).toMatchObject({
      type: 'error',
      error: { message: 'the recursion is too deep to evaluate' },
    });
    const steps = (): never => {
      throw new TypeError('a bug');
    };
    await expect(exploreEngine(toyEngine({ ...grid(3), steps }))).rejects.toThrow('a bug');
  });

  it('with a violation that precedes an evaluation error', async () => {
    const steps = ([x = 0]: readonly number[]): (readonly [string, readonly number[]])[] => {
      if (x === 1) throw new EvaluationError('later');
      return [['Right', [x + 1, 0]]];
    };
    const invariants = [predicate('Inv', (x) => x < 1)];
    expect((await exploreEngine(toyEngine({ ...grid(3), steps, invariants }))).ending.type).toBe('invariant');
  });
});
