import { EvaluationError, set, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { counts, grid, predicate, toyEngine, word } from '../../test/toy-engine.js';
import type { Engine, EngineProperty } from '../engine.js';
import { exploreEngine } from './explore.js';

/** A cycle: 0, 1, 2, and back to 0. */
const cycle = {
  start: [[0, 0]],
  steps: ([x = 0]: readonly number[]): readonly (readonly ['Go', readonly number[]])[] => [
    ['Go', [(x + 1) % 3, 0]],
  ],
};

const forbidStep = (name: string, from: number, to: number): EngineProperty => ({
  name,
  initial: () => true,
  always: undefined,
  step: (s, at, t, toAt) => word(s, at, 0) !== from || word(t, toAt, 0) !== to,
});

describe('every step is checked against', () => {
  it('an action property, even a step back to the initial state', async () => {
    const { ending } = await exploreEngine(toyEngine({ ...cycle, properties: [forbidStep('P', 2, 0)] }));
    expect(ending).toMatchObject({ type: 'property', name: 'P', part: 'step' });
    expect('path' in ending && ending.path.map(([x]) => x)).toEqual([0, 1, 2, 0]);
  });

  it('every property', async () => {
    const properties = [forbidStep('P', 5, 5), forbidStep('Q', 1, 2), forbidStep('R', 2, 0)];
    expect((await exploreEngine(toyEngine({ ...cycle, properties }))).ending).toMatchObject({ name: 'Q' });
  });

  it('every action constraint', async () => {
    const noStepFrom = (from: number): { name: string; holds: NonNullable<EngineProperty['step']> } => ({
      name: `not from ${from}`,
      holds: (s, at) => word(s, at, 0) !== from,
    });
    const actionConstraints = [noStepFrom(2), noStepFrom(1)];
    expect(await exploreEngine(toyEngine({ ...cycle, actionConstraints }))).toMatchObject({ distinct: 2 });
  });
});

describe('a violation takes precedence over a failure in a later state of the same BFS level', () => {
  const failEvaluation = (): never => {
    throw new EvaluationError('later');
  };
  const invariants = [predicate('Low', (x) => x < 5)];

  it.each([
    ['an evaluation error', failEvaluation, false],
    ['a deadlock', () => [], true],
  ])('%s', async (_, second, checkDeadlock) => {
    const steps = ([x = 0]: readonly number[]): ReturnType<typeof cycle.steps> =>
      x === 0 ? [['Go', [5, 0]]] : second();
    const start = [
      [0, 0],
      [1, 0],
    ];
    const { ending } = await exploreEngine(toyEngine({ start, steps, invariants, checkDeadlock }));
    expect(ending).toMatchObject({ type: 'invariant', name: 'Low' });
  });
});

describe('the recorded state graph', () => {
  const toy = {
    start: [[0, 0]],
    steps: ([x = 0]: readonly number[]): readonly (readonly [string, readonly number[]])[] => [
      ['Stay', [x, 0]],
      ['Go', [(x + 1) % 3, 0]],
      ['Jump', [(x + 1) % 3, 0]],
      ['Jump', [(x + 1) % 3, 0]],
      ['Far', [x + 10, 0]],
    ],
    constraints: [predicate('Small', (x) => x < 3)],
  };

  it('has each transition once, and no stuttering steps', async () => {
    const { graph } = await exploreEngine(toyEngine(toy), { steps: true });
    expect(graph).toMatchObject({ size: 3, initial: [0] });
    expect([[...(graph?.offsets ?? [])], [...(graph?.targets ?? [])]]).toEqual([
      [0, 1, 2, 3],
      [1, 2, 0],
    ]);
    expect([0, 1, 2].map((state) => graph?.words(state)[graph.at(state)])).toEqual([0, 1, 2]);
    expect(graph?.isCut(0)).toBe(true);
  });

  it('marks exactly the states from which a constraint excludes a step', async () => {
    const constraints = [predicate('Narrow', (x) => x < 5)];
    const { graph } = await exploreEngine(toyEngine({ ...grid(60), constraints }), { steps: true });
    const states = Array.from({ length: 5 * 60 }, (_, state) => state);
    const atBoundary = states.filter((state) => graph?.words(state)[graph.at(state)] === 4);
    expect(atBoundary).toHaveLength(60);
    expect(states.filter((state) => graph?.isCut(state))).toEqual(atBoundary);
  });

  it('refers to the engine that the search finished with', async () => {
    const faster = toyEngine(grid(60));
    const engine = { ...toyEngine(grid(60)), forSearch: () => faster };
    expect((await exploreEngine(engine, { steps: true })).graph?.engine).toBe(faster);
    expect((await exploreEngine(faster, { steps: true })).graph?.engine).toBe(faster);
  });

  it('grows beyond its initial capacity', async () => {
    const { graph } = await exploreEngine(toyEngine(grid(60)), { steps: true });
    expect([graph?.size, graph?.targets.length]).toEqual([3600, 2 * 60 * 59]);
    const last = 3599;
    expect(graph?.offsets.subarray(last)).toEqual(Int32Array.of(7080, 7080));
  });
});

describe('a reachability goal (`until`)', () => {
  const operator = (value: (x: number, y: number) => TlaValue): Partial<Engine> => ({
    operator: (name) =>
      name === 'Wanted'
        ? { formals: [], value: (states, at) => value(word(states, at, 0), word(states, at, 1)) }
        : undefined,
  });
  const check = { until: 'Wanted' };

  it.each([
    ['TRUE', (x: number, y: number): TlaValue => x === 2 && y === 1],
    ['a non-empty set', (x: number, y: number): TlaValue => set(x === 2 && y === 1 ? [7] : [])],
  ])('stops the search with a shortest path to it: %s', async (_, value) => {
    const found = await exploreEngine(toyEngine({ ...grid(9), ...operator(value) }), { check });
    expect(found.ending).toMatchObject({ type: 'reached', name: 'Wanted' });
    expect('path' in found.ending && found.ending.path.length).toBe(4);
  });

  it('may be unreachable, ill-typed or undefined', async () => {
    expect(await counts(toyEngine({ ...grid(2), ...operator(() => false) }), { check })).toEqual([
      'complete',
      4,
      5,
      3,
    ]);
    const { ending } = await exploreEngine(toyEngine({ ...grid(2), ...operator((x) => x) }), { check });
    expect(ending).toMatchObject({ type: 'error', error: { message: expect.stringContaining('Wanted') } });
    await expect(exploreEngine(toyEngine(grid(2)), { check })).rejects.toThrow('no state function Wanted');
  });
});
