import { isDoubt } from '@synod/checklist/internal';
import { describe, expect, it } from 'vitest';
import { type CheckModelOptions, checkModel } from '../src/index.js';
import { type Phases, runCheck, runPhases } from '../src/internal.js';
import { writeModel } from './write-model.js';

const { raw } = String;

const counter = raw`---- MODULE Counter ----
EXTENDS Naturals
VARIABLE c
Init == c = 0
Small == c < 9
Spec == Init /\ [][c' = c + 1]_c
Induction == Small /\ [][FALSE]_c
THEOREM Induction => []Small
====`;

function model(definition: string, cfg: string): string {
  const text = raw`---- MODULE M ----
EXTENDS Naturals, Sequences, TLC, Apalache, Randomization
CONSTANTS N, a, b, c
VARIABLES x, y
Node == {a, b, c}
Side == IF x < 20 THEN "left" ELSE "right"
Init == x = 0 /\ y = 0
Right == x < N /\ x' = x + 1 /\ y' = y
Up == y < N /\ y' = y + 1 /\ x' = x
Safe == Init /\ [][Right \/ Up]_<<x, y>>
Spec == Safe /\ WF_x(Right) /\ WF_y(Up)
Noisy == Init /\ [][(Right \/ Up) /\ TLCSet(1, x)]_<<x, y>>
C(e) == INSTANCE Counter WITH c <- e
P == ${definition}
====`;
  const specification = /SPECIFICATION|INIT/.test(cfg) ? '' : 'SPECIFICATION Spec';
  // 1,681 states are enough for the memoizing engine, and for a witness to be outside the sample.
  return writeModel(
    'M',
    { M: text, Counter: counter },
    `CONSTANTS N = 40 a = a b = b c = c CHECK_DEADLOCK FALSE ${specification} ${cfg}`,
  );
}

async function remarksOf(definition: string, cfg: string, options: CheckModelOptions = {}) {
  const { conclusion, result } = await runCheck(model(definition, cfg), options, {
    optionName: (name) => name,
    aroundSearch: (search) => search(),
  });
  const waivers = conclusion.unchecked.flatMap(({ waiver }) => waiver ?? []);
  expect(conclusion.verdict, result.message).toBe(waivers.some(isDoubt) ? 'inconclusive' : 'passed');
  return waivers;
}

