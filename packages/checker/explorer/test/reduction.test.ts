import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { type CheckModelOptions, type CheckResult, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const { raw } = String;

function check(body: string, cfg: string, options: CheckModelOptions = {}) {
  const M = `---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC, CSV\nCONSTANTS N, L\nVARIABLES x, y\n${body}\n====`;
  const behaviour = cfg.includes('SPECIFICATION') ? '' : 'INIT Init NEXT Next';
  return checkModel(writeModel('M', { M }, `CONSTANTS N = {a, b, c} L = c ${behaviour} ${cfg}`), {
    workers: 1,
    ...options,
  });
}

/** A model whose VIEW and SYMMETRY may or may not be sound. */
function generate(seed: number): readonly [body: string, checks: string, reductions: string] {
  const random = randomNumbers(seed);
  const below = (end: number): number => Math.floor(random() * end);
  const pick = (...items: string[]): string => items[below(items.length)] as string;
  const node = (): string => pick('n', 'n', 'L', raw`CHOOSE m \in N : \A k \in N : x[k] <= x[m]`);
  const term = (): string => pick(`x[${node()}]`, 'y');
  const test = (): string => `${term()} ${pick('<', '#', '#')} ${1 + below(4)}`;
  // Every third model has guards that may be false from the start.
  const guard = (): string => (seed % 3 === 0 ? `${term()} = ${below(3)}` : pick('TRUE', test()));
  const value = (): string => `(${term()} + 1) % ${3 + below(2)}`;
  const update = (): string =>
    pick(raw`x' = [x EXCEPT ![${node()}] = ${value()}] /\ y' = y`, raw`y' = ${value()} /\ x' = x`);
  const action = (): string => raw`(${guard()} /\ ${update()})`;
  const body = raw`Next == \E n \in N : ${action()} \/ ${action()} \/ ${action()}
Spec == x = [n \in N |-> 0] /\ y = 0 /\ [][Next]_<<x, y>> /\ WF_<<x, y>>(Next)
Inv == \A n \in N : ${test()} \/ ${test()}
Step == [][\A n \in N : ${test()} \/ (${test()})']_<<x, y>>
Live == \A n \in N : []<>(${test()})
Goal == \E n \in N : ~(${test()})
View == ${pick('x', 'y', '<<x, y % 2>>', raw`<<{x[n] : n \in N}, y>>`, '<<x[L], y>>', '<<y, x>>')}
Symmetry == Permutations(${pick('N', raw`N \ {L}`)})`;
  const checks = pick(
    'INVARIANT Inv',
    'INVARIANT Inv',
    'PROPERTY Step',
    'PROPERTY Live',
    '_POSSIBLE Goal',
    '',
  );
  const reductions = pick('VIEW View', 'SYMMETRY Symmetry', 'VIEW View SYMMETRY Symmetry');
  return [
    body,
    `SPECIFICATION Spec ${checks} CHECK_DEADLOCK ${checks === '' ? 'TRUE' : 'FALSE'}`,
    reductions,
  ];
}

const wholeVerdict = ({ verdict, violation, warnings }: CheckResult): unknown[] => [
  verdict,
  violation,
  warnings.flatMap((line) => /^doubt [\w-]+/.exec(line) ?? []),
];

it('gives generated models the verdict that they have without their reductions', async () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < 60; seed++) {
    const [body, checks, reductions] = generate(seed);
    const reduced = await check(body, `${checks} ${reductions}`);
    const { verdict, message } = reduced;
    expect(wholeVerdict(reduced), `seed ${seed}: ${message}`).toEqual(
      wholeVerdict(await check(body, checks)),
    );
    seen.add(message.includes('hid this') ? 'hidden' : verdict);
  }
  expect([...seen]).toEqual(expect.arrayContaining(['hidden', 'holds', 'violated', 'inconclusive']));
});

/** With the view `x`, it has two states. */
const meter = (next: string, rest = ''): string => raw`Init == x = 0 /\ y = 0
Next == x' = 1 - x /\ y' = ${next}
V == x
${rest}`;

describe.each<CheckModelOptions>([{}, { workers: 2 }, { memoize: false }, { depthFirst: true }])(
  'with %j',
  (options) => {
    it('reports what a view hides, with the counts of the first search', async () => {
      const run = (bound: number) =>
        check(meter('(y + 1) % 900', `P == y < ${bound}`), 'VIEW V INVARIANT P', options);
      const { message, stats, counterexample } = await run(899);
      expect(message).toMatch(/invariant P is violated; VIEW V hid/);
      expect([stats.states, stats.generated, counterexample?.steps.length]).toEqual([2, 3, 900]);
      expect(await run(900)).toMatchObject({ verdict: 'holds', warnings: [], stats: { states: 2 } });
    });
  },
);

it.each<[string, string, string, CheckModelOptions, object]>([
  [
    'an assertion',
    meter('IF Assert(y < 5, "far") THEN y + 1 ELSE 0'),
    '',
    {},
    { violation: { kind: 'assertion' } },
  ],
  ['an error', meter('<<1, 2, 3, 4>>[y + 1]'), '', {}, { reason: 'error' }],
  ['a goal', meter('y + 1'), '', { until: 'y = 9' }, { verdict: 'holds', witness: {} }],
  [
    'the claim of a theorem',
    meter('y + 1', raw`THEOREM Init /\ [][Next]_<<x, y>> => [](y < 9)`),
    '',
    {},
    { violation: { kind: 'invariant' } },
  ],
  [
    'a witness against vacuity',
    meter('(y + 1) % 9', 'P == y = 8 => x < 2'),
    'INVARIANT P',
    {},
    { verdict: 'holds', warnings: [] },
  ],
])('finds %s behind a view', async (_, body, cfg, options, expected) => {
  expect(await check(body, `VIEW V ${cfg}`, options)).toMatchObject(expected);
});

