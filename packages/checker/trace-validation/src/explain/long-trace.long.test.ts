import { explore } from '@synod/spec';
import { graphSpace } from '@synod/state-space/internal';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../test/ticks.js';
import { tick, ticksTrace } from '../../test/ticks-trace.js';
import { validateTrace } from '../run/validate-trace.js';
import { divergenceText } from '../text/divergence.js';
import type { Trace } from '../trace.js';
import { explainTrace } from './explain.js';
import { shrinkTrace } from './shrink.js';
import { suggestHidden } from './suggest.js';

const system = ticks(['a', 'b'], 3);
const space = graphSpace(explore(system).graph, {
  parameters: true,
  formals: new Map(system.actions.map(({ name }) => [name, ['p']])),
});

const length = 20_000;
const ticking = Array.from({ length }, (_, i) => tick('a', (i + 1) % 3));

/** Wraps a trace to count the events that are materialized. Materializing all of them throws. */
async function countingTrace(
  events: readonly object[],
): Promise<{ trace: Trace; materialized: () => number }> {
  const { header, log, warnings } = await ticksTrace(events);
  if (log === undefined) throw new Error('a trace in total order is kept as a log');
  const materialized = new Set<number>();
  const countingLog = {
    length: log.length,
    said: log.said,
    saidBy: (index: number) => log.saidBy(index),
    place: (index: number) => log.place(index),
    stamped: () => log.stamped?.() ?? [],
    event(index: number) {
      materialized.add(index);
      return log.event(index);
    },
  };
  const trace: Trace = {
    header,
    warnings,
    log: countingLog,
    get events(): never {
      throw new Error('all events were read');
    },
  };
  return { trace, materialized: () => materialized.size };
}

describe('a long trace that diverges at its end', () => {
  it('is explained without materializing events far from the end', async () => {
    const { trace, materialized } = await countingTrace([...ticking, tick('a', 1)]);
    const validation = validateTrace(trace, space);
    expect(materialized()).toBeLessThan(2);
    const divergence = explainTrace(validation);
    expect(materialized()).toBeLessThan(1100);
    const [lane] = divergence.lanes;
    const [prefix] = divergence.prefixes;
    expect(divergence.first).toMatchObject({ index: length, line: length + 2 });
    expect([lane?.earlier, lane?.events.length, lane?.later]).toEqual([length - 1000, 1001, undefined]);
    expect([prefix?.earlier, prefix?.behaviour?.length]).toEqual([length - 1000, 1000]);
    expect(prefix?.behaviour?.at(-1)).toEqual({ label: 'Tick("a")', event: length - 1 });
    const text = divergenceText({
      files: ['long.ndjson'],
      spec: 'Ticks',
      against: 'Ticks',
      engine: 'graph',
      verdict: 'diverges',
      order: 'total',
      events: length + 1,
      matched: length,
      warnings: [],
      divergence,
      seconds: 0,
    });
    expect(text).toContain('... 19,994 earlier rows\n  19996  + Tick(a)\n');
    expect(text).toContain('  20002  x Tick(a)\n');
  });

  it('is shrunk and gets suggestions without materializing the other events', async () => {
    const { trace, materialized } = await countingTrace([...ticking, tick('a', 1)]);
    const validation = validateTrace(trace, space);
    const shrunk = shrinkTrace(validation, undefined);
    expect(shrunk).toMatchObject({ shortest: true, events: [{ index: 0 }, { index: length }] });
    expect(suggestHidden(validation)).toContainEqual({
      type: 'once',
      step: 'Tick("a")',
      matched: length + 1,
      conforms: true,
    });
    expect(materialized()).toBeLessThan(10);
  });

  it('is listed in full if it has at most 10,000 events', async () => {
    const trace = await ticksTrace([...ticking.slice(0, 9999), tick('b', 0)]);
    const { lanes, prefixes } = explainTrace(validateTrace(trace, space));
    expect(lanes).toEqual([{ events: expect.objectContaining({ length: 10_000 }) }]);
    expect(prefixes[0]?.behaviour).toHaveLength(9999);
    expect(prefixes[0]).not.toHaveProperty('earlier');
  });

  it('is explained in the same way for several processes', async () => {
    const logged = [...ticking.slice(0, 12_000), tick('a', 2)].map((event, seq) => ({
      ...event,
      process: 'p',
      seq,
      clock: { p: seq + 1 },
    }));
    const other = { ...tick('b', 1), process: 'q', seq: 0, clock: { q: 1 } };
    const trace = await ticksTrace([...logged, other], { order: 'clock' });
    const { first, lanes } = explainTrace(validateTrace(trace, space));
    expect(first).toMatchObject({ process: 'p', seq: 12_000, index: 12_000 });
    expect(lanes.map(({ earlier, events }) => [earlier, events.length])).toEqual([
      [11_000, 1001],
      [undefined, 1],
    ]);
  });
});
