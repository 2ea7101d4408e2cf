import { explore } from '@synod/spec';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../test/ticks.js';
import { ticksTrace } from '../../test/trace-text.js';
import { coverageSuite } from '../coverage/suite.js';
import { Binder } from './bind.js';
import { graphSpace } from './graph-space.js';
import { Matcher } from './matcher.js';
import { commuting } from './partial-moves.js';
import { maximalCuts } from './partial-search.js';
import type { StateSpace } from './space.js';
import { validateTrace } from './validate-trace.js';

const names = ['a', 'b', 'c', 'd'];
const system = ticks(names, 6);
const { graph } = explore(system);
const space = graphSpace(graph, {
  parameters: true,
  formals: new Map(system.actions.map(({ name }) => [name, ['p']])),
});

/** Logs of which none knows of another; the last event of each cannot be. */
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

describe('a search over the logs of several processes', () => {
  it('looks at the clock all the time, whatever it is doing', async () => {
    let [looked, longest] = [0, 0];
    const counted: StateSpace = {
      ...space,
      steps: (state, question) => {
        longest = Math.max(longest, ++looked);
        return space.steps(state, question);
      },
    };
    const expired = (): boolean => {
      looked = 0;
      return false;
    };
    const trace = await ticksTrace(events, { order: 'clock' });
    expect(validateTrace(trace, counted, { patience: 0, expired }).outcome.conforms).toBe(false);
    expect(longest).toBeLessThan(10);
  });

  it.each([1, 50, 1000, 5000])(
    'ends when the time is over, at look %i, and says how far it was',
    async (last) => {
      let looks = 0;
      const trace = await ticksTrace(events, { order: 'clock' });
      const search = { patience: 50, expired: (): boolean => ++looks >= last };
      expect(() => validateTrace(trace, space, search)).toThrow(
        /^time ran out when \d+ events had been matched: give a longer --timeout\.$/,
      );
      expect(looks).toBe(last);
    },
  );

  it('does not go on with what it knows already', async () => {
    let isLate = false;
    const binder = new Binder(space, { format: 'synod' });
    const { events: read } = await ticksTrace(events, { order: 'clock' });
    const kinds = [...new Set(read.map((event) => binder.kind(event)))];
    const matcher = new Matcher(space, binder.kinds, [], { expired: () => isLate });
    const commute = commuting(matcher, space.initial, kinds);
    expect(commute?.(0, 5)).toBe(true);
    isLate = true;
    expect(() => kinds.map((kind) => commute?.(kind, 6))).toThrow('time ran out');
  });

  it('does not sort out the longest prefixes for ever', () => {
    const stuck = [{ cut: [1, 0], state: 0, walk: () => undefined }];
    expect(() => maximalCuts(stuck, { expired: () => true })).toThrow('time ran out when 1 event had');
  });
});

describe('coverage', () => {
  it('counts the actions that a trace names when the time is over, and says so', async () => {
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
    let looks = 0;
    const whole = count(() => ++looks < 0);
    expect(whole.traces).toMatchObject([{ exact: true }]);
    for (const last of [1, looks - 1]) {
      looks = 0;
      const late = count(() => ++looks >= last);
      expect(late.traces).toMatchObject([{ exact: false, steps: 0 }]);
      expect(late.warnings).toEqual([expect.stringContaining('time ran out before all behaviours')]);
    }
  });
});
