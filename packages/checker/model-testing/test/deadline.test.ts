import { explore } from '@synod/spec';
import { graphSpace, type StateSpace } from '@synod/state-space/internal';
import { Binder, commutativity, Matcher, maximalCuts, validateTrace } from '@synod/trace-validation/internal';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../trace-validation/test/ticks.js';
import { ticksTrace } from '../../trace-validation/test/ticks-trace.js';
import { coverageSuite } from '../src/coverage/suite.js';

const names = ['a', 'b', 'c', 'd'];
const system = ticks(names, 6);
const { graph } = explore(system);
const space = graphSpace(graph, {
  parameters: true,
  formals: new Map(system.actions.map(({ name }) => [name, ['p']])),
});

/** Four fully concurrent processes. The last event of each is impossible. */
const events = names.flatMap((p) =>
  [1, 2, 3, 4, 0].map((hour, seq) => ({
    process: p,
    seq,
    clock: { [p]: seq + 1 },
    action: 'Tick',
    params: { p },
    state: { hands: { [p]: hour } },
  })),
);

describe('a partial-order search', () => {
  it('checks the deadline frequently in every phase', async () => {
    let [sinceCheck, maxGap] = [0, 0];
    const countingSpace: StateSpace = {
      ...space,
      steps: (state, query) => {
        maxGap = Math.max(maxGap, ++sinceCheck);
        return space.steps(state, query);
      },
    };
    const expired = (): boolean => {
      sinceCheck = 0;
      return false;
    };
    const trace = await ticksTrace(events, { order: 'clock' });
    expect(validateTrace(trace, countingSpace, { patience: 0, expired }).outcome.conforms).toBe(false);
    expect(maxGap).toBeLessThan(10);
  });

  it.each([1, 50, 1000, 5000])('stops at deadline check %i and reports its progress', async (last) => {
    let checks = 0;
    const trace = await ticksTrace(events, { order: 'clock' });
    const search = { patience: 50, expired: (): boolean => ++checks >= last };
    expect(() => validateTrace(trace, space, search)).toThrow(
      /^timed out after matching \d+ events\. Increase --timeout\.$/,
    );
    expect(checks).toBe(last);
  });

  it('checks the deadline while computing commutativity', async () => {
    let isExpired = false;
    const binder = new Binder(space, { format: 'synod' });
    const { events: read } = await ticksTrace(events, { order: 'clock' });
    const kinds = [...new Set(read.map((event) => binder.kind(event)))];
    const matcher = new Matcher(space, binder.kinds, [], { expired: () => isExpired });
    const commute = commutativity(matcher, space.initial, kinds);
    expect(commute?.(0, 5)).toBe(true);
    isExpired = true;
    expect(() => kinds.map((kind) => commute?.(kind, 6))).toThrow('timed out');
  });

  it('checks the deadline while selecting maximal cuts', () => {
    const stuck = [{ cut: [1, 0], state: 0, walk: () => undefined }];
    expect(() => maximalCuts(stuck, { expired: () => true })).toThrow('timed out after matching 1 event.');
  });
});

describe('coverage', () => {
  it('counts only the actions named in the trace after a timeout, with a warning', async () => {
    const trace = await ticksTrace(
      events.filter(({ seq }) => seq < 3),
      { order: 'clock' },
    );
    const count = (expired: () => boolean) => {
      const suite = coverageSuite({ graph, spec: 'Ticks', against: 'Ticks', limits: { expired } });
      suite.add(['a.ndjson'], { type: 'judged', validation: validateTrace(trace, space) });
      return suite.report();
    };
    expect(count(() => false)).toMatchObject({ warnings: [], traces: [{ exact: true }] });
    let checks = 0;
    const complete = count(() => ++checks < 0);
    expect(complete.traces).toMatchObject([{ exact: true }]);
    const last = checks - 1;
    checks = 0;
    const timedOut = count(() => ++checks >= last);
    expect(timedOut.traces).toMatchObject([{ exact: false, steps: 0 }]);
    expect(timedOut.warnings).toEqual([expect.stringContaining('timed out before all matching behaviours')]);
    expect(count(() => true).traces).toMatchObject([{ verdict: 'could not tell' }]);
  });
});
