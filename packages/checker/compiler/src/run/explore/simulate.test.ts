import { EvaluationError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { grid, predicate, toyEngine, word } from '../../../test/toy-engine.js';
import { simulateEngine } from './simulate.js';

/** Up for ever, by one or by two. */
const endless = {
  start: [
    [0, 0],
    [1, 0],
  ],
  steps: ([x = 0]: readonly number[]): readonly (readonly [string, readonly number[]])[] => [
    ['Stay', [x, 0]],
    ['One', [x + 1, 0]],
    ['Two', [x + 2, 0]],
  ],
};

describe('random walks', () => {
  it('are as many and as long as they may be, and never say that the model was checked', async () => {
    expect(await simulateEngine(toyEngine(endless), { walks: 7, depth: 30 })).toEqual({
      ending: { type: 'walked' },
      walks: 7,
      states: 210,
      // Two initial states, and three steps from all but the last of a walk.
      generated: 2 + 7 * 29 * 3,
      depth: 30,
    });
  });

  it('end where there is no step', async () => {
    const found = await simulateEngine(toyEngine(grid(4)), { walks: 5 });
    expect(found).toMatchObject({ ending: { type: 'walked' }, walks: 5, states: 35, depth: 7 });
    const none = await simulateEngine(toyEngine({ start: [], steps: () => [] }));
    expect(none).toMatchObject({ ending: { type: 'walked' }, walks: 0, states: 0 });
  });

  it('are the same for the same seed', async () => {
    const invariants = [predicate('Low', (x) => x % 50 !== 49)];
    const ways = await Promise.all(
      [1, 1, 2].map(
        async (seed) => (await simulateEngine(toyEngine({ ...endless, invariants }), { seed })).ending,
      ),
    );
    expect(ways[0]).toMatchObject({ type: 'invariant', name: 'Low' });
    expect(ways[1]).toEqual(ways[0]);
    expect(ways[2]).not.toEqual(ways[0]);
  });

  it('show the states that led to what is wrong', async () => {
    const invariants = [predicate('Low', (x) => x < 9)];
    const { ending } = await simulateEngine(toyEngine({ ...endless, invariants }));
    const path = 'path' in ending ? ending.path.map(([x]) => x as number) : [];
    expect(path.at(-1)).toBeGreaterThanOrEqual(9);
    expect(path.slice(1).every((x, i) => [1, 2].includes(x - (path[i] as number)))).toBe(true);
  });

  it('stay within the constraints, and look at what is outside', async () => {
    const constraints = [predicate('Small', (x) => x < 5)];
    const { depth } = await simulateEngine(toyEngine({ ...endless, constraints }));
    expect(depth).toBe(5);
    const invariants = [predicate('Low', (x) => x < 6)];
    const { ending } = await simulateEngine(toyEngine({ ...endless, constraints, invariants }));
    expect(ending).toMatchObject({ name: 'Low' });
  });

  it.each([
    ['an initial state', { invariants: [predicate('Odd', (x) => x === 1)] }, { name: 'Odd', path: [[0, 0]] }],
    [
      'a step',
      {
        properties: [
          {
            name: 'P',
            initial: () => true,
            always: undefined,
            step: (s: Int32Array, at: number, t: Int32Array, to: number) =>
              word(t, to, 0) - word(s, at, 0) < 2,
          },
        ],
      },
      { name: 'P', part: 'step' },
    ],
    ['a state without a step', { ...grid(2), checkDeadlock: true }, { type: 'deadlock' }],
    [
      'a broken rule',
      {
        steps: () => {
          throw new EvaluationError('broken');
        },
      },
      { type: 'error', error: new EvaluationError('broken') },
    ],
    [
      'an assumption',
      { assumptions: [{ name: 'A', holds: () => false }] },
      { type: 'assumption', name: 'A' },
    ],
  ])('find %s that is wrong', async (_, toy, ending) => {
    expect((await simulateEngine(toyEngine({ ...endless, ...toy }))).ending).toMatchObject(ending);
  });

  it('end when they are told to, and when the time is over', async () => {
    const cancelled = { ending: { type: 'cancelled' }, walks: 0 };
    expect(await simulateEngine(toyEngine(endless), { signal: AbortSignal.abort() })).toMatchObject(
      cancelled,
    );
    expect(await simulateEngine(toyEngine(endless), { deadline: 0 })).toMatchObject(cancelled);
  });
});