it.each([
  ['x = 0', 'y = 1', '', 'inconclusive'],
  [raw`x \in 0..1`, 'y = 1', '', 'inconclusive'],
  [raw`x \in 0..1`, 'y = 1', '\n\\* synod: allow hidden-variable', 'inconclusive'],
  ['x = 0', 'y = 0', 'CONSTRAINT C', 'inconclusive'],
  ['x = 0', 'y = 0', '', 'holds'],
  ['x = 0', 'y = 0', '\n\\* synod: allow hidden-variable', 'holds'],
])('tells a view of no steps from steps within a view: %s, %s, %j', async (init, guard, cfg, verdict) => {
  const body = raw`Init == ${init} /\ y = 0  Next == ${guard} /\ y' = y + 1 /\ x' = x  V == y \div 9  C == y < 1`;
  const result = await check(body, `VIEW V CHECK_DEADLOCK FALSE ${cfg}`);
  expect(result.verdict).toBe(verdict);
  expect(result.warnings.join().includes('doubt no-steps')).toBe(verdict === 'inconclusive');
});

it.each([
  ['(y + 1) % 9', 'holds'],
  ['(y + 1) % 8', 'violated'],
  ['y + 1', 'inconclusive'],
])('with the hidden step %s, a _POSSIBLE condition is %s', async (next, verdict) => {
  const result = await check(meter(next, 'P == y = 8'), 'VIEW V _POSSIBLE P', { maxStates: 50 });
  expect(result.verdict).toBe(verdict);
  expect(result.warnings.join()).not.toContain('may be reachable');
});

it('finds what the option symmetry hides', async () => {
  const body = raw`Init == x \in N \ {L} /\ y = 0  Next == y' = 1 /\ x' = x  P == y = 1 => x = CHOOSE n \in N : TRUE`;
  const { message } = await check(body, 'INVARIANT P', { symmetry: true });
  expect(message).toMatch(/P is violated; symmetry hid/);
});

const scope = /^not checked: the states that VIEW V merges: the reduction was taken as given/;
const doubt = /^doubt hidden-variable: .* they may differ in `y`/;
const limit = { maxStates: 50 };

it.each<[string, string, string, CheckModelOptions, RegExp]>([
  ['a counter', meter('y + 1'), '', {}, /after 100,001 states/],
  ['a counter that overflows', meter('2 * y + 1'), '', {}, scope],
  [
    'a history',
    meter('Append(IF y = 0 THEN <<>> ELSE y, x)')
      .replace('IF y = 0 THEN <<>> ELSE y', 'y')
      .replace('y = 0', 'y = <<>>'),
    '',
    {},
    scope,
  ],
  ['a counter beyond the limit', meter('y + 1'), '', limit, scope],
  ['a counter that a check reads', meter('y + 1', 'P == y >= 0'), 'INVARIANT P', limit, doubt],
  [
    'one that a constraint on steps reads',
    meter('y + 1', "C == y' > y"),
    'ACTION_CONSTRAINT C',
    limit,
    doubt,
  ],
  [
    'a fault, if that is allowed',
    meter('y + 1', 'P == y < 9'),
    'INVARIANT P\n\\* synod: allow hidden-variable',
    {},
    /^allowed hidden-variable/,
  ],
  [
    'the cursor, behind the level',
    meter('y + 1', 'P == y < 9 W == TLCGet("level") % 2').replace('V == x\n', '').replace('W ==', 'V =='),
    'INVARIANT P',
    {},
    /taken as given.*TLCGet/,
  ],
  [
    'a fault from a model with TLCGet',
    meter('y + 1', 'P == y < TLCGet("level") + 9'),
    'INVARIANT P',
    {},
    doubt,
  ],
])('lists a view that hides %s', async (_, body, cfg, options, line) => {
  expect(await check(body, `VIEW V ${cfg}`, options)).toMatchObject({
    verdict: line === doubt ? 'inconclusive' : 'holds',
    warnings: [expect.stringMatching(line)],
  });
});

it.each([
  ['N', 'inconclusive', /^doubt asymmetric-constant: .* changes the constant `L`/],
  [raw`N \ {L}`, 'holds', /taken as given/],
])('at a limit, a symmetry of %s is %s', async (set, verdict, line) => {
  const body = raw`Init == x = [n \in N |-> 0] /\ y = 0  Sym == Permutations(${set})  P == x[L] < 2
Next == \E n \in N : x' = [x EXCEPT ![n] = 1] /\ y' = y`;
  const result = await check(body, 'SYMMETRY Sym INVARIANT P', { maxStates: 7 });
  expect(result).toMatchObject({ verdict, warnings: [expect.stringMatching(line)] });
});

it('prints once, and evaluates a postcondition once', async () => {
  const lines: string[] = [];
  const body = meter('Print(y, (y + 1) % 9)', 'Post == PrintT("end")');
  await check(body, 'VIEW V POSTCONDITION Post', { onPrint: (line) => lines.push(line) });
  expect(lines).toHaveLength(3);
});

it('writes a file once', async () => {
  const file = join(temporaryDir(), 'out.csv');
  const write = `P == CSVWrite("%1$s", <<x>>, ${JSON.stringify(file)})`;
  await check(meter('(y + 1) % 9', write), 'VIEW V INVARIANT P');
  expect(readFileSync(file, 'utf8')).toBe('0\n1\n');
});
