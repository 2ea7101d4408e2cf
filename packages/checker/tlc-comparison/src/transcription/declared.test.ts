import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  anyValue,
  type Declaration,
  integer,
  type Specification,
  scalar,
  setOf,
  specification,
  steps,
} from '@synod/spec';
import { modelOf } from '@synod/state-space/internal';
import { including, set, type TlaSet, type TlaValue } from '@synod/tla';
import { afterAll, describe, expect, it } from 'vitest';
import { checkTranscription } from './check.js';
import type { TranscriptionOptions } from './report.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-declared-'));
afterAll(() => rmSync(dir, { recursive: true }));

const modules = {
  Size: `EXTENDS Naturals VARIABLES size, unit
    Init == size = 7   Next == size' = size + 2 /\\ UNCHANGED unit
    Start == size = 0 /\\ unit = 1   Grow == size' = size + 1 /\\ UNCHANGED unit
    Spec == Init /\\ [][Grow]_<<size, unit>>   Growing == Start /\\ [][Grow]_<<size, unit>> /\\ WF_size(Grow)`,
  Gate: `EXTENDS Naturals, FiniteSets, TLC CONSTANTS Member, Count(_) VARIABLE seen
    None == CHOOSE x : x \\notin Member   Max == 100
    Begin == seen = {}
    Pass(m, n) == <<m, n>> \\notin seen /\\ m # None /\\ Count(seen) < Max /\\ seen' = seen \\cup {<<m, n>>}
    Step == \\E m \\in Member, n \\in Nat : Pass(m, n)
    Spec == Begin /\\ [][Step]_seen /\\ WF_seen(Step)
    Inv == seen \\in {{}, {<<None, 0>>}}   Small == Cardinality(seen) <= Max   Sane == Max > 0
    Few == Cardinality(seen) < 2   Zero == \\A pair \\in seen' : pair[2] = 0
    Ends == <>(seen # {})   Perms == Permutations(Member)   Total == Cardinality(seen)
    MCNat == 0..1   MCMax == 3   MCCount(S) == Cardinality(S)
    Holds(S) == S # {}   Leave(m) == seen' = seen \\ {m}   All(P(_)) == \\A x \\in seen : P(x)
    Z == INSTANCE Size WITH size <- Total, unit <- 1   Refines == Z!Growing`,
};
for (const [name, text] of Object.entries(modules))
  writeFileSync(join(dir, `${name}.tla`), `---- MODULE ${name} ----\n${text}\n====\n`);

type Constants = {
  readonly Member: TlaSet;
  readonly Nat: TlaSet;
  readonly Max: number;
  readonly None: TlaValue;
};
type State = { readonly seen: TlaSet };

function* Pass(k: Constants, s: State, m: TlaValue, n: TlaValue): Iterable<State> {
  if (!s.seen.has([m, n]) && s.seen.size < k.Max) yield { seen: including(s.seen, [m, n]) };
}

const gate = (changes: object = {}, pass = Pass): Specification<Constants, State> =>
  specification<Constants, State>({
    name: 'Gate',
    constants: { Member: setOf(scalar), Nat: setOf(integer), Max: integer, None: anyValue },
    variables: ['seen'],
    Init: () => [{ seen: set([]) }],
    *Next(k, s) {
      for (const m of k.Member) for (const n of k.Nat) yield* steps('Pass', { m, n }, pass(k, s, m, n));
    },
    nextName: 'Step',
    ...changes,
  });

const Size = specification<object, { readonly size: number; readonly unit: number }>({
  name: 'Size',
  constants: {},
  variables: ['size', 'unit'],
  Init: () => [{ size: 0, unit: 1 }],
  Next: (_, s) => steps('Grow', [], [{ ...s, size: s.size + 1 }]),
  nextName: 'Grow',
});

const refining = (unit: number): Partial<Declaration<Constants, State>> => ({
  refinements: {
    Z: { above: Size, constants: () => ({}), mapping: (_, s) => ({ size: s.seen.size, unit }) },
  },
});

async function check(
  code: Specification,
  sections = 'SPECIFICATION Spec',
  options: TranscriptionOptions = {},
): Promise<string> {
  const constants = 'CONSTANTS Member = {a, b} None = None Nat <- MCNat Max <- MCMax Count <- MCCount';
  writeFileSync(join(dir, 'Gate.cfg'), `${constants} ${sections}`);
  const { verdict, text } = await checkTranscription(code, join(dir, 'Gate.tla'), options);
  return `${verdict}: ${text}`;
}

const Inv = (k: Constants, s: State): boolean => s.seen.every((pair) => set([[k.None, 0]]).has(pair));
const fromInv = { Init: (k: Constants) => [{ seen: set([]) }, { seen: set([[k.None, 0]]) }] };
const withoutGuard: typeof Pass = (_, s, m, n) => [{ seen: including(s.seen, [m, n]) }];

