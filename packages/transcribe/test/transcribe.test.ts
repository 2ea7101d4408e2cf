import { mapping } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { compare, load } from './compare.js';

const tla = String.raw;
const moduleOf = (name: string, body: string) =>
  `---- MODULE ${name} ----\nEXTENDS Integers, Sequences, FiniteSets, TLC, FiniteSetsExt\n${body}\n====\n`;
const model = (body: string, cfg = '') =>
  compare({ M: moduleOf('M', body) }, `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${cfg}`);

/** A model whose one step assigns a value. */
const ofValue = (value: string, definitions = '') =>
  model(
    `CONSTANT Node\nVARIABLES x, done\n${definitions}\nInit == x = <<>> /\\ done = FALSE\nNext == ~done /\\ done' = TRUE /\\ x' = <<${value}>>`,
    'CONSTANT Node = {n2, n1}',
  );

describe('the code has the value of', () => {
  it.each([
    [tla`CHOOSE a \in {"zebra", "ant"} : TRUE, CHOOSE n \in Node : TRUE, CHOOSE S \in SUBSET Node : S # {}`],
    [tla`(0 - 7) \div 2, (0 - 7) % 2, 2 ^ 3, -(1 - 2), 1 - (2 - 3), (1 + 2) * 3`],
    [tla`[i \in 1..2 |-> i] = <<1, 2>>, [f \in {"a"} |-> 1].a, [a |-> 1] = [f \in {"a"} |-> 1]`],
    [tla`[[a |-> <<1, 2>>, b |-> 0] EXCEPT !.a[1] = @ + 1, !.b = 5, !.a[1] = @ * 3]`],
    [tla`LET q == <<>> h == Head(q) IN IF q = <<>> THEN 0 ELSE h`],
    [tla`{<<b, a>> : <<a, b>> \in {1} \X {2, 3}}, [a, b \in {1, 2} |-> a - b][2, 1]`],
    [tla`3 \in Nat \ {0}, <<1>> \in UNION {Seq(Nat), {2 :> 1}}, CASE 1 > 2 -> "a" [] OTHER -> "b"`],
    [
      'Sum({1, 2, 3}), F[5], Twice(LAMBDA n : n * n, 3), 1 ++ 2, Max({1, 4})',
      tla`RECURSIVE Sum(_)
Sum(S) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \in S : TRUE IN e + Sum(S \ {e})
F[n \in Nat] == IF n = 0 THEN 1 ELSE n * F[n - 1]
Twice(Op(_), v) == Op(Op(v))
a ++ b == a - b`,
    ],
    [
      tla`class(1, 2), "it's \"*/\" \\", [__proto__ |-> 1, 1a |-> 2].1a`,
      tla`\* A comment with */ in it.
class(s, set) == \E k \in {s} : \E new \in {set} : k < new`,
    ],
  ])('%s', async (value, definitions?: string) => {
    expect((await ofValue(value, definitions)).report.text).toContain('conforms to');
  });
});

it.each([
  ['reads what it has assigned', tla`Next == x < 2 /\ x' \in {x + 1, 2} /\ y' = x' + y /\ y' < 4`],
  [
    'primes a parameter and an expression',
    tla`Inc(v) == v' = v + 1
Sum == x + y
Next == Inc(x) /\ y' \in 0..1 /\ Sum' < 3`,
  ],
  [
    'assigns different variables in the branches of a helper',
    tla`One == x' = 1 \/ (x' = 0 /\ y' = 1)
Next == One /\ y' \in {0, 1}`,
  ],
  [
    'passes a new value to a helper',
    tla`Put(S) == y' = Cardinality(S)
New == x' + 1
Next == x < 2 /\ x' = x + 1 /\ (Put({x', 1}) \/ Put({New, 2}))`,
  ],
  [
    'defines a value before its guard',
    tla`Size(m) == LET n == Len(m.log) IN IF m.t = "a" THEN n ELSE 0
Next == \E m \in {[t |-> "a", log |-> <<1>>], [t |-> "b"]} : x' = Size(m) /\ y' = y`,
  ],
  [
    'assigns through a parameter',
    tla`Put(v, new) == new = v
Next == Put(1 - x, x') /\ y' = y`,
  ],
  [
    'is labelled by the innermost action',
    tla`Set(n) == x' = n
Both(n) == Set(n) /\ y' = n
Choice(n) == n > 0 /\ (Both(n) \/ UNCHANGED <<x, y>>)
Next == (\E n \in 0..2 : Choice(n)) \/ (Set(0) /\ UNCHANGED y)`,
  ],
  [
    'uses ENABLED and composition',
    tla`Up == x < 3 /\ x' = x + 1 /\ y' = x
Next == IF ENABLED Up THEN Up \cdot Up ELSE x' = 0 /\ y' = 0`,
  ],
])('an action that %s has the same steps', async (_, next) => {
  const { report } = await model(`VARIABLES x, y\nInit == x = 0 /\\ y = x\n${next}`);
  expect(report.text).toContain('conforms to');
});

