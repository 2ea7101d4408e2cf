import { GraphBuilder } from '@synod/spec';
import { graphSpace } from '@synod/state-space/internal';
import { readTrace, validateTrace } from '@synod/trace-validation/internal';
import { describe, expect, it } from 'vitest';
import { type Random, random, runs } from '../../../tla/fuzz/random.js';
import { type Draft, linesOfDraft } from '../../../trace-validation/test/oracle/draft.js';
import { textOf } from '../../../trace-validation/test/oracle/lines.js';
import { chance } from '../../../trace-validation/test/oracle/random.js';
import { randomTrace } from '../../../trace-validation/test/oracle/random-trace.js';
import { type SampledSpec, sampleSpec } from '../../../trace-validation/test/oracle/sampled-spec.js';
import { type TraceCoverage, traceCoverage } from '../../src/coverage/per-trace.js';
import { bruteForceCoverage } from './coverage.js';

/** A small random graph, in which some states agree on some variables. */
function randomGraph(random: Random): SampledSpec {
  const builder = new GraphBuilder('Chance', ['x', 'y']);
  const size = 2 + random.below(4);
  for (let state = 0; state < size; state++) builder.state([state % 2, Math.floor(state / 2)]);
  builder.initial(0);
  if (chance(random, 30)) builder.initial(1);
  const labels = [
    builder.label('A', [1]),
    builder.label('A', [2]),
    builder.label('B', []),
    builder.label('C', []),
  ];
  const steps = size + random.below(6);
  for (let step = 0; step < steps; step++) {
    builder.step(random.below(size), random.pick(labels), random.below(size));
  }
  // Give every action at least one transition.
  for (const label of labels) builder.step(random.below(size), label, random.below(size));
  const graph = builder.build();
  return sampleSpec({
    graph,
    formals: new Map([
      ['A', ['n']],
      ['B', []],
      ['C', []],
    ]),
    operators: new Map([['sum', (state) => (graph.values(state) as number[]).reduce((x, y) => x + y)]]),
  });
}

function coveredItems(coverage: TraceCoverage, kind: 'taken' | 'perhaps'): readonly string[] {
  return [
    ...coverage.steps[kind].map((step) => `step ${step}`),
    ...coverage.states[kind].map((state) => `state ${state}`),
    ...coverage.actions[kind].map((action) => `action ${action}`),
  ].toSorted();
}

describe.each<Draft['order']>(['total', 'clock', 'interval'])(
  'the coverage of traces in %s order',
  (order) => {
    it('distinguishes coverage by all matching behaviours from coverage by only some', async () => {
      const count = runs(60);
      let compared = 0;
      const seen = { taken: 0, perhaps: 0, hidden: 0, withoutAction: 0, inferredAction: 0 };
      for (let run = 0; run < count; run++) {
        const rng = random(21, run);
        const fixture = randomGraph(rng);
        const lines = linesOfDraft(randomTrace(fixture, rng, { order, steps: 5 }));
        const expected = bruteForceCoverage(lines, fixture, 20_000);
        if (expected === undefined) continue;
        compared++;
        const text = textOf(lines);
        const { graph, formals, operators } = fixture;
        const space = graphSpace(graph, { parameters: true, formals, operators });
        const trace = await readTrace({ chunks: [Buffer.from(text)], file: 'trace' });
        const coverage = traceCoverage(validateTrace(trace, space), fixture.graph);
        const actual = { taken: coveredItems(coverage, 'taken'), perhaps: coveredItems(coverage, 'perhaps') };
        expect(actual, `run ${run}:\n${text}`).toEqual(expected);
        expect(coverage).toMatchObject({ conforms: true, exact: true, events: lines.events.length });

        const named = new Set(lines.events.map(({ action }) => action));
        if (coverage.steps.taken.length > 0) seen.taken++;
        if (coverage.steps.perhaps.length > 0) seen.perhaps++;
        if (lines.header.hidden?.length) seen.hidden++;
        if (named.has(undefined)) seen.withoutAction++;
        if (coverage.actions.taken.some((action) => !named.has(action))) seen.inferredAction++;

        // A limited search must not report more coverage than the full one.
        const limited = traceCoverage(validateTrace(trace, space), fixture.graph, { pairs: 0 });
        expect(limited.exact).toBe(false);
        expect(expected.taken).toEqual(expect.arrayContaining([...coveredItems(limited, 'taken')]));
        expect([...expected.taken, ...expected.perhaps]).toEqual(
          expect.arrayContaining([...coveredItems(limited, 'perhaps')]),
        );
      }
      expect(compared).toBeGreaterThan(count * 0.7);
      for (const times of Object.values(seen)) expect(times, JSON.stringify(seen)).toBeGreaterThan(1);
    });
  },
);
