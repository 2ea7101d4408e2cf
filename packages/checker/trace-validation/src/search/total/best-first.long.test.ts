import { explore } from '@synod/spec';
import { graphSpace, modelSpace, type StateSpace } from '@synod/state-space/internal';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../../test/ticks.js';
import { ticksTrace } from '../../../test/ticks-trace.js';
import { validateTrace } from '../../run/validate-trace.js';

const names = ['a', 'b', 'c'];
const actions = ['Tick', 'Strike', 'Meet'];

function spaceOf(hours: number): StateSpace {
  const system = ticks(names, hours);
  return graphSpace(explore(system).graph, {
    parameters: true,
    formals: new Map(system.actions.map(({ name }) => [name, ['p']])),
  });
}

interface Line {
  readonly action: string;
  readonly p: string;
  readonly hour: number | undefined;
}

/** A brute-force oracle: the possible states after each prefix of the trace, up to the first mismatch. */
function bruteForce(
  space: StateSpace,
  lines: readonly Line[],
  hidden: readonly string[],
): readonly number[][] {
  const layers = [[...space.initial]];
  const steps = (state: number) => [...space.steps(state, { action: undefined, parameters: [] })];
  for (const { action, p, hour } of lines) {
    const before = new Set(layers.at(-1));
    for (const state of before) {
      for (const { label, to } of steps(state)) if (hidden.includes(label.action)) before.add(to);
    }
    const after = [...before]
      .flatMap(steps)
      .filter(({ label }) => label.action === action && label.parameters[0] === p);
    const seen = after.filter(({ to }) => hour === undefined || handOf(space, to, p) === hour);
    if (seen.length === 0) break;
    layers.push([...new Set(seen.map(({ to }) => to))]);
  }
  return layers;
}

/** The hour that clock hand `p` shows in a state of the Ticks specification. */
function handOf(space: StateSpace, state: number, p: string): unknown {
  const [hands] = space.values(state) as unknown as [{ domain: unknown[]; values: unknown[] }];
  return hands.values[hands.domain.indexOf(p)];
}

const line = fc.record({
  action: fc.constantFrom('Tick', 'Strike', 'Meet'),
  p: fc.constantFrom(...names),
  hour: fc.option(fc.nat(3), { nil: undefined }),
});

describe('best-first search over hidden steps', () => {
  it('agrees with brute force on conforming and diverging traces', async () => {
    const space = spaceOf(4);
    const verdicts = { true: 0, false: 0 };
    const property = fc.property(
      fc.array(line, { minLength: 1, maxLength: 12 }),
      fc.subarray(actions, { minLength: 1 }),
      fc.constantFrom(0, 5, 100),
      async (lines, hidden, patience) => {
        const layers = bruteForce(space, lines, hidden);
        const events = lines.map(({ action, p, hour }) => ({
          action,
          params: { p },
          ...(hour === undefined ? {} : { state: { hands: { [p]: hour } } }),
        }));
        const { outcome, search } = validateTrace(await ticksTrace(events, { hidden }), space, { patience });
        const conforms = layers.length > lines.length;
        expect([outcome.conforms, outcome.matched]).toEqual([conforms, layers.length - 1]);
        const furthest = conforms ? undefined : layers.at(-1)?.toSorted();
        expect(conforms ? undefined : outcome.maximal[0]?.states.toSorted()).toEqual(furthest);
        const walk = search.walk([outcome.matched]);
        expect([walk?.start, ...(walk?.steps ?? []).map(({ state }) => state)]).toEqual(
          layers.map((layer) => expect.toSatisfy((state: number) => layer.includes(state))),
        );
        const last = search.walk([outcome.matched], 2);
        expect(last?.steps).toEqual(walk?.steps.slice(-2));
        verdicts[`${conforms}`]++;
      },
    );
    await fc.assert(property);
    expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(10);
  });

  it('expands few states if each event needs few hidden steps', async () => {
    const space = modelSpace(ticks(names, 40));
    const expanded = new Set<number>();
    const countingSpace: StateSpace = {
      ...space,
      steps(state, query) {
        expanded.add(state);
        return space.steps(state, query);
      },
    };
    // Each event advances a clock hand by two hours, so one tick is hidden. Hidden steps can reach 64,000 states.
    const events = Array.from({ length: 30 }, (_, i) => {
      const p = names[i % 3] as string;
      return { action: 'Tick', params: { p }, state: { hands: { [p]: 2 * Math.floor(i / 3) + 2 } } };
    });
    const trace = await ticksTrace(events, { hidden: ['Tick'] });
    expect(validateTrace(trace, countingSpace, { patience: 1 }).outcome.conforms).toBe(true);
    expect(expanded.size).toBeLessThan(1000);
  });
});
