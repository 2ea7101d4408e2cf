import { describe, expect, it } from 'vitest';
import { walkSupportOf } from '../../src/engine-internals.js';
import { engineOf, expectSameResults, exploreForced, modelOf } from './support.js';

const { raw } = String;

describe('errors that reading only part of a value could hide', () => {
  it.each([
    ['1', '"one"', "x' = x"],
    ['1', '"one"', 'UNCHANGED x'],
    ['[a |-> 1]', '[a |-> "one"]', "x' = x"],
    ['{1}', '{"one"}', "x' = x"],
    ['{}', '{1}', raw`"one" \in x'`],
    ['{}', '{[a |-> 1]}', raw`[a |-> "one"] \in x'`],
    ['<<>>', '(2 :> 1)', raw`"one" \in DOMAIN x'`],
    ['{}', '{1}', raw`IsFiniteSet(x' \cup {"one"})`],
    ['{1}', '{1, 2}', raw`\E e \in {d \in x' : 1 \div (2 - d) = 1} : TRUE`],
    ['{}', '{1}', raw`x' \subseteq {"one"}`],
    ['<<>>', '(2 :> "one")', "BagCardinality(x') = 1"],
    ['<<>>', '(2 :> 2147483647)', "IsABag(x' (+) SetToBag({2}))"],
  ])('from %s to %s: %s', async (before, after, formula) => {
    const units = raw`VARIABLES n, x
Init == n = 0 /\ x = ${before}
Next == n' = (n + 1) % 4 /\ x' = IF n = 2 THEN ${after} ELSE x
Prop == [][(${formula}) \/ n >= 0]_n`;
    const { plain } = await expectSameResults(modelOf(units, 'PROPERTY Prop'));
    expect(plain.ending.type).toBe('error');
  });
});

describe('VIEW with SYMMETRY', () => {
  const model = (variables: string, note: string) =>
    modelOf(
      raw`VARIABLES ${variables}
Init == votes = [p \in S |-> 0] /\ note = {} /\ up = {}
Next == \E p \in S : \/ votes' = [votes EXCEPT ![p] = (@ + 1) % 3] /\ note' = ${note} /\ UNCHANGED up
                     \/ up' = {p} /\ UNCHANGED <<votes, note>>
                     \/ note' = {} /\ UNCHANGED <<votes, up>>
View == <<votes, up>>
Symmetry == Permutations(S)`,
      'VIEW View SYMMETRY Symmetry',
    );

  it.each(['note, votes, up', 'votes, note, up', 'votes, up, note'])(
    'hides a note among %s',
    async (variables) => {
      await expectSameResults(model(variables, '{p}'));
      expect((await expectSameResults(model(variables, '{votes[p]}'))).usedDeltas).toBe(true);
    },
  );
});

it.each([
  ['INVARIANT Inv', 4],
  ['PROPERTY Prop', 4],
  ['CHECK_DEADLOCK TRUE', 5],
])('reports the same depth and counterexample with %s', async (cfg, length) => {
  const units = raw`VARIABLE seen
Init == seen = {}
Next == \E k \in (1..4) \ seen : seen' = seen \cup {k}
Inv == seen # {1, 3, 4}
Prop == [][Inv']_seen`;
  expect(await expectSameResults(modelOf(units, cfg))).toMatchObject({
    plain: { ending: { path: { length } } },
    usedDeltas: true,
  });
});

it.each([
  ['[a |-> 0]', '[a |-> 0, b |-> n]'],
  ['<<0>>', '<<>>'],
  ['{0}', 'n'],
  ['<<>>', '{n}'],
  ['{0}', '{"a", "b"}'],
])('continues when a variable changes from %s to %s', async (before, after) => {
  const units = raw`VARIABLES n, x
Init == n = 0 /\ x = ${before}
Next == n' = (n + 1) % 6 /\ x' = IF n > 2 THEN ${after} ELSE ${before}`;
  expect(await expectSameResults(modelOf(units))).toMatchObject({
    plain: { ending: { type: 'complete' } },
    usedDeltas: true,
  });
});

it.each(["Ignore(x' + 1)", "Forward(x' + 1)", "LET Inner(v) == TRUE IN Inner(x' + 1)"])(
  'accepts the unused primed argument of %s',
  async (formula) => {
    const units = raw`VARIABLE x
Init == x = 0
Next == x' = 1 - x
Ignore(v) == TRUE
Forward(v) == \E k \in 0..1 : k = x /\ Ignore(v)
Step == ${formula}
Prop == [][Step]_x`;
    expect((await expectSameResults(modelOf(units, 'PROPERTY Prop'))).usedDeltas).toBe(true);
  },
);