describe.each<[string, string, object, RegExp]>([
  ['overrides', 'SPECIFICATION Spec', {}, /15 states/],
  [
    'INIT Inv',
    'INIT Inv NEXT Step',
    { ...fromInv, operators: { Inv: { formals: {}, value: Inv } } },
    /26 states/,
  ],
  ['constraints', 'INIT Begin NEXT Step CONSTRAINT Few ACTION_CONSTRAINT Zero', {}, /3 states/],
  ['reductions', 'SPECIFICATION Spec SYMMETRY Perms VIEW Total', {}, /15 states/],
  ['liveness', 'SPECIFICATION Spec PROPERTY Ends', {}, /not checked: property Ends/],
  [
    'a constant invariant',
    'SPECIFICATION Spec INVARIANT Sane',
    { invariants: { Sane: () => true } },
    /invariants Sane/,
  ],
  ['omissions', 'SPECIFICATION Spec INVARIANT Small', {}, /not checked: .*operator Small.*\n.*refinement Z/],
  [
    'a refinement',
    'SPECIFICATION Spec PROPERTY Refines',
    refining(1),
    /^(?![^]*warning).*refinement mappings Z/,
  ],
])('a specification() with %s', (_, sections, changes, text) => {
  it('conforms', async () => {
    const report = await check(gate(changes), sections);
    expect(report).toMatch(/^conforms/);
    expect(report).toMatch(text);
  });

  it('diverges without a guard', async () => {
    expect(await check(gate(changes, withoutGuard), sections)).toMatch(/^diverges/);
  });
});

const Member = { m: 'Member', n: 'Nat' };
const withEntry = (next: typeof Pass, formals: object = Member): Specification =>
  gate({ actions: { Pass: { formals, next } } });

it.each<[string, Specification, string, RegExp]>([
  ['a wrong mapping', gate(refining(2)), 'SPECIFICATION Spec PROPERTY Refines', /Z!unit/],
  ['Init for INIT Inv', gate(), 'INIT Inv NEXT Step', /initial state/],
  [
    'an omitted invariant that is false',
    gate(),
    'SPECIFICATION Spec INVARIANT Few',
    /invariant Few is violated/,
  ],
  ['an entry without its guard', withEntry(withoutGuard), 'SPECIFICATION Spec', /the table "actions" allows/],
  [
    'an entry with another guard',
    withEntry((k, s, m, n) => (n === 0 ? Pass(k, s, m, n) : [])),
    'SPECIFICATION Spec',
    /the table "actions" does not/,
  ],
  [
    'swapped parameters',
    withEntry((k, s, m, n) => Pass(k, s, n, m)),
    'SPECIFICATION Spec',
    /the table "actions"/,
  ],
  [
    'swapped formals',
    withEntry(Pass, { n: 'Nat', m: 'Member' }),
    'SPECIFICATION Spec',
    /the table "actions"/,
  ],
  [
    'an array in Init',
    gate({ Init: () => [{ seen: [] }] }),
    'SPECIFICATION Spec',
    /Init gives seen an array/,
  ],
  [
    'an array in an action',
    gate({}, (_, s, m, n) => [{ seen: [...s.seen, [m, n]] as never }]),
    'SPECIFICATION Spec',
    /Pass gives seen an array/,
  ],
])('%s diverges', async (_, code, sections, text) => {
  const report = await check(code, sections);
  expect(report).toMatch(/^diverges/);
  expect(report).toMatch(text);
});

it('a correct table conforms, also under a constraint', async () => {
  expect(await check(withEntry(Pass), 'SPECIFICATION Spec CONSTRAINT Few')).toMatch(/^conforms/);
});

it('omitted operators with parameters are listed', async () => {
  const report = await check({ ...gate(), isDeclared: false });
  for (const name of ['Holds', 'Leave', 'All']) expect(report).toContain(`operator ${name}`);
  expect(report).not.toMatch(/MCCount|Cardinality/);
});

it('a model that is too large without its reduction says so', async () => {
  const report = await check(gate(), 'SPECIFICATION Spec SYMMETRY Perms', { limit: 10 });
  expect(report).toMatch(/^could not tell: .*without SYMMETRY Perms, has more than 10 states/);
});

it.each([1000, 2])('a model with the limit %i has the derived actions, even disabled ones', (limit) => {
  const model = (Max: number) =>
    modelOf(gate(), { Member: ['a'], Nat: [0, 1], None: 0, Max }, { limit }).space;
  expect([...model(0).actions]).toEqual([['Pass', { formals: ['m', 'n'], arity: 2 }]]);
  const space = model(2);
  const labels = (action: string): readonly string[] =>
    Array.from(space.steps(space.initial[0], { action, parameters: [] }), ({ label }) => label.key);
  expect([labels('Pass'), labels('Other')]).toEqual([['Pass("a", 0)', 'Pass("a", 1)'], []]);
});