/** In each definition, `«fault¦twin»` marks where the faulty model differs from the correct one. */
const pairs: Record<string, readonly [string, string][]> = {
  'unreached-premise': [
    ['PROPERTY P CONSTRAINT Q', '[](x > «9¦1» => [](x > 0)) Q == x < 5'],
    ['INVARIANT P', raw`x = «41¦17» /\ y = 23 => x > 0`],
    ['INVARIANT P', raw`\A i \in «41¦40»..42 : LET At(k) == x = k => x > 0 IN y >= 0 /\ At(i)`],
    ['INVARIANT P', raw`LET At(k) == x = k => x > 0 IN At(50) /\ At(«51¦1»)`],
    ['INVARIANT P', 'x > 5 => (x < «3¦9» => y >= 0)'],
    ['INVARIANT P', 'x > «50¦5» => (y > 0 => y >= 1)'],
    ['INVARIANT P', 'N «=¦#» 40 => (x > 50 => y = 0)'],
    ['INVARIANT P', 'IF «x <¦N >=» 0 THEN TRUE ELSE (y > 50 => x = 0)'],
    ['INVARIANT P', 'x > 50 => «y = 0¦FALSE»'],
    ['PROPERTY P', '[](x = «41¦40» => x > 0)'],
    ['PROPERTY P', '[][x = «41¦40» => UNCHANGED x]_x'],
    ['PROPERTY P', raw`\A i \in {23} : [][x = 17 /\ x' = «19¦18» /\ y = i => y' = y]_x`],
    ['PROPERTY P', raw`\A i \in {«41¦40», 42} : x = i /\ y = 0 ~> y = N`],
    ['PROPERTY P', 'x = 1 «=> <>¦~> »(y = N)'],
    ['PROPERTY P', '[]<>(x = «39¦40») => <>(y = N)'],
    ['PROPERTY P', '«[]<>¦<>[]»(x < N) => []<><<Right>>_x'],
  ],
  'cannot-fail': [
    ['INVARIANT P', raw`LET s == IF x > N THEN "over" ELSE "ok" IN s # "«ovre¦over»"`],
    [
      'INVARIANT P',
      raw`LET s == IF x > N THEN "over" ELSE "ok" Bad == "«ovre¦over»" IN <<s, x>> # <<Bad, 1>>`,
    ],
    ['INVARIANT P', raw`(IF x > N THEN "a" ELSE "b") \o "c" # "«ad¦ac»"`],
    ['INVARIANT P', '«TRUE¦N > 0»'],
    ['INVARIANT P', raw`«x < 50¦Assert(x < 50, "too far")» \/ TRUE`],
    ['INVARIANT P', raw`«x < 50¦TLCSet(1, x)» \/ TRUE`],
    ['INVARIANT P', 'x = 3 => «TRUE¦y >= 0»'],
    ['INVARIANT P', raw`\A i, j \in 1..2 : ~(i # «i¦j» /\ x = i /\ x = j)`],
    ['PROPERTY P', '<>(x = «0¦1»)'],
    ['PROPERTY P', raw`\A i \in {0«¦, 1»} : <>(x >= i)`],
  ],
  'constant-condition': [
    ['INVARIANT P', raw`~(x = «41¦17» /\ x = 18)`],
    ['INVARIANT P', raw`x # «41¦17» \/ x > 3`],
    ['INVARIANT P', raw`~\E i \in {«41¦17», 42} : x = i /\ x = 18`],
    ['INVARIANT P', 'IF x = «41¦17» THEN x > 3 ELSE TRUE'],
    ['INVARIANT P', 'CASE x = «41¦17» -> x > 3 [] OTHER -> TRUE'],
    ['INVARIANT P', raw`x # 41 \/ y = 0 \/ N «#¦=» 40`],
    ['INVARIANT P', raw`x # 41 \/ «y = 0¦Assert(FALSE, x)»`],
    ['INVARIANT P', raw`\A n \in «40¦41»..N : ~(x = 41 /\ y = 0)`],
    ['INVARIANT P', raw`y >= 0 /\ ~(x = «41¦17» /\ x = 18)`],
    ['INVARIANT P', raw`y >= 0 /\ ~(x = 17 /\ Side = "«lfet¦right»")`],
    ['INVARIANT P', raw`y >= 0 /\ (Side # "lfet" \/ y = 0 \/ N «#¦=» 40)`],
    ['INVARIANT P', raw`y >= 0 /\ \A n \in «40¦41»..N : ~(Side = "lfet" /\ y = 0)`],
    ['INVARIANT P', raw`x = 3 \/ Side = "«rihgt¦right»" => x > 2`],
    ['INVARIANT P', raw`\E i \in {1} : ~(<<Side, i>> = <<"«lfet¦left»", 2>>)`],
    ['INVARIANT P', raw`\A i \in «41¦40»..x : i > 3`],
    ['INVARIANT P', raw`\A i \in 41..x : «i > 3¦FALSE»`],
    ['PROPERTY P', "[][y' >= y]_(x > «40¦39»)"],
    ['PROPERTY P', 'x = 3 ~> x >= «3¦4»'],
  ],
  'no-fair-behaviour': [
    ['SPECIFICATION P PROPERTY Q', raw`Spec /\ SF_x(«x' = 50¦Right») Q == x = 1 ~> y = N`],
    ['PROPERTY P CONSTRAINT Q', '<>(y = N) Q == x «<¦<=» N'],
    ['PROPERTY P CONSTRAINT Q', '[](x > 1 => «<>(x = 1)¦[](x > 0)») Q == x < 5'],
    [
      'SPECIFICATION P PROPERTY Q CONSTRAINT R',
      raw`Spec /\ <>(x = «9¦3») Q == [](x > 1 => [](x > 0)) R == x < 5`,
    ],
  ],
  'no-abstract-step': [
    ['PROPERTY P', 'C(«0¦x»)!Spec'],
    ['PROPERTY P', raw`C((x + y) \div «81¦80»)!Spec`],
    ['PROPERTY P', raw`C(y)!Spec /\ C(x \div «41¦40»)!Spec`],
    ['PROPERTY P', raw`\A i \in {«41¦40», 42} : C(x \div i)!Spec`],
    ['PROPERTY P', raw`x = 0 /\ [][«Right¦FALSE»]_(x > 50)`],
    ['SPECIFICATION Noisy PROPERTY P', raw`C(x \div «41¦40»)!Spec`],
  ],
  'initial-states-only': [
    ['PROPERTY P', 'x + y «<¦<=» 80'],
    ['PROPERTY P', 'x = 17 => y «# 23¦>= 0»'],
    ['PROPERTY P', '«x + 40¦N» = 40'],
    ['PROPERTY P', 'C(x)!«Small¦Init»'],
    ['PROPERTY P', raw`C(x)!Init /\ «y = 0¦y >= 0»`],
    ['PROPERTY P', raw`\A i \in 1..2 : C(i * x)!«Small¦Init»`],
  ],
  'random-choice': [
    ['INIT Init NEXT Q', raw`RandomElement(1..3) Q == y' = y /\ x' = «RandomElement(1..3)¦P»`],
    ['INIT Init NEXT P', raw`LET r == «Guess(1..3)¦1» IN y' = y /\ x' = r`],
    ['INIT Init NEXT P', raw`LET r == «RandomElement(1..3)¦1» IN y' = y /\ x' = r`],
    ['INIT Init NEXT Q', raw`RandomElement(«x..3¦0..3») Q == y' = y /\ x' = P`],
    ['INIT Init NEXT P', raw`y' = y /\ x' «= Guess¦\in »(1..3)`],
    ['INIT P NEXT Up', raw`y = 0 /\ x \in «RandomSubset(2, 1..3)¦1..3»`],
  ],
};

