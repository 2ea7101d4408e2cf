import { graphSpace } from '@synod/state-space/internal';
import { expect, it } from 'vitest';
import { random, runs } from '../../../tla/fuzz/random.js';
import { readTrace } from '../../src/read/parser.js';
import { validateTrace } from '../../src/run/validate-trace.js';
import { bruteForce } from './brute-force.js';
import { type Draft, linesOfDraft } from './draft.js';
import { jobs } from './jobs.js';
import { textOf } from './lines.js';
import { mutateTrace } from './mutate.js';
import { randomTrace } from './random-trace.js';

const spec = jobs();
const space = graphSpace(spec.graph, { parameters: true, formals: spec.formals, operators: spec.operators });

interface TestCase {
  readonly order: Draft['order'];
  readonly runs: number;
  /** The maximum number of steps. */
  readonly steps?: number;
  /** With 0, partial-order reduction applies from the first event. */
  readonly patience?: number;
}

it.each<TestCase>([
  { order: 'total', runs: 50 },
  { order: 'clock', runs: 50 },
  { order: 'interval', runs: 50 },
  { order: 'clock', runs: 50, patience: 0 },
  { order: 'interval', runs: 50, patience: 0 },
  // Short traces exercise the individual stubborn-set rules in isolation.
  { order: 'clock', runs: 120, patience: 0, steps: 6 },
])('validation against a graph agrees with brute force: %o', async (testCase) => {
  let diverging = 0;
  for (let run = 0; run < runs(testCase.runs); run++) {
    const rng = random(8, run);
    const draft = mutateTrace(randomTrace(spec, rng, testCase), spec, rng);
    const lines = linesOfDraft(draft);
    const text = textOf(lines);
    const trace = await readTrace({ chunks: [Buffer.from(text)], file: 'trace' });
    const { patience } = testCase;
    const { outcome, order } = validateTrace(trace, space, patience === undefined ? {} : { patience });
    const { visited: _, ...expected } = bruteForce([lines], spec);
    const actual = {
      conforms: outcome.conforms,
      matched: outcome.matched,
      first: outcome.first && trace.events.indexOf(outcome.first),
      maximal: outcome.maximal.map(({ cut, states }) => {
        const events = order.logs.flatMap((log, process) => log.slice(0, cut[process]));
        return {
          events: ascending(events.map((event) => trace.events.indexOf(event))),
          states: ascending(states),
        };
      }),
    };
    expect(withSortedCuts(actual), `run ${run} (${draft.mutations.join(', ')}):\n${text}`).toEqual(
      withSortedCuts(expected),
    );
    if (!actual.conforms) diverging++;
  }
  expect(diverging).toBeGreaterThan(runs(testCase.runs) / 5);
});

function ascending(numbers: readonly number[]): readonly number[] {
  return numbers.toSorted((a, b) => a - b);
}

function withSortedCuts<T extends { readonly maximal: readonly { readonly events: readonly number[] }[] }>(
  actual: T,
): T {
  const maximal = actual.maximal.toSorted((a, b) => (a.events.join(' ') < b.events.join(' ') ? -1 : 1));
  return { ...actual, maximal };
}
