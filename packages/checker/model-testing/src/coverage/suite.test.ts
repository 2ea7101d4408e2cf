import { explore } from '@synod/spec';
import { graphSpace } from '@synod/state-space/internal';
import { validateTrace } from '@synod/trace-validation/internal';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../../trace-validation/test/ticks.js';
import { tick, ticksTrace } from '../../../trace-validation/test/ticks-trace.js';
import { rejectionOf } from '../../../trace-validation/test/traces.js';
import type { CoverageReport } from './report.js';
import { type CoverageSuite, coverageSuite } from './suite.js';

const system = ticks(['a', 'b'], 3);
const formals = new Map(system.actions.map(({ name }) => [name, ['p']]));
const { graph } = explore(system);
const space = graphSpace(graph, { parameters: true, formals });

type Events = readonly object[];

function suiteOf(stateGraph = graph): CoverageSuite {
  return coverageSuite({ graph: stateGraph, spec: 'Ticks', against: 'ticks.dot' });
}

async function suiteWith(runs: Readonly<Record<string, Events>>): Promise<CoverageSuite> {
  const suite = suiteOf();
  for (const [file, events] of Object.entries(runs)) {
    suite.add([file], { type: 'judged', validation: validateTrace(await ticksTrace(events), space) });
  }
  return suite;
}

const twoTicks: Events = [tick('a', 1), tick('b', 1)];
const ambiguous: Events = [...twoTicks, { state: { hands: { b: 1 } } }];
const strike: Events = [{ action: 'Strike', params: { p: 'a' } }, tick('b', 1)];
const observationOnly: Events = [{ state: { hands: { b: 0 } } }];
const bad: Events = [tick('a', 2)];

/** Removes everything that depends on the order in which traces were added. */
function unordered({ traces, ...report }: CoverageReport) {
  return { ...report, traces: traces.map(({ fresh: _, ...trace }) => JSON.stringify(trace)).toSorted() };
}

