import { explore } from '@synod/spec';
import { graphSpace, modelSpace, type StateSpace } from '@synod/state-space/internal';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../test/ticks.js';
import { tick, ticksTrace } from '../../test/ticks-trace.js';
import { validateTrace } from './validate-trace.js';

const system = ticks(['a', 'b'], 3);
const formals = new Map(system.actions.map(({ name }) => [name, ['p']]));
const spaces: [string, StateSpace][] = [
  ['graph', graphSpace(explore(system).graph, { parameters: true, formals })],
  ['model', modelSpace(system)],
];

async function validate(space: StateSpace, events: readonly object[], header: object = {}) {
  const { outcome, warnings } = validateTrace(await ticksTrace(events, header), space);
  const { conforms, matched, first } = outcome;
  return { conforms, matched, line: first?.place.line, warnings };
}

describe.each(spaces)('a trace validated against a %s', (_, space) => {
  it('conforms if and only if a behaviour matches its events', async () => {
    expect(
      await validate(space, [tick('a', 1), tick('b', 1), tick('a', 2), { action: 'Strike' }]),
    ).toMatchObject({
      conforms: false,
      matched: 3,
      line: 5,
    });
    expect(
      await validate(space, [
        tick('a', 1),
        tick('a', 2),
        tick('a', 0),
        { action: 'Strike', params: { p: 'a' } },
      ]),
    ).toMatchObject({
      conforms: true,
      matched: 4,
    });
  });

  it('allows hidden steps of the listed actions only', async () => {
    const events = [tick('a', 2), { action: 'Strike', params: ['a'] }];
    expect(await validate(space, events, { hidden: ['Tick'] })).toMatchObject({ conforms: true });
    expect(await validate(space, events)).toMatchObject({ conforms: false, matched: 0, line: 2 });
    expect(await validate(space, events, { hidden: ['Meet'] })).toMatchObject({
      conforms: false,
      matched: 0,
    });
  });

  it('observes the state directly after the step, before any hidden step', async () => {
    const events = [{ action: 'Strike', params: ['a'], state: { hands: { a: 1 } } }];
    expect(await validate(space, events, { hidden: ['Tick'] })).toMatchObject({
      conforms: false,
      matched: 0,
    });
  });

  it('lets an event without an action match any single step, including a stuttering step', async () => {
    const seen = (a: number, b: number) => ({ state: { hands: { a, b } } });
    expect(await validate(space, [seen(0, 0), seen(1, 0), seen(1, 1), seen(1, 1)])).toMatchObject({
      conforms: true,
    });
    expect(await validate(space, [seen(1, 1)])).toMatchObject({ conforms: false, matched: 0 });
  });

  it('starts in a state that matches init', async () => {
    expect(await validate(space, [tick('a', 1)], { init: { hands: { a: 0 } } })).toMatchObject({
      conforms: true,
    });
    expect(await validate(space, [tick('a', 1)], { init: { hands: { a: 1 } } })).toMatchObject({
      conforms: false,
      matched: 0,
      line: 2,
    });
  });

  it('may omit some or all parameters', async () => {
    expect(await validate(space, [{ action: 'Tick' }, { action: 'Strike', params: {} }])).toMatchObject({
      conforms: true,
    });
    expect(await validate(space, [{ action: 'Tick' }, { action: 'Meet' }])).toMatchObject({
      conforms: false,
      matched: 1,
    });
  });

  it.each([
    [
      { action: 'Tik' },
      'action: Ticks has no action Tik (did you mean Tick?); its actions are Tick, Strike, Meet.',
    ],
    [
      { action: 'Tick', params: { q: 'a' } },
      'params.q: Tick has no parameter q (did you mean p?); its only parameter is p.',
    ],
    [{ action: 'Tick', params: ['a', 'b'] }, 'params: Tick takes 1 parameter, got 2'],
    [{ action: 'Tick', state: { hand: {} } }, 'state.hand: Ticks has no variable hand (did you mean hands?)'],
  ])('is rejected if it uses an unknown name: %j', async (event, message) => {
    await expect(validate(space, [event])).rejects.toThrow(message);
  });

  it('of another specification is rejected', async () => {
    await expect(validate(space, [tick('a')], { spec: 'Tocks' })).rejects.toThrow('the trace is for Tocks');
  });

  it('throws at the frontier limit or the deadline', async () => {
    const trace = await ticksTrace([{ action: 'Tick' }, { action: 'Tick' }]);
    expect(validateTrace(trace, space, { maxFrontier: 3 }).outcome.conforms).toBe(true);
    expect(() => validateTrace(trace, space, { maxFrontier: 2 })).toThrow('more than 2 states match');
    expect(() => validateTrace(trace, space, { expired: () => true })).toThrow('timed out');
  });
});

describe('a graph with incomplete information', () => {
  const { graph } = explore(system);

  it('compares parameters only by position if their names are unknown, with a warning', async () => {
    const nameless = graphSpace(graph, { parameters: true });
    expect(await validate(nameless, [tick('z')])).toMatchObject({
      conforms: true,
      warnings: [expect.stringContaining('the parameters of Tick are not compared')],
    });
    expect(await validate(nameless, [{ action: 'Tick', params: ['z'] }])).toMatchObject({
      conforms: false,
      warnings: [],
    });
  });

  it('does not compare parameters if its labels have none, with a warning', async () => {
    const bare = graphSpace(graph, { parameters: false });
    expect(await validate(bare, [{ action: 'Tick', params: ['z'] }])).toMatchObject({
      conforms: true,
      warnings: [expect.stringContaining('transitions have none')],
    });
  });

  it('does not compare operators if it has none, with a warning', async () => {
    const events = [{ action: 'Tick', derived: { Noon: true } }];
    expect(await validate(graphSpace(graph, { parameters: true, formals }), events)).toMatchObject({
      conforms: true,
      warnings: [expect.stringContaining('derived operators are not compared')],
    });
    const noon = graphSpace(graph, {
      parameters: true,
      formals,
      operators: new Map([['V!Noon', () => false]]),
    });
    expect(await validate(noon, events)).toMatchObject({ conforms: false, matched: 0, warnings: [] });
  });
});
