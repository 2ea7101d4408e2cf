import { describe, expect, it } from 'vitest';
import { type CheckModelOptions, type CheckResult, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const { raw } = String;

const moduleText = (name: string, body: string): string =>
  `---- MODULE ${name} ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${body}\n====`;

/** A model with the variable x, which starts at 0 unless the body defines `Init`. */
function check(body: string, options: CheckModelOptions = {}, cfg = ''): Promise<CheckResult> {
  const init = /^Init ==/m.test(body) ? '' : 'Init == x = 0';
  const M = moduleText('M', `VARIABLE x\n${init}\n${body}`);
  const Inner = moduleText('Inner', raw`CONSTANT Max VARIABLE n Up == n < Max /\ n # 7 /\ n' = n + 1`);
  const spec = writeModel('M', { M, Inner }, `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${cfg}`);
  return checkModel(spec, { conditions: true, ...options });
}

const listed = ({ conditions }: CheckResult): readonly string[] | undefined =>
  conditions?.untested.map(({ text, values }) => `${text}: ${values.join()}`);

const up = raw`x < 3 /\ x' = x + 1`;
const loose = raw`Next == x # 5 /\ ${up}`;

it.each([
  ['nothing if every condition decides', `Next == ${up}`, []],
  ['a guard that is always true', loose, ['x # 5: true']],
  ['a guard that another one implies', raw`Next == x < 2 /\ ${up}`, ['x < 3: true']],
  [
    'both values if it is never evaluated',
    raw`Next == (${up}) \/ (x = 9 /\ x > 1 /\ x' = 0)`,
    ['x = 9: false', 'x > 1: true,false'],
  ],
  ['a guard whose steps another action takes', raw`Next == (${up}) \/ (x = 1 /\ x' = 2)`, ['x = 1: false']],
  ['no guard of a stuttering step', raw`Next == (${up}) \/ (x = 3 /\ UNCHANGED x)`, []],
  [
    'no guard that prevents an error',
    raw`Next == x # 0 /\ 6 \div x = 9 /\ x' = 1`,
    [raw`x # 0: false`, raw`6 \div x = 9: true,false`],
  ],
  ['a condition in a value', raw`Next == x < 3 /\ x' = IF x > 5 THEN 0 ELSE x + 1`, ['x > 5: false']],
  [
    'a condition in a constant operator',
    raw`Min(a, b) == IF a <= b THEN a ELSE b Next == x < 3 /\ x' = Min(x + 1, 4)`,
    ['a <= b: true'],
  ],
  ['no test of the next state', raw`Next == x' \in 0..2 /\ x' < 9`, []],
  ['no assignment through a parameter', raw`Set(v, e) == v = e Next == x < 3 /\ Set(x', x + 1)`, []],
  [
    'an argument where it is written',
    raw`If(g) == g /\ x' = x + 1 Next == If(x < 3) \/ If(x = 9)`,
    ['x = 9: false'],
  ],
  [
    'the one call that decides nothing',
    raw`Below(n) == x < n Next == Below(9) /\ Below(3) /\ x' = x + 1`,
    ['Below(9): true'],
  ],
  [
    'no condition that only ENABLED needs',
    raw`A == x < 3 /\ x' = 0 Next == x' = 0 \/ A \/ (ENABLED A /\ x' = x + 1)`,
    [],
  ],
  ['it without the ENABLED', raw`A == x < 3 /\ x' = 0 Next == x' = 0 \/ A`, ['x < 3: true,false']],
  [
    'a condition that only Init needs',
    raw`Ok(n) == n < 9${'\n'}Init == x \in {n \in {0, 9} : Ok(n)} Next == Ok(x) /\ ${up}`,
    ['n < 9: true'],
  ],
  [
    'a condition beside ENABLED',
    raw`Next == (ENABLED (x' = 0) /\ x < 3) /\ x' = x + 1`,
    ["ENABLED (x' = 0): true"],
  ],
  ['no assertion', raw`Next == Assert(x < 9, "large") /\ PrintT(x > 9) /\ ${up}`, []],
  [
    'a condition once for all instances',
    raw`I(m) == INSTANCE Inner WITH Max <- m, n <- x Next == I(2)!Up \/ I(3)!Up`,
    ['n # 7: true'],
  ],
  [
    'not `n # 7` if one instance tests it',
    raw`I == INSTANCE Inner WITH Max <- 2, n <- x J == INSTANCE Inner WITH Max <- 9, n <- x Next == I!Up \/ J!Up`,
    ['n < Max: true'],
  ],
  [
    'no base case of a recursion',
    raw`RECURSIVE F(_) F(n) == IF n = 0 THEN 1 ELSE 1 + F(n - 1) Next == x < 3 /\ x' = F(x)`,
    [],
  ],
])('lists %s', async (_, body, expected) => {
  const result = await check(body, { allow: ['no-steps'] });
  expect(listed(result)).toEqual(expected);
  expect(result).toMatchObject({ verdict: 'holds', conditions: { undecided: 0 } });
});

it.each([
  ['an argument', raw`When(b) == b /\ x' = x Next == When(x.ok)`, 'x.ok'],
  ['a bound name as an argument', raw`When(b) == b /\ x' = x Next == \E c \in {x.ok} : When(c)`, 'c'],
  [
    'an argument that is passed on and tested in a LET',
    raw`When(b) == LET c == b IN c /\ x' = x Pass(d) == When(d) Next == Pass(x.ok)`,
    'x.ok',
  ],
  [
    'an argument only in the call whose value is tested',
    raw`Id(v) == LET w == v IN w Next == Id(x.ok) /\ x' = Id(x)`,
    'Id(x.ok)',
    'x.ok',
  ],
  [
    'an argument of a recursive call',
    raw`RECURSIVE F(_, _) F(n, b) == IF n > 0 THEN F(n - 1, x.ok) ELSE b Next == F(1, FALSE) /\ x' = x`,
    'F(n - 1, x.ok)',
    'x.ok',
    'F(1, FALSE)',
  ],
  ['the body of a LAMBDA', raw`Next == \E i \in DOMAIN SelectSeq(<<x>>, LAMBDA e : e.ok) : x' = x`, 'e.ok'],
  ['a LAMBDA that an operator tests', raw`All(P(_)) == P(x) /\ x' = x Next == All(LAMBDA e : e.ok)`, 'e.ok'],
  [
    'a LAMBDA that a standard module tests',
    raw`S == INSTANCE FiniteSetsExt Next == \E i \in 1..S!Quantify({x}, LAMBDA e : e.ok) : x' = x`,
    'e.ok',
  ],
  [
    'a parameter whose argument is implicit',
    raw`Id(b) == b Next == \E i \in DOMAIN SelectSeq(<<x.ok>>, Id) : x' = x`,
    'b',
  ],
])('judges %s', async (_, body, ...texts) => {
  const within = (set: string) => check(`Init == x \\in [ok : ${set}]\n${body}`);
  expect(listed(await within('{TRUE}'))).toEqual(texts.map((text) => `${text}: true`));
  expect((await within('BOOLEAN')).conditions).toMatchObject({ untested: [], undecided: 0 });
});

it('judges a parameter that is also assigned where it is tested', async () => {
  const within = (set: string) => check(raw`Init == x \in ${set} Keep(v) == v /\ v' = v Next == Keep(x)`);
  expect(listed(await within('{TRUE}'))).toEqual(['v: true']);
  expect(listed(await within('BOOLEAN'))).toEqual([]);
});

it('does not count an argument that is an action, or is not tested', async () => {
  const body = raw`Do(A, n) == A /\ n < 3 Pass(B) == Do(B, x) Next == Pass(x' = x + 1)`;
  expect((await check(body)).conditions).toEqual({ total: 1, untested: [], undecided: 0 });
});

it('lists each of several conditions that start at one place', async () => {
  const { warnings } = await check(raw`Next == (x > 7) = FALSE /\ x # 5 /\ ${up}`);
  expect(warnings.join().match(/the condition at .*?(?=: )/g)).toEqual([
    'the condition at 5:9 in Next',
    'the condition at 5:9 in Next (2)',
    'the condition at 5:28 in Next',
  ]);
});

it.each([
  ['macro Skip(n) { await n # 5 } { Skip(x) }', true],
  ['{ await x # 5 }', false],
])('says whether the condition in %s may be one expansion of a macro', async (algorithm, isSaid) => {
  const body = raw`(* --algorithm M { variable x = 0; ${algorithm} } *)
\* BEGIN TRANSLATION
VARIABLE x
Init == x = 0
Next == x # 5 /\ x' = x
\* END TRANSLATION`;
  const spec = writeModel('M', { M: moduleText('M', body) }, 'INIT Init NEXT Next');
  const { warnings } = await checkModel(spec, { conditions: true });
  expect(warnings.find((line) => line.includes('`x # 5`'))?.includes('this expansion only')).toBe(isSaid);
});

it('gives the place, and lets deny refuse it', async () => {
  const result = await check(loose);
  expect(result.conditions).toMatchObject({
    total: 2,
    untested: [{ definition: 'Next', place: { line: 5, column: 9 } }],
  });
  expect(result.message).toContain('too small');
  for (const deny of [['untested-condition'], ['suspicious']] as const) {
    expect((await check(loose, { deny })).verdict).toBe('inconclusive');
    expect((await check(`Next == ${up}`, { deny })).verdict).toBe('holds');
    const plain = await check(loose, { deny, conditions: false });
    expect([plain.verdict, 'conditions' in plain]).toEqual(['holds', false]);
  }
});

it('judges the replacement of an action, and not the original', async () => {
  const body = raw`Step == x = 8 /\ x' = 0 Other == x # 5 /\ ${up} Next == Step`;
  const { conditions } = await check(body, {}, 'CONSTANT Step <- Other');
  expect(conditions?.untested).toMatchObject([{ text: 'x # 5', definition: 'Other', values: [true] }]);
});

it('counts a step that a constraint excludes', async () => {
  const within = (bound: number) => check(`Next == ${up} Small == x <= ${bound}`, {}, 'CONSTRAINT Small');
  expect(listed(await within(3))).toEqual([]);
  expect(listed(await within(2))).toEqual(['x < 3: true']);
});

it('judges the explored states under VIEW, and keeps their graph from the liveness check', async () => {
  const body = raw`Next == x # 3 /\ x' = (x + 1) % 4 Parity == x % 2 Stops == <>[](x = 3) Spec == Init /\ [][Next]_x /\ WF_x(Next)`;
  const M = moduleText('M', `VARIABLE x\nInit == x = 0\n${body}`);
  const spec = writeModel('M', { M }, 'SPECIFICATION Spec VIEW Parity PROPERTY Stops CHECK_DEADLOCK FALSE');
  const result = await checkModel(spec, { conditions: true });
  expect([result.verdict, listed(result)]).toEqual(['holds', ['x # 3: true']]);
});

it.each([1, 2])(
  'goes on after a replacement whose state cannot be packed, with %i workers',
  async (workers) => {
    const body = raw`Init == x = [p \in 1..6 |-> 0]
Shrink == x[1] = 9 /\ x' = <<1>>
Jump(p) == x[p] = 8 /\ \E n \in 1..5000 : x' = [x EXCEPT ![p] = n]
Step(p) == x[p] # 7 /\ x[p] < 2 /\ x' = [x EXCEPT ![p] = @ + 1]
Next == Shrink \/ \E p \in 1..6 : Jump(p) \/ Step(p)`;
    expect(listed(await check(body, { workers }))).toEqual([
      'x[1] = 9: false',
      'x[p] = 8: false',
      'x[p] # 7: true',
    ]);
  },
);

it('finds the only state that tests a condition', async () => {
  const withGuard = (last: number) => check(raw`Next == x < 2000 /\ x' = x + 1 /\ x # ${last} /\ x # 5000`);
  expect(listed(await withGuard(1999))).toEqual(['x < 2000: true', 'x # 5000: true']);
  expect(listed(await withGuard(2001))).toEqual(['x # 2001: true', 'x # 5000: true']);
});

it('leaves out the standard modules', async () => {
  const body = raw`S == INSTANCE SequencesExt Next == ~S!Contains(<<3>>, x) /\ x' = x + Len(S!Remove(<<1>>, 2))`;
  expect((await check(body)).conditions).toEqual({ total: 1, untested: [], undecided: 0 });
});

it("leaves out PlusCal's tests of pc, but not the author's", async () => {
  const M = moduleText(
    'M',
    raw`(* --algorithm M { process (p \in {1}) { a: await pc[self] = "a"; } } *)
\* BEGIN TRANSLATION
VARIABLE pc
Init == pc = [self \in {1} |-> "a"]
a(self) == /\ pc[self] = "a"
           /\ pc[self] = "a"
           /\ pc' = [pc EXCEPT ![self] = "Done"]
Terminating == /\ \A self \in {1}: pc[self] = "Done"
               /\ UNCHANGED pc
Next == (\E self \in {1}: a(self)) \/ Terminating
\* END TRANSLATION`,
  );
  const { conditions } = await checkModel(writeModel('M', { M }, 'INIT Init NEXT Next'), {
    conditions: true,
  });
  expect(conditions).toMatchObject({ total: 1, untested: [{ place: { line: 8 } }] });
});

describe('counts the conditions as undecided', () => {
  const open = { total: 2, untested: [], undecided: 2, reason: expect.any(String) };

  it.each([
    ['after a violation', { invariants: ['x < 2'] }, 'violated'],
    ['at the state limit', { maxStates: 2 }, 'inconclusive'],
  ])('%s', async (_, options, verdict) => {
    expect(await check(loose, options)).toMatchObject({ verdict, conditions: open });
  });

  it('but not if the search continues after a violation', async () => {
    const result = await check(loose, { invariants: ['x < 2'], continueAfterViolation: true });
    expect([result.verdict, listed(result)]).toEqual(['violated', ['x # 5: true']]);
  });

  it('without states', async () => {
    expect((await check(`Init == x \\in {}\n${loose}`)).conditions).toEqual(open);
  });

  it('if the run is aborted after the search', async () => {
    const controller = new AbortController();
    const body = `${loose} Last == x < 3 \\/ PrintT(x)`;
    const options = { signal: controller.signal, onPrint: () => controller.abort() };
    expect(await check(body, options, 'INVARIANT Last')).toMatchObject({
      verdict: 'inconclusive',
      conditions: open,
    });
  });

  it('if a step cannot be repeated, which deny refuses', async () => {
    const allow = ['random-choice'] as const;
    const body = raw`Next == x # 5 /\ x < 3 /\ x' = x + RandomElement({1})`;
    expect(await check(body, { allow })).toMatchObject({ verdict: 'holds', conditions: open });
    expect((await check(body, { allow, deny: ['untested-condition'] })).verdict).toBe('inconclusive');
  });

  it('if a replacement makes a set too large', async () => {
    const body = raw`Next == x # 5 /\ \E s \in SUBSET {n \in 1..60 : n < 2} : x' = Cardinality(s)`;
    expect(await check(body)).toMatchObject({
      conditions: { total: 2, untested: [{ text: 'x # 5' }], undecided: 1 },
    });
  });
});

it.each([{ simulate: {} }, { until: 'x = 1' }, { depthFirst: true }])('refuses %j', async (options) => {
  await expect(check(loose, options)).rejects.toMatchObject({ code: 'options' });
});