describe.each(Object.entries(pairs))('%s', (waiver, rows) => {
  it.each(rows)('%s: %s', async (cfg, text) => {
    expect(await remarksOf(text.replace(/«(.*)¦.*»/, '$1'), cfg)).toEqual([waiver]);
    expect(await remarksOf(text.replace(/«.*¦(.*)»/, '$1'), cfg)).toEqual([]);
  });
});

it.each([{ workers: 2 }, { memoize: false }, { depthFirst: true }])(
  'reports the same with %j',
  async (options) => {
    const property = raw`C(x)!Spec /\ C(y \div 41)!Spec /\ [](x = N => x > 0) /\ (x > N ~> y = 0)`;
    expect(await remarksOf(property, 'PROPERTY P', options)).toEqual([
      'no-abstract-step',
      'unreached-premise',
    ]);
  },
);

it('seeks no witness in a quantifier that the property skips', async () => {
  const property = raw`[][(\E i, j, k \in x..9999 : i + j + k > 0 /\ x' = 99) \/ Right \/ Up]_<<x, y>>`;
  expect(await remarksOf(property, 'PROPERTY P')).toEqual([]);
});

it.each([
  raw`(x > 0 \/ \E i \in 0..x * 10000000 : i = y) => y >= 0`,
  raw`~(x = 0 /\ (0..x * 10000000) \ {y + 1} = {})`,
])('accepts a set that would be too large without the guard before it: %s', async (invariant) => {
  expect(await remarksOf(invariant, 'INVARIANT P')).toEqual([]);
});

it('seeks the witness of a loop only where the disjuncts before it are false', async () => {
  const invariant = (side: string): string =>
    raw`(x > 1 \/ \E i, j \in 0..x * x * x * x : Side = "${side}") => y >= 0`;
  expect(await remarksOf(invariant('left'), 'INVARIANT P')).toEqual([]);
  expect(await remarksOf(invariant('lfet'), 'INVARIANT P')).toEqual(['constant-condition']);
});

it('seeks no witness in a deep loop that the check leaves at once', async () => {
  const invariant = raw`(\E i, j, k \in 0..x * 100 : i = j \/ y = 41) => y >= 0`;
  expect(await remarksOf(invariant, 'INVARIANT P')).toEqual([]);
});