describe('a coverage report', () => {
  it('counts covered and possibly covered items separately', async () => {
    const report = (await suiteWith({ twoTicks, ambiguous, strike, bad })).report();
    expect(report).toMatchObject({
      coverage: 1,
      spec: 'Ticks',
      against: 'ticks.dot',
      // No trace names Meet, but an event without an action may have been a Meet step.
      actions: { total: 3, taken: 2, perhaps: 1 },
      states: { total: 9, taken: 4, perhaps: 1 },
      warnings: [],
    });
    expect(report.graph).toMatch(/^[0-9a-f]{64}$/);
    expect(report.steps).toMatchObject({ total: 30, taken: 4 });
    expect(
      report.byAction.map(({ action, steps, taken }) => [action, steps.taken, steps.total, taken]),
    ).toEqual([
      ['Meet', 0, 6, false],
      ['Strike', 1, 6, true],
      ['Tick', 3, 18, true],
    ]);
    expect(report.sets).toMatchObject({ actionsTaken: ['Strike', 'Tick'], actionsPerhaps: ['Meet'] });
  });

  it('counts an item once if one trace covers it and another possibly covers it', async () => {
    for (const runs of [
      { twoTicks, observationOnly },
      { observationOnly, twoTicks },
    ]) {
      const report = (await suiteWith(runs)).report();
      expect(report.steps).toEqual({ total: 30, taken: 2, perhaps: 4 });
      expect(report.states).toEqual({ total: 9, taken: 3, perhaps: 0 });
      expect(report.actions).toEqual({ total: 3, taken: 1, perhaps: 2 });
    }
  });

  it('reports the verdict of each trace', async () => {
    const suite = await suiteWith({ twoTicks, bad });
    suite.add(['b.ndjson', 'c.ndjson'], {
      type: 'judged',
      reason: 'line 2',
      validation: validateTrace(await ticksTrace([...twoTicks, ...strike.slice(1)]), space),
    });
    suite.add(['d'], { type: 'could not tell', events: 0, reason: 'it is empty' });
    const none = { steps: 0, fresh: 0, exact: true };
    expect(suite.report().traces).toEqual([
      { files: ['twoTicks'], events: 2, verdict: 'conforms', steps: 2, fresh: 2, exact: true },
      { files: ['bad'], events: 1, verdict: 'diverges', ...none },
      { files: ['b.ndjson', 'c.ndjson'], events: 3, verdict: 'diverges', reason: 'line 2', ...none },
      { files: ['d'], events: 0, verdict: 'could not tell', reason: 'it is empty', ...none },
    ]);
  });

  it('counts the newly covered transitions of each trace', async () => {
    const { traces } = (await suiteWith({ twoTicks, again: twoTicks, strike })).report();
    expect(traces.map(({ steps, fresh }) => [steps, fresh])).toEqual([
      [2, 2],
      [2, 0],
      [2, 2],
    ]);
  });

  it('counts transitions at the depth of their source state', async () => {
    const { byDepth } = (await suiteWith({ twoTicks })).report();
    expect(
      byDepth.map(({ depth, states, steps }) => [depth, states.total, states.taken, steps.taken]),
    ).toEqual([
      [0, 1, 1, 1],
      [1, 2, 1, 1],
      [2, 3, 1, 0],
      [3, 2, 0, 0],
      [4, 1, 0, 0],
    ]);
    const all = byDepth.reduce((sum, { steps }) => sum + steps.total, 0);
    expect(all).toBe(graph.targets.length);
  });

  it('gives a shortest behaviour to an uncovered transition of each action, preferring one that is not even possibly covered', async () => {
    const begin = ['a', 'b'].flatMap((p) => [
      { action: 'Strike', params: { p } },
      { action: 'Meet', params: { p } },
    ]);
    const once = await suiteWith({ begin });
    expect(once.report().missing.map(({ action, behaviour }) => [action, behaviour])).toEqual([
      ['Tick', ['Tick("a")']],
      ['Strike', ['Tick("a")', 'Strike("b")']],
      ['Meet', ['Tick("a")', 'Tick("b")', 'Meet("a")']],
    ]);
    // An observation of b at 0 may follow a tick, but not a tick of b.
    const { missing } = (await suiteWith({ observationOnly })).report();
    expect(
      missing.map(({ behaviour, perhaps: isPossiblyCovered }) => [behaviour, isPossiblyCovered]),
    ).toEqual([
      [['Meet("a")'], true],
      [['Strike("a")'], true],
      [['Tick("b")'], false],
    ]);
  });

  it('reports nothing missing if every transition is covered', async () => {
    const { offsets, stepLabels } = graph;
    const suite = suiteOf();
    for (let state = 0; state < graph.size; state++) {
      for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
        const { action, parameters } = graph.labels[
          stepLabels[step] as number
        ] as (typeof graph.labels)[number];
        const { values } = graph.values(state)[0] as unknown as { values: readonly number[] };
        const path = ['a', 'b'].flatMap((p, i) => Array.from({ length: values[i] as number }, () => tick(p)));
        const trace = await ticksTrace([...path, { action, params: { p: parameters[0] } }]);
        suite.add([], { type: 'judged', validation: validateTrace(trace, space) });
      }
    }
    const { missing, steps, actions, states } = suite.report();
    expect(missing).toEqual([]);
    expect([steps.taken, states.taken, actions.taken]).toEqual([30, 9, 3]);
  });

  it('warns about uncompared parameters and exceeded limits', async () => {
    const suite = coverageSuite({ graph, spec: 'Ticks', against: 'x', limits: { pairs: 1 } });
    const unnamed = graphSpace(graph, { parameters: false });
    suite.add(['twoTicks'], {
      type: 'judged',
      validation: validateTrace(await ticksTrace(twoTicks), unnamed),
    });
    const { warnings, traces } = suite.report();
    expect(warnings).toHaveLength(2);
    expect(warnings[1]).toMatch(/^twoTicks: too many matching behaviours to explore; only/);
    expect(traces[0]?.exact).toBe(false);
  });
});