const shop = tla`CONSTANTS Customer, Idle
VARIABLES queue, printer, notices
Pages == Nat
Job == [owner : Customer, pages : Pages]
Notice == [kind : {"ready"}, owner : Customer, pages : Pages] \cup [kind : {"jam"}]
ASSUME Few == Cardinality(Customer) < 3
TypeOK == queue \in Seq(Job) /\ printer \in Job \cup {Idle} /\ notices \subseteq Notice
Init == queue = <<>> /\ printer = Idle /\ notices = {}
Post(n) == notices' = notices \cup {n}
\* A customer joins the queue.
Submit(c) == /\ queue = <<>>
             /\ \E p \in Pages : queue' = Append(queue, [owner |-> c, pages |-> p])
             /\ UNCHANGED <<printer, notices>>
Start == printer = Idle /\ queue # <<>> /\ printer' = Head(queue) /\ queue' = Tail(queue) /\ UNCHANGED notices
Jam == printer # Idle /\ queue = <<>> /\ queue' = <<printer>> /\ printer' = Idle /\ Post([kind |-> "jam"])
Next == Start \/ Jam \/ \E c \in Customer : Submit(c)
MCPages == {41}`;

it('writes types, comments and arguments that a reader expects', async () => {
  const { code, report } = await model(
    shop,
    'CONSTANTS Customer = {c1} Idle = Idle Pages <- MCPages INVARIANT TypeOK',
  );
  expect(report.verdict).toBe('conforms');
  const lines = code.split('\n').map((line) => line.trim().replaceAll(/ +/g, ' '));
  expect(lines).toEqual(
    expect.arrayContaining([
      "export type Notice = NoticeReady | { readonly kind: 'jam' };",
      'readonly queue: readonly Job[];',
      'readonly Pages: TlaSet<number>;',
      '/** A customer joins the queue. @spec M!Submit */',
      tla`if (!equal(s.queue, [])) return; // /\ queue = <<>>`,
      "yield* steps('Submit', { c }, Submit(k, s, c));",
      'assumptions: { Few },',
    ]),
  );
  expect(code).not.toMatch(/41|\bany\b/);
});

it('rejects the constants of another model if the code relies on their types', async () => {
  const body = tla`CONSTANT F
VARIABLE x
MCF == [i \in {0, 1} |-> 1]
Init == x = 0
Next == F[0] = F[1] /\ x' = 1 - x`;
  const { M } = load(await model(body, 'CONSTANT F <- MCF'));
  expect(() => M?.constants({ F: [2, 3] })).not.toThrow();
  expect(() => M?.constants({ F: mapping([[0, [1]]]) })).toThrow(
    'the constant F of M must be a function that maps',
  );
});

it('lists the steps beyond a constraint, and rejects other names for parameters', async () => {
  const body = tla`VARIABLE x
Init == x = 0
Add(a, b) == x' = x + a - b
Next == Add(2, 1)
Small == x < 3`;
  const written = await model(body, 'CONSTRAINT Small');
  expect(written.report.text).toMatch(/conforms to .*not checked: the steps that violate Small/s);
  expect((await written.edited('{ a: 2, b: 1 }', '{ b: 2, a: 1 }')).text).toContain(
    'but the module names them a, b',
  );
});

it('writes a checked instance as a second file and a mapping', async () => {
  const Parity = moduleOf(
    'Parity',
    tla`VARIABLE bit
Flip == bit' = 1 - bit
Spec == bit = 0 /\ [][Flip]_bit`,
  );
  const counter = (mapped: string) =>
    moduleOf(
      'M',
      tla`VARIABLE n
Init == n = 0
Next == n' = (n + 1) % 4
P == INSTANCE Parity WITH bit <- ${mapped}
Refines == P!Spec`,
    );
  const cfg = 'INIT Init NEXT Next PROPERTY Refines';
  const { files, report } = await compare({ M: counter('n % 2'), Parity }, cfg);
  expect([files.map(({ name }) => name), report.text]).toEqual([
    ['M.ts', 'Parity.ts'],
    expect.stringMatching(/conforms to .*refinement mappings P/),
  ]);
  expect((await compare({ M: counter('n % 3'), Parity }, cfg)).report.verdict).toBe('diverges');
});

it.each([
  ["x' = RandomElement({1, 2})", '`RandomElement`'],
  [
    tla`LET RECURSIVE A(_) A(n) == IF n = 0 THEN x' = 1 ELSE A(n - 1) IN A(2)`,
    'an assignment in a recursive operator',
  ],
])('refuses %s by name and line', async (next, name) => {
  await expect(model(`VARIABLE x\nInit == x = 0\nNext == ${next}`)).rejects.toMatchObject({
    message: expect.stringContaining(`cannot transcribe ${name}`),
    place: { line: 5 },
  });
});