it.each([
  ['comit', ['cannot-fail']],
  ['commit', []],
])('seeks the witness of the string "%s" in a deep loop only if it is misspelt', async (type, waivers) => {
  const text = raw`---- MODULE M ----
VARIABLES msgs, aborted
Init == msgs = {} /\ aborted = FALSE
Next == \/ \E a \in {1, 2} : ~aborted /\ msgs' = msgs \cup {[type |-> "commit", from |-> a]} /\ UNCHANGED aborted
        \/ msgs = {} /\ aborted' = TRUE /\ UNCHANGED msgs
Decided == \E m \in msgs : m.type = "${type}" /\ \A a \in {1, 2} : \E n \in msgs : n.from = a
Safe == ~(Decided /\ aborted)
====`;
  const file = writeModel('M', { M: text }, 'INIT Init NEXT Next INVARIANT Safe');
  const { conclusion } = await runCheck(
    file,
    {},
    { optionName: (name) => name, aroundSearch: (search) => search() },
  );
  expect(conclusion.unchecked.map(({ waiver }) => waiver)).toEqual(waivers);
});

it.each([
  ['state # "idel"', ['the vacuity of Safe']],
  [raw`state \in {"idle", "busy"} \/ state = "idel"`, []],
])('an engine that seeks no witnesses lists for %s: %j', async (invariant, waivers) => {
  const text = `---- MODULE M ----
VARIABLE state
Init == state = "idle"
Next == state' = "busy"
Safe == ${invariant}
====`;
  const withoutWitnesses: Phases = async (job) => {
    const results = await runPhases(job);
    return { ...results, search: { ...results.search, witnessed: undefined } };
  };
  const { conclusion } = await runCheck(
    writeModel('M', { M: text }, 'INIT Init NEXT Next INVARIANT Safe'),
    {},
    { optionName: (name) => name, aroundSearch: (search) => search() },
    withoutWitnesses,
  );
  expect(conclusion.unchecked.map(({ name }) => name)).toEqual(waivers);
});

it('reports after a simulation only what needs no search', async () => {
  const definitions = raw`x = 0 Q == C(0)!Spec R == C(x \div N)!Spec /\ [](x = N => x > 0)`;
  expect(await remarksOf(definitions, 'PROPERTY P Q R', { simulate: { walks: 1, depth: 3 } })).toEqual([
    'initial-states-only',
    'no-abstract-step',
  ]);
});

it('holds with a located warning, unless it is denied', async () => {
  const file = model('x > N => y = 0', 'INVARIANT P');
  expect(await checkModel(file)).toMatchObject({
    verdict: 'holds',
    warnings: [expect.stringMatching(/`x > N` \(.*M\.tla, line 14\)/)],
  });
  expect(await checkModel(file, { deny: ['suspicious'] })).toMatchObject({ verdict: 'inconclusive' });
});

it('is inconclusive without a fair behaviour, and names the condition', async () => {
  expect(await checkModel(model('<>(x = 50) Q == y < 3', 'PROPERTY P CONSTRAINT Q'))).toMatchObject({
    verdict: 'inconclusive',
    passed: [],
    unchecked: [{ name: 'P', reason: expect.stringContaining('none satisfies `WF_y(Up)`') }],
  });
});

it.each<[string, string, CheckModelOptions]>([
  ['PROPERTY P', '<>(x >= RandomElement(1..3))', {}],
  ['INIT Init NEXT P', raw`y' = y /\ x' = RandomElement(1..3)`, { simulate: { walks: 2 } }],
  [
    'INIT Init NEXT P',
    raw`y' = y /\ x' = Guess(1..3)`,
    { simulate: { durationMs: 1e9, walks: 9 }, workers: 1 },
  ],
])('takes a random choice for sampling on purpose: %s %s %j', async (cfg, definition, options) => {
  expect(await remarksOf(definition, cfg, options)).toEqual([]);
});

it('leaves the unneeded allowances of the options to a caller that shares them', async () => {
  const unneeded = async (sharesAllowances: boolean, options: CheckModelOptions = {}) => {
    const { conclusion } = await runCheck(
      model('x >= 0', 'INVARIANT P\n\\* synod: allow cannot-fail P\n\\* synod: allow impossible-action'),
      { allow: ['no-states'], ...options },
      { optionName: (name) => name, aroundSearch: (search) => search(), sharesAllowances },
    );
    return conclusion.unchecked.flatMap(({ name, waiver }) => (waiver === 'unused-allowance' ? name : []));
  };
  expect(await unneeded(false)).toEqual(['allow no-states', 'allow cannot-fail P']);
  expect(await unneeded(true)).toEqual(['allow cannot-fail P']);
  // A run with fewer checks cannot tell that the cfg file does not need it.
  expect(await unneeded(true, { check: { invariants: false } })).toEqual([]);
});
