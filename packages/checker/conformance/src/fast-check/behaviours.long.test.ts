import { explore, type TransitionSystem } from '@synod/spec';
import { type Model, modelSpace } from '@synod/state-space/internal';
import { toJson } from '@synod/tla';
import * as fc from 'fast-check';
import { describe, expect, expectTypeOf, it } from 'vitest';
import { parcelsModel } from '../../test/parcels.js';
import { type Paxos, paxosTiny } from '../../test/paxos-tiny.js';
import { behaviours, type ModelBehaviour } from './index.js';

const paxos = await paxosTiny();
const models: readonly [string, Model][] = [
  ['TLC’s graph', paxos as unknown as Model],
  ['a specification in TypeScript', parcelsModel() as unknown as Model],
];

const labels = ({ behaviour }: Pick<ModelBehaviour, 'behaviour'>) =>
  behaviour.steps.map(({ label }) => label.key);
const share = (part: number, total: number): number => part / total;

describe.each(models)('behaviours of %s', async (_, model) => {
  const graph = model.graph();
  const json = (state: number) =>
    Object.fromEntries(graph.variables.map((name, i) => [name, toJson(graph.values(state)[i] ?? '')]));
  const texts = Array.from({ length: graph.size }, (_, state) => JSON.stringify(json(state)));
  const stepTexts = new Set<string>();
  for (let from = 0; from < graph.size; from++) {
    for (let step = graph.offsets[from] ?? 0; step < (graph.offsets[from + 1] ?? 0); step++) {
      const label = graph.labels[graph.stepLabels[step] ?? -1];
      stepTexts.add(`${texts[from]} ${label?.key} ${texts[graph.targets[step] ?? -1]}`);
    }
  }
  const sample = await fc.sample(behaviours(model), { seed: 7, numRuns: 100 });

  it('start in an initial state and follow the transitions of the model', () => {
    const initial = graph.initial.map((state) => texts[state]);
    for (const behaviour of sample) {
      let before = JSON.stringify(behaviour.initial);
      expect(initial).toContain(before);
      for (const [i, { action, params, state }] of behaviour.steps.entries()) {
        const after = JSON.stringify(state);
        const label = `${action}(${Object.values(params)
          .map((value) => (typeof value === 'string' ? value : JSON.stringify(value)))
          .join(', ')})`;
        expect(labels(behaviour)[i]?.replaceAll('"', '')).toBe(label);
        expect(stepTexts.has(`${before} ${labels(behaviour)[i]} ${after}`)).toBe(true);
        before = after;
      }
    }
  });

  it('take every action with roughly similar frequency', () => {
    const steps = sample.flatMap((behaviour) => behaviour.steps);
    const actions = [...model.space.actions.keys()];
    const shares = actions.map((name) =>
      share(steps.filter(({ action }) => action === name).length, steps.length),
    );
    expect(Math.min(...shares)).toBeGreaterThan(0.04);
    expect(Math.max(...shares)).toBeLessThan(0.5);
  });

  it('have few stuttering steps', () => {
    const stuttering = sample.flatMap(({ behaviour: { start, steps } }) =>
      steps.filter(({ to }, i) => to === (i === 0 ? start : steps[i - 1]?.to)),
    );
    const all = sample.flatMap(({ steps }) => steps).length;
    expect(share(stuttering.length, all)).toBeGreaterThan(0.01);
    expect(share(stuttering.length, all)).toBeLessThan(0.3);
  });

  it('depend only on the random source', async () => {
    const resampled = await Array.fromAsync(sample.keys(), async (i) =>
      (await fc.sample(behaviours(model), { seed: 7, path: `${i}`, numRuns: 1 })).map(labels),
    );
    expect(resampled).toEqual(sample.map((behaviour) => [labels(behaviour)]));
  });
});