it.each(['Least({1, 2})', 'Table[1]'])(
  'accepts %s, whose loop runs only in the first evaluation',
  async (constant) => {
    const units = raw`VARIABLE x
Least(s) == CHOOSE k \in s : \A other \in s : k <= other
Table[n \in Nat] == IF n = 0 THEN 0 ELSE Table[n - 1] + Least({n, 2})
Init == x = 0
Next == x' = (${constant} + x) % 3`;
    expect((await expectSameResults(modelOf(units))).usedDeltas).toBe(true);
  },
);

it('tells apart variables whose indices differ by 32', async () => {
  const padding = Array.from({ length: 31 }, (_, index) => `pad${index}`);
  const units = raw`VARIABLES a, ${padding.join()}, b
Init == a = {} /\ b = {} /\ ${padding.map((name) => `${name} = 0`).join(' /\\ ')}
Next == /\ UNCHANGED <<${padding.join()}>>
        /\ \/ \E p \in S : a' = a \cup {p} /\ b' = b
           \/ \E p \in a : b' = b \cup {p} /\ a' \in {a, a \ {p}}
Bound == a' = a \/ Cardinality(b') < 3`;
  expect((await expectSameResults(modelOf(units, 'ACTION_CONSTRAINT Bound'))).usedDeltas).toBe(true);
});

describe('a search that cannot finish', () => {
  const huge = modelOf(raw`VARIABLE on
Init == on = [k \in 1..40 |-> 0]
Next == \E k \in 1..40 : on' = [on EXCEPT ![k] = 1]`);

  it('stops at the same state at a limit', async () => {
    expect(await expectSameResults(huge, { limit: 200 })).toMatchObject({
      plain: { ending: { type: 'limit' } },
      usedDeltas: true,
    });
  });

  it.each([2 ** 14, 2 ** 20])(
    'stops at a memory limit of %i bytes, about as late as without deltas',
    async (memory) => {
      const options = { memory, limit: 1_000_000 };
      const without = await exploreForced(await engineOf(huge), { handOverAt: 0 }, options);
      const result = await exploreForced(await engineOf(huge), {}, options);
      expect(result).toMatchObject({
        ending: { type: 'memory' },
        memoryLimit: { kind: 'states', bytes: memory },
      });
      expect(result.warnings).toBeUndefined();
      // Memory is checked between batches, whose sizes vary.
      expect(result.distinct).toBeGreaterThanOrEqual(without.distinct / 2);
    },
  );

  it('is cancelled with the counts of its last progress report', async () => {
    const controller = new AbortController();
    let reported = {};
    const result = await exploreForced(
      await engineOf(huge),
      {},
      {
        signal: controller.signal,
        onProgress({ distinct, generated, depth }) {
          reported = { distinct, generated, depth };
          if (distinct > 100) controller.abort();
        },
      },
    );
    expect(result).toMatchObject({ ending: { type: 'cancelled' }, usedLearnedDeltas: true, ...reported });
    expect(result.warnings).toBeUndefined();
  });
});

it.each([
  [3, true],
  [16, undefined],
])('leaves a large SUBSET to the engine that prunes it: %i elements', async (size, usedLearnedDeltas) => {
  const model = modelOf(String.raw`VARIABLE x
Init == x = 0
Next == \E s \in SUBSET (1..${size}) : s \subseteq {x, 1} /\ x' = Cardinality(s)`);
  const result = await exploreForced(await engineOf(model), {});
  expect([result.ending.type, result.distinct, result.usedLearnedDeltas]).toEqual([
    'complete',
    2,
    usedLearnedDeltas,
  ]);
});

