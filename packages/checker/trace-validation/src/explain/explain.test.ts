import { explore } from '@synod/spec';
import { type ExplainGuards, graphSpace } from '@synod/state-space/internal';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../test/ticks.js';
import { tick, ticksTrace } from '../../test/ticks-trace.js';
import { readTrace } from '../read/parser.js';
import type { Validation } from '../run/validate.js';
import { validateTrace } from '../run/validate-trace.js';
import { explainTrace } from './explain.js';
import { shrinkTrace } from './shrink.js';
import { suggestHidden } from './suggest.js';

const system = ticks(['a', 'b'], 3);
const space = graphSpace(explore(system).graph, {
  parameters: true,
  formals: new Map(system.actions.map(({ name }) => [name, ['p']])),
});

async function validate(events: readonly object[], header: object = {}): Promise<Validation> {
  return validateTrace(await ticksTrace(events, header), space);
}

const strike = (p: string) => ({ action: 'Strike', params: { p } });
const meet = (p: string) => ({ action: 'Meet', params: { p } });

describe('explaining a mismatch', () => {
  it('reports the failing guards for the given parameters if the action is disabled', async () => {
    const calls: string[] = [];
    const guards: ExplainGuards = (action, parameters, state) => {
      calls.push(`${action}(${parameters.map(String).join()}) in ${state}`);
      return { holds: false, satisfied: 0, conjuncts: [{ text: 'all meet', file: 'Ticks.tla', line: 7 }] };
    };
    const { prefixes, first } = explainTrace(await validate([tick('a'), meet('b')]), guards);
    expect(first).toMatchObject({ index: 1, line: 3, text: 'Meet(b)' });
    expect(prefixes[0]?.next).toMatchObject([
      { kind: 'action', possible: [], conjuncts: [{ text: 'all meet', line: 7 }] },
    ]);
    expect(calls).toHaveLength(1);
    expect(calls[0]).toMatch(/^Meet\(b\) in \d+$/);
  });

  it('lists the enabled steps if only the parameters are wrong', async () => {
    const { prefixes } = explainTrace(await validate([tick('a'), strike('a')]));
    expect(prefixes[0]?.next).toMatchObject([
      { kind: 'parameters', possible: ['Strike("b")'], conjuncts: [] },
    ]);
  });

  it('reports the closest step and its differences if the observed state is wrong', async () => {
    const event = { ...tick('a'), state: { hands: { a: 1, b: 2 } } };
    const { prefixes } = explainTrace(await validate([event]));
    expect(prefixes[0]?.next).toMatchObject([
      {
        kind: 'observation',
        nearest: {
          label: 'Tick("a")',
          differences: [{ path: 'hands[b]', trace: 2, specification: '0' }],
        },
      },
    ]);
  });

  it('reports the closest state for an event without an action', async () => {
    const { prefixes } = explainTrace(await validate([{ state: { hands: { a: 1, b: 1 } } }]));
    const [next] = prefixes[0]?.next ?? [];
    expect(next).toMatchObject({ kind: 'observation', event: { text: 'any step' } });
    expect(next?.nearest?.differences).toHaveLength(1);
  });

  it('reports that no initial state matches "init"', async () => {
    const { prefixes, first } = explainTrace(await validate([tick('a')], { init: { hands: { a: 2 } } }));
    expect(first.index).toBe(0);
    expect(prefixes).toMatchObject([
      {
        matched: 0,
        stateCount: 0,
        next: [
          { kind: 'init', nearest: { differences: [{ path: 'hands[a]', trace: 2, specification: '0' }] } },
        ],
      },
    ]);
  });

  it('shows the possible states, the steps enabled after hidden ones, and a matching behaviour', async () => {
    const broken = await validate([tick('a', 2), { ...strike('a'), state: { hands: { a: 1 } } }], {
      hidden: ['Tick'],
    });
    const [prefix] = explainTrace(broken).prefixes;
    expect(prefix?.behaviour).toEqual([{ label: 'Tick("a")' }, { label: 'Tick("a")', event: 0 }]);
    expect(prefix?.enabled).toContain('Meet("a")');
  });
});

