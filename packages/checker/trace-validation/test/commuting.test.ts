import { explore } from '@synod/spec';
import { graphSpace, modelSpace } from '@synod/state-space/internal';
import { describe, expect, it } from 'vitest';
import { validateTrace } from '../src/run/validate-trace.js';
import type { Trace, TraceEvent } from '../src/trace.js';
import { ticks } from './ticks.js';

const names = ['a', 'b', 'c'];

type Line = readonly [action: string, by: string];

/** A trace in which all processes are fully concurrent. */
function concurrent(logs: { readonly [process: string]: readonly Line[] }): Trace {
  const events = Object.entries(logs).flatMap(([process, lines]) =>
    lines.map(
      ([action, by], seq): TraceEvent => ({
        action,
        parameters: {
          by: 'name',
          values: new Map([['p', { type: 'whole', value: by, key: `"${by}"`, json: by }]]),
        },
        state: new Map(),
        derived: new Map(),
        process,
        seq,
        clock: new Map([[process, seq + 1]]),
        start: undefined,
        end: undefined,
        place: { file: `${process}.ndjson`, line: seq + 2 },
      }),
    ),
  );
  const header = {
    format: 'synod',
    spec: 'Ticks',
    constants: new Map(),
    model: undefined,
    init: new Map(),
    hidden: [],
    order: 'clock',
    place: {},
  } as const;
  return { header, events, warnings: [] };
}

function ticksOf(process: string, count: number): Line[] {
  return Array.from({ length: count }, () => ['Tick', process]);
}

const system = ticks(names, 7);
const graph = graphSpace(explore(system).graph, {
  parameters: true,
  formals: new Map(system.actions.map(({ name }) => [name, ['p']])),
});

describe('three concurrent processes with 1,000 commuting events each (a billion cuts)', () => {
  const logs = Object.fromEntries(names.map((name) => [name, ticksOf(name, 1000)]));

  it.each([
    ['graph', graph],
    ['model', modelSpace(system)],
  ])('conform with the %s engine', (_, space) => {
    const { outcome } = validateTrace(concurrent(logs), space);
    expect(outcome).toMatchObject({ conforms: true, matched: 3000 });
    expect(outcome.visited).toBeLessThan(50_000);
  });

  it.each([
    ['graph', graph],
    ['model', modelSpace(system)],
  ])(
    'diverge at one impossible event with the %s engine, without enumerating the interleavings',
    (_, space) => {
      // After 500 ticks, b's clock hand is at hour 3 (500 mod 7), and Strike is enabled only at hour 0.
      const broken = { ...logs, b: [...ticksOf('b', 500), ['Strike', 'b'] as const, ...ticksOf('b', 499)] };
      const { outcome } = validateTrace(concurrent(broken), space);
      expect(outcome).toMatchObject({ conforms: false, matched: 2500, first: { process: 'b', seq: 500 } });
      expect(outcome.maximal.map(({ cut }) => cut)).toEqual([[1000, 500, 1000]]);
      expect(outcome.visited).toBeLessThan(100_000);
    },
  );
});

describe('events that do not commute', () => {
  it('are tried in every order: Meet needs all clock hands at the same hour', () => {
    const logs = { a: ticksOf('a', 3), b: [...ticksOf('b', 3), ['Meet', 'b'] as const], c: ticksOf('c', 3) };
    expect(validateTrace(concurrent(logs), graph).outcome.conforms).toBe(true);
    const unequalHands = { ...logs, a: ticksOf('a', 2) };
    const { outcome } = validateTrace(concurrent(unequalHands), graph);
    expect(outcome.maximal.map(({ cut }) => cut)).toEqual([[2, 3, 3]]);
  });
});