describe('an evaluation that fails', () => {
  const model = (next: string, check = 'TRUE', cfg = '') =>
    modelOf(
      raw`VARIABLES mail, sent
Init == mail = <<>> /\ sent = {}
Post(k) == k \notin DOMAIN mail /\ mail' = mail @@ (k :> 1) /\ sent' = {k}
Next == \E k \in {2, 3, 5, 7} : ${next}
Check == ${check}
Prop == [][Check']_mail`,
      cfg,
    );
  const late = raw`k < 7 \/ DOMAIN mail # {2, 3}`;
  const asserting = raw`Assert(${late}, "full") /\ Post(k)`;
  const dividing = raw`1 \div (3 - Cardinality(DOMAIN mail)) >= 0`;

  it.each([
    ['an Assert', model(asserting)],
    ['a CHOOSE', model(raw`(CHOOSE b \in BOOLEAN : ${late}) \in BOOLEAN /\ Post(k)`)],
    ['an invariant', model('Post(k)', dividing, 'INVARIANT Check')],
    ['a property', model('Post(k)', dividing, 'PROPERTY Prop')],
    ['a constraint', model('Post(k)', dividing, 'CONSTRAINT Check')],
  ])('is reported without handing over: %s', async (_, failing) => {
    expect(await expectSameResults(failing)).toMatchObject({
      plain: { ending: { type: 'error' } },
      usedDeltas: true,
    });
  });

  it('comes after a violation in an earlier successor of the same state', async () => {
    const failing = model(asserting, 'DOMAIN mail # {2, 3, 5}', 'INVARIANT Check');
    expect(await expectSameResults(failing)).toMatchObject({
      plain: { ending: { type: 'invariant' } },
      usedDeltas: true,
    });
  });

  it('is reported if the states do not fit in the memoizing engine', async () => {
    const post = modelOf(raw`VARIABLES mail, sent
Init == mail = [m \in [box : 1..200, size : {"small", "large"}] |-> 0] /\ sent = 0
Next == \E b \in 201..207, s \in {"small", "large"} : LET m == [box |-> b, size |-> s] IN
  m \notin DOMAIN mail /\ Assert(sent < 5, "full") /\ mail' = mail @@ (m :> 1) /\ sent' = sent + 1`);
    const search = async (handOverAt: number) =>
      (await exploreForced(await engineOf(post), { handOverAt }, { memory: 2 ** 22, sampleSize: 0 })).ending;
    expect(await search(0)).toMatchObject({ type: 'memory' });
    expect(await search(Infinity)).toMatchObject({ type: 'error', path: { length: 6 } });
  });
});

it.each([
  [raw`DOMAIN count \subseteq {"a"}`, 0],
  ['TRUE', 1],
])('warns about an EXCEPT in a restriction only if it is evaluated: %s', async (guard, warnings) => {
  const units = raw`VARIABLES count, n
Init == count = <<>> /\ n = 0
Next == \/ \E k \in {"a", "b"} : count' = (k :> 1) @@ count /\ n' = n
        \/ ${guard} /\ count' = [k \in DOMAIN count |-> [count EXCEPT !["a"] = 2][k]] /\ n' = 1 - n`;
  const result = await exploreForced(await engineOf(modelOf(units)), {});
  expect(result.warnings ?? []).toHaveLength(warnings);
  expect((await expectSameResults(modelOf(units))).usedDeltas).toBe(true);
});

describe('a choice from a constant set', () => {
  const model = (choice: string, value: string) =>
    modelOf(
      raw`VARIABLE mail
Init == mail = {}
Next == ${choice} : Cardinality(mail) < 2 /\ mail' = mail \cup {${value}}`,
      'CHECK_DEADLOCK FALSE',
    );

  it.each([
    [raw`\E b \in 1..9, s \in BOOLEAN`, '<<b, s>>', 18],
    [raw`\E m \in [box : 1..9, large : BOOLEAN]`, 'm', 18],
    [raw`\E m \in [box : {b \in 1..18 : b % 2 = 0}, large : BOOLEAN]`, 'm', 18],
    [raw`\E <<b, s>> \in (1..9) \X BOOLEAN`, '<<s, b>>', 18],
    [raw`\E m \in [S -> BOOLEAN]`, 'm', 8],
    [raw`\E m \in SUBSET S`, 'm', 8],
    [raw`\E m \in [box : {}]`, 'm', 0],
    [raw`\E m \in [box : 1..257]`, 'm.box % 3', 1],
    [raw`\E m \in [box : 1..17] : \E n \in [box : 1..17]`, '(m.box + n.box) % 3', 17],
    [raw`\E m \in [box : 1..17] : \E n \in 1..17`, '(m.box + n) % 3', 17],
    [raw`\E n \in 1..17 : \E m \in [box : 1..17]`, '(m.box + n) % 3', 17],
    [raw`\E n \in 1..3 : \E m \in [box : 1..n]`, '(m.box + n) % 3', 6],
  ])('is split by the size of the set: %s', async (choice, value, leaves) => {
    const engine = await engineOf(model(choice, value));
    expect(walkSupportOf(engine)?.disjuncts()).toHaveLength(leaves);
    await expectSameResults(model(choice, value), {}, () => [{}, { splitAt: 0 }, { handOverAt: 0 }]);
  });
});
