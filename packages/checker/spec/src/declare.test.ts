import { functionOn, including, set, type TlaSet } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { anyValue, boolean, scalar, setOf } from './constants.js';
import { type Declaration, specification } from './declare.js';
import { explore } from './explore.js';
import { instantiate } from './instantiate.js';
import { steps } from './steps.js';

type Constants = { readonly Member: TlaSet<string> };
type State = { readonly ready: TlaSet<string>; readonly open: boolean };

function* Arrive(s: State, m: string): Iterable<State> {
  if (!s.ready.has(m)) yield { ...s, ready: including(s.ready, m) };
}

const gate: Declaration<Constants, State> = {
  name: 'Gate',
  constants: { Member: setOf(scalar) },
  assumptions: { Manned: (k) => k.Member.size > 0 },
  variables: ['ready', 'open'],
  Init: () => [{ ready: set([]), open: false }],
  *Next(k, s) {
    for (const m of k.Member) yield* steps('Arrive', { m }, Arrive(s, m));
  },
};

const open = (changes: object = {}) =>
  instantiate(specification({ ...gate, ...changes }), { Member: ['a', 'b'] });

describe('specification', () => {
  it('derives its actions from Next', () => {
    const system = open();
    const [initial] = system.init();
    expect([...system.perform(initial, 'Arrive', ['b'])]).toEqual([{ ready: set(['b']), open: false }]);
    expect(explore(system).graph.labels.map(({ key }) => key)).toEqual(['Arrive("a")', 'Arrive("b")']);
  });

  it('checks the assumptions', () => {
    expect(() => specification(gate).constants({ Member: [] })).toThrow(/violate Manned of Gate/);
  });

  it('turns arrays into sets only where the shape has a set', () => {
    const constants = { Edges: setOf(anyValue), Debug: boolean };
    const graph = specification<unknown, State>({
      ...(gate as never as Declaration<unknown, State>),
      assumptions: {},
      constants,
    });
    expect(graph.constants({ Edges: [[2, 1]], Debug: true })).toEqual({ Edges: set([[2, 1]]), Debug: true });
    expect(() => graph.constants({ Edges: [], Debug: 1 })).toThrow(/Debug of Gate must be TRUE or FALSE/);
  });
});

const arriving = (state: (s: State) => unknown): object => ({
  Next: (_: unknown, s: State) => steps('Arrive', ['a'], [state(s)]),
});

it.each<[string, object, RegExp]>([
  ['an omitted variable', arriving(({ ready }) => ({ ready })), /^Arrive\("a"\) yields a state without open/],
  ['an undefined variable', arriving((s) => ({ ...s, open: undefined })), /^Arrive.* open is undefined/],
  ['an extra variable', arriving((s) => ({ ...s, opne: true })), /^Arrive.* with opne, but the variables/],
  ['an omission in Init', { Init: () => [{ open: false }] }, /^Init yields a state without ready/],
  ['a Set', arriving((s) => ({ ...s, ready: new Set() })), /^Arrive.* ready is a JavaScript Set/],
  [
    'a nested Set',
    arriving((s) => ({ ...s, ready: functionOn(set([1]), () => new Set() as never) })),
    /^in Arrive: .*Set is not a TLA\+ value/,
  ],
  ['an array', { Init: () => [{ ready: [], open: false }] }, /^in Arrive\("a"\): .* array used as a set/],
  ['yield in an action', arriving((s) => Arrive(s, 'a')), /^Arrive.* "yield\*" instead of "yield"/],
  ['yield in Next', { Next: () => [steps('Leave', [], [])] }, /^Next yields all steps of Leave.*"yield\*"/],
  ['no label', { Next: (_: unknown, s: State) => Arrive(s, 'a') }, /^Next yields .* yield\* steps/],
])('%s gets a message', (_, changes, message) => {
  expect(() => explore(open(changes))).toThrow(
    expect.objectContaining({ code: 'transcription', message: expect.stringMatching(message) }),
  );
});
