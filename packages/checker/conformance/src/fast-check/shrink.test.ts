import type { Model, StateSpace } from '@synod/state-space/internal';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parcelsModel } from '../../test/parcels.js';
import { paxosTiny } from '../../test/paxos-tiny.js';
import { type BehaviourConstraints, behaviours, type ModelBehaviour } from './index.js';

const paxos = (await paxosTiny()) as unknown as Model;
const parcels = parcelsModel() as unknown as Model;
const seeds = [1, 2, 3, 4, 5, 6, 7, 8];

/** Runs a property, and returns its result instead of throwing it. */
async function check<T>(property: fc.Property<T>, parameters: fc.Parameters<T>): Promise<fc.RunDetails<T>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<T>>();
  const plugins = [() => ({ onAllRunsComplete: resolve })];
  await fc.assert(property, { ...parameters, noDefaultPlugins: true, plugins });
  return promise;
}

const labels = ({ behaviour }: ModelBehaviour): readonly string[] =>
  behaviour.steps.map(({ label }) => label.key);
/** Whether the last required step is taken, with all the others before it. */
function endsIn(taken: readonly string[], required: readonly string[]): boolean {
  const before = new Set(taken.slice(0, taken.lastIndexOf(required.at(-1) ?? '') + 1));
  return required.every((label) => before.has(label));
}

/** Removes one step, and any later steps that become disabled. This is an oracle that shares no code with the shrinker. */
function withoutLabel(space: StateSpace, taken: readonly string[], index: number): readonly string[] {
  const remaining: string[] = [];
  let states: readonly number[] = space.initial;
  for (const label of taken.toSpliced(index, 1)) {
    const next = states.flatMap((state) =>
      [...space.steps(state, { action: undefined, parameters: [] })].flatMap((step) =>
        step.label.key === label ? [step.to] : [],
      ),
    );
    if (next.length === 0) continue;
    remaining.push(label);
    states = [...new Set(next)];
  }
  return remaining;
}

const cases: readonly [string, Model, readonly string[], readonly string[]][] = [
  [
    'a TLC graph',
    paxos,
    ['Phase1b(a1)', 'Phase1b(a2)', 'Phase2a(1, v2)'],
    ['Phase1a(1)', 'Phase1b(a1)', 'Phase1b(a2)', 'Phase2a(1, v2)'],
  ],
  [
    'a specification in TypeScript',
    parcels,
    ['Send("a", "b")', 'Stamp("c")', 'Look("d")'],
    [
      'Look("d")',
      'Pack("a")',
      'Pack("b")',
      'Pack("c")',
      'Pack("d")',
      'Send("a", "b")',
      'Stamp("a")',
      'Stamp("b")',
      'Stamp("c")',
    ],
  ],
];

describe.each(cases)(
  'a 40-step behaviour of %s whose failure needs three steps',
  (_, model, required, expected) => {
    it.each(seeds)('shrinks to those steps and the ones that enable them: seed %i', async (seed) => {
      const fails = (taken: readonly string[]): boolean => endsIn(taken, required);
      const property = (constraints: BehaviourConstraints) =>
        fc.property(behaviours(model, constraints), (behaviour) => !fails(labels(behaviour)));
      const long = { minLength: 40, maxLength: 40 };
      const first = (await check(property(long), { seed, numRuns: 10_000, endOnFailure: true }))
        .counterexample?.[0];
      expect(first?.steps).toHaveLength(40);
      const { counterexample, numShrinks } = await check(property({}), {
        examples: [[first as ModelBehaviour]],
        numRuns: 1,
      });
      expect(numShrinks).toBeGreaterThan(0);
      const shrunkLabels = (counterexample ?? []).flatMap(labels);
      expect(shrunkLabels.toSorted()).toEqual(expected);
      for (const index of shrunkLabels.keys()) {
        expect(fails(withoutLabel(model.space, shrunkLabels, index)), `without ${shrunkLabels[index]}`).toBe(
          false,
        );
      }
    });
  },
);

it('a behaviour given as labels is shrunk', async () => {
  const written = ['Phase1a(1)', 'Phase1a(0)', 'Phase1b(a3)', 'Phase1b(a1)', 'Phase1b(a2)', 'Phase2a(1, v2)'];
  const property = fc.property(behaviours(paxos), (input) => {
    const taken = Array.isArray(input) ? (input as readonly string[]) : labels(input);
    return !endsIn(taken, ['Phase1b(a1)', 'Phase1b(a2)', 'Phase2a(1, v2)']);
  });
  const examples: [ModelBehaviour][] = [[written as unknown as ModelBehaviour]];
  const { counterexample } = await check(property, { examples, numRuns: 1 });
  expect(counterexample?.map(labels)).toEqual([
    ['Phase1a(1)', 'Phase1b(a1)', 'Phase1b(a2)', 'Phase2a(1, v2)'],
  ]);
});

it('values parsed from JSON can be shrunk, and invalid ones cannot', async () => {
  const arbitrary = behaviours(paxos);
  const [behaviour] = await fc.sample(arbitrary, { seed: 1, numRuns: 1 });
  expect(arbitrary.canShrinkWithoutContext(JSON.parse(JSON.stringify(behaviour)))).toBe(true);
  expect(arbitrary.canShrinkWithoutContext([])).toBe(true);
  expect(arbitrary.canShrinkWithoutContext({ ...behaviour, initial: {} })).toBe(false);
  for (const invalid of [undefined, null, 1, 'Phase1a(0)', {}, ['Phase1b(a1)'], [null]]) {
    expect(arbitrary.canShrinkWithoutContext(invalid)).toBe(false);
  }
});