it('generation does not depend on earlier queries to the state space', async () => {
  const runs = await Array.fromAsync({ length: 2 }, () =>
    fc.sample(behaviours(parcelsModel()), { seed: 3, numRuns: 20 }),
  );
  const late = await fc.sample(behaviours(parcelsModel()), { seed: 3, path: '15', numRuns: 1 });
  expect(runs[0]).toEqual(runs[1]);
  expect(late).toEqual(runs[0]?.slice(15, 16));
});

describe('the length of a behaviour', () => {
  const lengths = async (constraints: Parameters<typeof behaviours>[1]) =>
    (await fc.sample(behaviours(paxos, constraints), { seed: 1, numRuns: 200 })).map(
      ({ steps }) => steps.length,
    );

  it('is at most maxLength, and often short', async () => {
    const sampledLengths = await lengths({ maxLength: 12 });
    expect(Math.max(...sampledLengths)).toBe(12);
    expect(sampledLengths.filter((length) => length <= 3).length).toBeGreaterThan(30);
  });

  it('is at least minLength, and exactly minLength if maxLength equals it', async () => {
    expect(Math.min(...(await lengths({ minLength: 9 })))).toBe(9);
    expect(new Set(await lengths({ minLength: 50 }))).toEqual(new Set([50]));
  });

  it('respects the size option', async () => {
    expect(Math.max(...(await lengths({ size: 'xsmall' })))).toBeLessThan(5);
  });

  it('reaches minLength even if most behaviours end earlier', async () => {
    const samples = await fc.sample(behaviours(deadEnds(), { minLength: 6, maxLength: 6 }), {
      seed: 1,
      numRuns: 50,
    });
    expect(samples.map(({ steps }) => steps.length)).toEqual(samples.map(() => 6));
  });

  it('is rejected if it is invalid or no behaviour is that long', async () => {
    expect(() => behaviours(paxos, { minLength: 5, maxLength: 4 })).toThrow('minLength 5 and maxLength 4');
    expect(() => behaviours(paxos, { maxLength: -1 })).toThrow('0 <= minLength <= maxLength');
    await expect(fc.sample(behaviours(deadEnds(), { minLength: 7 }))).rejects.toThrow(
      'no behaviour of Line has 7 steps; reduce minLength',
    );
  });
});

it('a behaviour is printed as its labels', async () => {
  const [behaviour] = await fc.sample(behaviours(paxos, { minLength: 3, maxLength: 3 }), {
    seed: 5,
    numRuns: 1,
  });
  expect(fc.stringify(behaviour)).toBe(behaviour === undefined ? '' : labels(behaviour).join(', '));
  expect(fc.stringify(behaviour)).toMatch(/^Phase1a\([01]\), Phase/);
});

it('actions and parameters are typed', async () => {
  const check = ({ steps, initial }: ModelBehaviour<Paxos>): void => {
    // @ts-expect-error: there is no such variable
    void initial.minBal;
    for (const step of steps) {
      if (step.action === 'Phase2a') expectTypeOf(step.params.v).toEqualTypeOf<'v1' | 'v2'>();
      // @ts-expect-error: Phase1a has no parameter a
      if (step.action === 'Phase1a') void step.params.a;
      // @ts-expect-error: there is no such action
      expect(step.action === 'Phase3').toBe(false);
    }
  };
  await fc.assert(fc.property(behaviours(paxos), check), { seed: 1, numRuns: 5 });
});

/** A counter that either increments up to 6 or falls into a dead end, so most behaviours are shorter than six steps. */
function deadEnds(): Model {
  const line: TransitionSystem<number> = {
    name: 'Line',
    variables: ['at'],
    actions: ['Increment', 'Abort'].map((name) => ({ name, formals: [] })),
    operators: [],
    invariants: [],
    refinements: [],
    typeCorrect: undefined,
    init: () => [0],
    *next(position) {
      if (position >= 6) return;
      yield { action: 'Increment', parameters: [], state: position + 1 };
      yield { action: 'Abort', parameters: [], state: 100 };
    },
    decode: (position) => [position],
    perform: () => [],
  };
  const graph = () => explore(line).graph;
  return { spec: 'Line', name: 'Line', space: modelSpace(line), graph, guards: undefined, warnings: [] };
}
