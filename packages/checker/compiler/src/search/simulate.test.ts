import { EvaluationError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { grid, predicate, toyEngine, word } from '../../test/toy-engine.js';
import { simulateEngine } from './simulate.js';

/** Counts up forever, by one or by two. */
const infinite = {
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
  it('respect the limits on walks and depth, and never report a complete check', async () => {
    expect(await simulateEngine(toyEngine(infinite), { walks: 7, depth: 30 })).toEqual({
      ending: { type: 'walked' },
      walks: 7,
      states: 210,
      // Two initial states, and three successors of each state of a walk but the last.
      generated: 2 + 7 * 29 * 3,
      depth: 30,
    });
  });

  it('end at a state without successors', async () => {
    const found = await simulateEngine(toyEngine(grid(4)), { walks: 5 });
    expect(found).toMatchObject({ ending: { type: 'walked' }, walks: 5, states: 35, depth: 7 });
    const none = await simulateEngine(toyEngine({ start: [], steps: () => [] }));
    expect(none).toMatchObject({ ending: { type: 'walked' }, walks: 0, states: 0 });
  });

  it('are the same for the same seed', async () => {
    const invariants = [predicate('Low', (x) => x % 50 !== 49)];
    const endings = await Promise.all(
      [1, 1, 2].map(
        async (seed) => (await simulateEngine(toyEngine({ ...infinite, invariants }), { seed })).ending,
      ),
    );
    expect(endings[0]).toMatchObject({ type: 'invariant', name: 'Low' });
    expect(endings[1]).toEqual(endings[0]);
    expect(endings[2]).not.toEqual(endings[0]);
  });

  it('report the walk that led to a violation', async () => {
    const invariants = [predicate('Low', (x) => x < 9)];
    const { ending } = await simulateEngine(toyEngine({ ...infinite, invariants }));
    const path = 'path' in ending ? ending.path.map(([x]) => x as number) : [];
    expect(path.at(-1)).toBeGreaterThanOrEqual(9);
    expect(path.slice(1).every((x, i) => [1, 2].includes(x - (path[i] as number)))).toBe(true);
  });

  it('stay within the constraints, but check the states outside them', async () => {
    const constraints = [predicate('Small', (x) => x < 5)];
    const { depth } = await simulateEngine(toyEngine({ ...infinite, constraints }));
    expect(depth).toBe(5);
    const invariants = [predicate('Low', (x) => x < 6)];
    const { ending } = await simulateEngine(toyEngine({ ...infinite, constraints, invariants }));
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
    ['a deadlock', { ...grid(2), checkDeadlock: true }, { type: 'deadlock' }],
    [
      'an evaluation error',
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
  ])('detect a failure: %s', async (_, toy, ending) => {
    expect((await simulateEngine(toyEngine({ ...infinite, ...toy }))).ending).toMatchObject(ending);
  });

  it('stop on an abort signal and at the deadline', async () => {
    const cancelled = { ending: { type: 'cancelled' }, walks: 0 };
    expect(await simulateEngine(toyEngine(infinite), { signal: AbortSignal.abort() })).toMatchObject(
      cancelled,
    );
    expect(await simulateEngine(toyEngine(infinite), { deadline: 0 })).toMatchObject(cancelled);
  });
});