describe('a partially ordered trace', () => {
  const log = (process: string, seq: number, event: object) => ({
    process,
    seq,
    clock: { [process]: seq + 1 },
    ...event,
  });

  it('gets an explanation for each longest matching prefix', async () => {
    const events = [log('p', 0, tick('a', 1)), log('q', 0, tick('a', 1))];
    const { prefixes, prefixCount, first, lanes } = explainTrace(await validate(events, { order: 'clock' }));
    expect(prefixCount).toBe(2);
    expect(prefixes.map(({ cut, next }) => [cut, next.map(({ event }) => event.process)])).toEqual([
      [[0, 1], ['p']],
      [[1, 0], ['q']],
    ]);
    expect(first.process).toBe('p');
    expect(lanes.map(({ process, events: logged }) => [process, logged.length])).toEqual([
      ['p', 1],
      ['q', 1],
    ]);
  });

  it('is shrunk until no single event can be removed', async () => {
    const events = [
      log('p', 0, tick('b', 1)),
      log('p', 1, tick('b', 2)),
      log('q', 0, tick('a', 1)),
      { ...log('q', 1, strike('a')), clock: { q: 2, p: 2 } },
    ];
    const shrunk = shrinkTrace(await validate(events, { order: 'clock' }), undefined);
    expect(shrunk.shortest).toBe(false);
    // Without any tick of b, Strike(b) would be enabled, which is a different reason.
    expect(shrunk.events.map(({ text }) => text)).toEqual(['Tick(b)', 'Tick(a)', 'Strike(a)']);
    const revalidated = validateTrace(
      await readTrace({ chunks: shrunk.lines.map((line) => `${line}\n`), file: 'x' }),
      space,
    );
    expect(revalidated.outcome).toMatchObject({ conforms: false, matched: 2 });
  });
});

describe('an unrecorded step', () => {
  it('is suggested if it lets more events match, longest match first', async () => {
    const suggestion = suggestHidden(await validate([tick('a'), meet('a'), strike('b')]));
    expect(suggestion).toMatchObject([
      { type: 'hidden', step: 'Tick', matched: 3, conforms: true },
      { type: 'once', step: 'Tick("b")', matched: 2, conforms: false },
    ]);
  });

  it('is not suggested if none would help', async () => {
    expect(suggestHidden(await validate([{ ...tick('a'), state: { hands: { a: 7 } } }]))).toEqual([]);
  });
});

describe('a shortest subtrace', () => {
  const kinds = [tick('a'), tick('b'), strike('a'), strike('b'), meet('a')];

  it('diverges at the same event for the same kind of reason, and no shorter one does', async () => {
    let smaller = 0;
    const property = fc.property(
      fc.array(fc.constantFrom(...kinds), { minLength: 2, maxLength: 8 }),
      async (events) => {
        const validation = await validate(events);
        if (validation.outcome.conforms) return;
        const { matched } = validation.outcome;
        const kindOf = (result: Validation) => explainTrace(result).prefixes[0]?.next[0]?.kind;
        const shrunk = shrinkTrace(validation, undefined);
        expect(shrunk.shortest).toBe(true);
        const length = async (chosen: readonly object[]): Promise<number> => {
          const candidate = await validate([...chosen, events[matched] as object]);
          const same =
            candidate.outcome.matched === chosen.length && kindOf(candidate) === kindOf(validation);
          return same ? chosen.length + 1 : Number.POSITIVE_INFINITY;
        };
        let shortest = matched + 1;
        for (let subset = 0; subset < 1 << matched; subset++) {
          const chosen = events.slice(0, matched).filter((_, i) => (subset & (1 << i)) !== 0);
          if (chosen.length + 1 < shortest) shortest = Math.min(shortest, await length(chosen));
        }
        expect(shrunk.events).toHaveLength(shortest);
        if (shortest < matched + 1) smaller++;
      },
    );
    await fc.assert(property);
    expect(smaller).toBeGreaterThan(5);
  });
});
