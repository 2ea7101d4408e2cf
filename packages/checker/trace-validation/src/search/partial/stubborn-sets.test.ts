import { explore, type TransitionSystem } from '@synod/spec';
import { graphSpace, modelSpace } from '@synod/state-space/internal';
import { including, set, type TlaSet } from '@synod/tla';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../../test/ticks.js';
import { ticksTrace } from '../../../test/ticks-trace.js';
import type { Validation } from '../../run/validate.js';
import { validateTrace } from '../../run/validate-trace.js';

const names = ['a', 'b', 'c'];
const system = ticks(names, 3);
const space = graphSpace(explore(system).graph, {
  parameters: true,
  formals: new Map(system.actions.map(({ name }) => [name, ['p']])),
});

const event = fc.record({
  process: fc.constantFrom(...names),
  action: fc.constantFrom('Tick', 'Tick', 'Tick', 'Strike', 'Meet'),
  p: fc.option(fc.constantFrom(...names), { nil: undefined }),
  hour: fc.option(fc.record({ p: fc.constantFrom(...names), hour: fc.nat(2) }), { nil: undefined, freq: 3 }),
  dependsOn: fc.option(fc.nat(), { nil: undefined, freq: 3 }),
});

/** Adds vector clocks to events. Each event may depend on one earlier event. */
function withClocks(events: readonly (typeof event extends fc.Arbitrary<infer T> ? T : never)[]): object[] {
  const clocks: { [process: string]: { [process: string]: number } } = {};
  const written: { clock: { [process: string]: number } }[] = [];
  return events.map(({ process, action, p, hour, dependsOn }) => {
    const dependencyClock =
      dependsOn === undefined ? undefined : written[dependsOn % Math.max(1, written.length)]?.clock;
    const clock = { ...clocks[process] };
    for (const [other, entry] of Object.entries(dependencyClock ?? {}))
      clock[other] = Math.max(clock[other] ?? 0, entry);
    clock[process] = (clocks[process]?.[process] ?? 0) + 1;
    clocks[process] = clock;
    const line = {
      process,
      seq: (clock[process] as number) - 1,
      clock,
      action,
      ...(p === undefined ? {} : { params: { p } }),
      ...(hour === undefined ? {} : { state: { hands: { [hour.p]: hour.hour } } }),
    };
    written.push(line);
    return line;
  });
}

function summary({ outcome }: Validation) {
  const maximal = outcome.maximal.map(
    ({ cut, states }) => `${cut.join(' ')}: ${states.toSorted().join(' ')}`,
  );
  const { conforms, matched, first } = outcome;
  return { conforms, matched, first: first?.place.line, maximal: maximal.toSorted() };
}

describe('stubborn sets', () => {
  it('find the same maximal cuts and states as the unreduced search', async () => {
    let reducedRuns = 0;
    const property = fc.property(
      fc.array(event, { minLength: 3, maxLength: 14 }),
      fc.boolean(),
      async (events, hasHidden) => {
        const header = { order: 'clock', ...(hasHidden ? { hidden: ['Strike'] } : {}) };
        const trace = await ticksTrace(withClocks(events), header);
        const unreduced = validateTrace(trace, space);
        const reduced = validateTrace(trace, space, { patience: 0 });
        expect(summary(reduced)).toEqual(summary(unreduced));
        if (reduced.outcome.visited < unreduced.outcome.visited) reducedRuns++;
      },
    );
    await fc.assert(property);
    // The reduction is useless if it never skips an interleaving.
    expect(reducedRuns).toBeGreaterThan(5);
  });

  const firstTickOfA = (process: string, seq: number, clock: object) => ({
    process,
    seq,
    clock,
    action: 'Tick',
    params: { p: 'a' },
    state: { hands: { a: 1 } },
  });

  it('keep both of two events that disable each other', async () => {
    const trace = await ticksTrace([firstTickOfA('a', 0, { a: 1 }), firstTickOfA('b', 0, { b: 1 })], {
      order: 'clock',
    });
    const { outcome } = validateTrace(trace, space, { patience: 0 });
    expect(outcome.maximal.map(({ cut }) => cut)).toEqual([
      [0, 1],
      [1, 0],
    ]);
  });

  it('keep the predecessors of a conflicting event', async () => {
    const events = [
      firstTickOfA('a', 0, { a: 1 }),
      { process: 'b', seq: 0, clock: { b: 1, c: 1 }, action: 'Tick', params: { p: 'b' } },
      firstTickOfA('b', 1, { b: 2, c: 1 }),
      { process: 'c', seq: 0, clock: { c: 1 }, action: 'Tick', params: { p: 'c' } },
    ];
    const trace = await ticksTrace(events, { order: 'clock' });
    const { outcome } = validateTrace(trace, space, { patience: 0 });
    expect(outcome.maximal.map(({ cut }) => cut)).toEqual([
      [0, 2, 1],
      [1, 1, 1],
    ]);
  });

  it('keep the events that enable a conflicting event', async () => {
    const signals = modelSpace(signalSystem());
    const events = [
      { process: 'a', seq: 0, clock: { a: 1 }, action: 'Take', params: ['x'] },
      { process: 'b', seq: 0, clock: { b: 1 }, action: 'Use', params: ['x'] },
      { process: 'b', seq: 1, clock: { b: 2 }, action: 'Take', params: ['x'] },
      { process: 'c', seq: 0, clock: { c: 1 }, action: 'Raise', params: ['x'] },
    ];
    const trace = await ticksTrace(events, { order: 'clock' });
    const { outcome } = validateTrace(trace, signals, { patience: 0 });
    expect(outcome.maximal.map(({ cut }) => cut)).toEqual([
      [0, 2, 1],
      [1, 1, 1],
    ]);
  });
});

/** A signal may be used once it is raised, and taken only once. Taking is the only action that disables anything. */
function signalSystem(): TransitionSystem<TlaSet<string>> {
  const formals = [{ name: 'p', constant: 'Signal', domain: ['x'] }];
  const perform = (state: TlaSet<string>, action: string): readonly TlaSet<string>[] => {
    if (action === 'Use') return state.has('Raise') ? [including(state, action)] : [];
    return action === 'Take' && state.has('Take') ? [] : [including(state, action)];
  };
  return {
    name: 'Ticks',
    variables: ['done'],
    actions: ['Raise', 'Use', 'Take'].map((name) => ({ name, formals })),
    operators: [],
    invariants: [],
    refinements: [],
    typeCorrect: undefined,
    init: () => [set<string>([])],
    next: () => [],
    decode: (state) => [state],
    perform,
  };
}