describe('merged reports', () => {
  it('equal a single report of all traces, in any order', async () => {
    const combined = (await suiteWith({ twoTicks, ambiguous, strike, observationOnly, bad })).report();
    const first = (await suiteWith({ ambiguous, observationOnly, bad })).report();
    const other = (await suiteWith({ twoTicks, strike })).report();
    for (const parts of [
      [first, other],
      [other, first],
    ]) {
      const suite = suiteOf();
      // Round-trip through JSON, as if read from a file.
      for (const part of parts) suite.merge(JSON.parse(JSON.stringify(part)));
      expect(unordered(suite.report())).toEqual(unordered(combined));
    }
    const suite = await suiteWith({ twoTicks, strike });
    suite.merge(first);
    expect(unordered(suite.report())).toEqual(unordered(combined));
  });

  it('add no coverage when merged twice, but list the traces twice', async () => {
    const first = (await suiteWith({ twoTicks, ambiguous })).report();
    const suite = suiteOf();
    suite.merge(first);
    suite.merge(first);
    expect(suite.report()).toEqual({ ...first, traces: [...first.traces, ...first.traces] });
  });
});

describe('merging rejects a report that', () => {
  const other = explore(ticks(['a', 'b'], 2)).graph;
  const cases: [string, (report: CoverageReport) => unknown, string][] = [
    [
      'is an array',
      () => [],
      'not a coverage report; expected an object with "coverage": 1, as printed by synod coverage --json.',
    ],
    [
      'is null',
      () => null,
      'not a coverage report; expected an object with "coverage": 1, as printed by synod coverage --json.',
    ],
    [
      'has an unsupported version',
      (report) => ({ ...report, coverage: 2 }),
      'coverage: unsupported format version 2; expected 1.',
    ],
    [
      'is for a different graph',
      () => suiteOf(other).report(),
      'graph: this coverage report is for a different graph than ticks.dot. Measure coverage again, or pass the graph that the report is for.',
    ],
    [
      'has no sets',
      ({ sets: _, ...report }) => report,
      'sets must be an object with six sets, but is missing. Measure coverage again.',
    ],
    [
      'has a corrupt trace entry',
      (report) => ({ ...report, traces: [{ files: [1] }] }),
      'traces[0].files[0] must be a string, but is 1. Measure coverage again.',
    ],
    [
      'has a truncated set',
      (report) => withSets(report, { stepsTaken: 'AAA=' }),
      'sets.stepsTaken is not a base64 bit set of 30 transitions. Measure coverage again.',
    ],
    [
      'has an unknown action',
      (report) => withSets(report, { actionsTaken: ['Tock'] }),
      'sets.actionsTaken lists "Tock", which is not an action of the graph. Measure coverage again.',
    ],
    [
      'names an action twice',
      (report) => withSets(report, { actionsTaken: ['Tick', 'Tick'] }),
      'sets.actionsTaken lists an action twice. Measure coverage again.',
    ],
    [
      'has overlapping covered and possibly covered sets',
      (report) => withSets(report, { statesPerhaps: report.sets.statesTaken }),
      'sets.statesPerhaps overlaps statesTaken. Measure coverage again.',
    ],
    [
      'has counts that differ from its sets',
      (report) => ({ ...report, steps: { ...report.steps, taken: 3 } }),
      'steps.taken is 3, but its sets have 2. Measure coverage again.',
    ],
    [
      'has a total that differs from the graph',
      (report) => ({ ...report, states: { ...report.states, total: 3 } }),
      'states.total is 3, but the graph has 9. Measure coverage again.',
    ],
  ];

  it.each(cases)('%s', async (_, change, message) => {
    const report = (await suiteWith({ twoTicks })).report();
    const suite = suiteOf();
    const before = suite.report();
    expect(await rejectionOf(() => suite.merge(change(report), { file: 'part.json' }))).toBe(
      `part.json: ${message}`,
    );
    expect(suite.report()).toEqual(before);
  });

  function withSets(report: CoverageReport, sets: Partial<CoverageReport['sets']>): unknown {
    return { ...report, sets: { ...report.sets, ...sets } };
  }
});
