import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type CheckResult, checkModel } from '../src/index.js';

const spec = (file: string): string =>
  readFileSync(new URL(`../../../../specs/${file}`, import.meta.url), 'utf8');
const module = (name: string, body: string): string => `---- MODULE ${name} ----\n${body}\n====\n`;

/** Checks the module M. */
function check(modules: Record<string, string>, cfg: string): Promise<CheckResult> {
  const dir = mkdtempSync(join(tmpdir(), 'synod-refinement-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [name, text] of Object.entries(modules)) writeFileSync(join(dir, `${name}.tla`), text);
  writeFileSync(join(dir, 'M.cfg'), `\\* synod: bundled Voting\n${cfg} CHECK_DEADLOCK FALSE`);
  // The theorems of Paxos.tla claim invariants, which a bug may violate first.
  return checkModel(join(dir, 'M.tla'), { check: { invariants: false } });
}

describe('a bug in Paxos is explained by the guard of Voting that it breaks', () => {
  const cfg = `CONSTANTS Value = {v, w} Acceptor = {a, b, c} Quorum = {{a, b}, {a, c}, {b, c}} Ballot = {0, 1} None = None
    SPECIFICATION Spec PROPERTY Refines`;
  const safe = 'ShowsSafeAt(Q, b, v)';
  it.each([
    ['m.mval = v', 'TRUE', 'VoteFor', safe],
    ['\\A a \\in Q : \\E m \\in Q1b', '\\E a \\in Q : \\E m \\in Q1b', 'VoteFor', safe],
    ['Q1b : m.mbal >= 0', 'Q1b : m.mbal > 0', 'VoteFor', safe],
    ['mbal |-> maxVBal[a]', 'mbal |-> -1', 'VoteFor', safe],
    ["maxBal' = [maxBal EXCEPT ![a] = m.bal]", 'UNCHANGED maxBal', 'VoteFor', safe],
    ['m.bal >= maxBal[a]', 'TRUE', 'VoteFor', 'maxBal[a] <= b'],
    ['m.bal > maxBal[a]', 'TRUE', 'IncreaseMaxBal', 'b > maxBal[a]'],
    ['~ \\E m \\in msgs : m.type = "2a" /\\ m.bal = b', 'TRUE', 'VoteFor', 'vt[1] # b'],
  ])('%s becomes %s', async (right, wrong, action, guard) => {
    const Paxos = spec('Paxos.tla').replace(right, wrong);
    const { counterexample } = await check(
      { Paxos, M: module('M', 'EXTENDS Paxos\nRefines == V!Spec') },
      cfg,
    );
    const { message, place } = counterexample?.abstractStep ?? {};
    expect(message).toContain(`has the effect of ${action}(`);
    expect(message).toContain(guard);
    expect(counterexample?.falseConditions[0]?.text).toBe(guard);
    expect(place?.file).toMatch(/Paxos\.tla$/);
  });
});

describe('a step from 0 to 2', () => {
  const head = 'EXTENDS Naturals, Sequences\nVARIABLE x\nInit == x = 0\n';
  const tail = "\nNext == (x' = 7 /\\ x = 0) \\/ Act\nSpec == Init /\\ [][Next]_x";
  const refine = (abstract: string, property = 'I!Spec'): Promise<CheckResult> =>
    check(
      {
        A: module('A', head + abstract + tail),
        B: module('B', 'VARIABLE x\nI == INSTANCE A'),
        M: module(
          'M',
          `${head}Act == x' = 2\nSpec == Init /\\ [][Act]_x\nI == INSTANCE A\nN == INSTANCE B\nP(k) == INSTANCE A WITH x <- k * x\nJ == INSTANCE A WITH x <- x + 1\nR == ${property}`,
        ),
      },
      'SPECIFICATION Spec PROPERTY R',
    );

  it.each([
    ["Act == LET y == 2 IN x > 0 /\\ x' = y", 'x > 0'],
    ["Act == IF x = 0 THEN x > 0 /\\ x' = 2 ELSE x' = 3", 'x > 0'],
    ["Act == x = 0 /\\ \\E n \\in 1..2 : n < 2 /\\ x' = n", 'n < 2'],
    ["Act == x = 0 /\\ (x' = 1 \\/ (x > 0 /\\ x' = 2))", 'x > 0'],
    ["Set(n) == x > 0 /\\ x' = n\nAct == x = 0 /\\ Set(2)", 'x > 0'],
    ["Act == (x = 5 \\/ x = 6) /\\ x' = 2", 'x = 5'],
  ])('has the effect of %s', async (abstract, guard) => {
    const { counterexample } = await refine(abstract);
    expect(counterexample?.abstractStep).toMatchObject({ action: 'Act', hasEffect: true });
    expect(counterexample?.falseConditions[0]?.text).toBe(guard);
  });

  it.each(['N!I!Spec', '[][I!Next]_x', '\\A k \\in 0..1 : P(k)!Spec', '[][\\E k \\in {1} : P(k)!Next]_x'])(
    'violates %s',
    async (property) => {
      const { counterexample } = await refine("Act == x > 0 /\\ x' = 2", property);
      const place = { file: expect.stringMatching(/M\.tla$/), line: 5 };
      expect(counterexample?.abstractStep).toMatchObject({ action: 'Act', hasEffect: true, place });
    },
  );

  it.each([
    "Act == x' = 1",
    "Act == x > 0 /\\ x' = <<1>>[x]",
    "Act == IF x = 0 THEN FALSE ELSE x' = 9",
    "Act == \\A n \\in 0..1 : x # n /\\ x' = 2 + n",
  ])('does not have the effect of %s', async (abstract) => {
    expect((await refine(abstract)).counterexample?.abstractStep).toMatchObject({ hasEffect: false });
  });

  it('keeps the verdict if the abstract actions cannot be listed', async () => {
    const { verdict } = await refine("Act == x > 0 /\\ \\E n \\in Nat : x' = n");
    expect(verdict).toBe('violated');
  });

  it('locates a wrong initial state', async () => {
    const { counterexample } = await refine("Act == x' = 1", 'J!Spec');
    expect(counterexample).toMatchObject({
      abstractStep: { hasEffect: false, place: { line: 4 } },
      falseConditions: [{ text: 'x = 0' }],
    });
  });

  it('has no abstract action under a plain action property', async () => {
    const { counterexample } = await refine("Act == x' = 1", "[][x' < x]_x");
    expect(counterexample?.abstractStep).toBeUndefined();
    expect(counterexample?.falseConditions).toMatchObject([{ text: "x' < x" }]);
  });
});

it('breaks a tie by the arguments of the concrete step', async () => {
  const body = `VARIABLE x\nPass(i) == x = i /\\ x' = 0\nSafe(i) == i # 2 /\\ Pass(i)
    Spec == x = 2 /\\ [][\\E i \\in {1, 2} : Pass(i)]_x\nR == x = 2 /\\ [][\\E i \\in {1, 2} : Safe(i)]_x`;
  const { counterexample } = await check({ M: module('M', body) }, 'SPECIFICATION Spec PROPERTY R');
  expect(counterexample?.abstractStep?.action).toBe('Safe(2)');
});

const paxosCfg = (quorums = '{a, b}, {a, c}, {b, c}'): string =>
  `CONSTANTS Value = {v, w} Acceptor = {a, b, c} Quorum = {${quorums}} Ballot = {0, 1} None = None SPECIFICATION S PROPERTY R`;

describe('a step with a wrong effect is blamed on the acceptor that took it', () => {
  const add = "votes' = [votes EXCEPT ![n] = @ \\cup {<<k, x>>}]";
  const raise = "maxBal' = [maxBal EXCEPT ![n] = k]";
  const canVote = 'ENABLED VoteFor(n, k, x)';
  const hasVoted = 'votes[n] # {}';
  const refine = (conjuncts: readonly string[], property = 'I!Spec'): Promise<CheckResult> => {
    // The step has no arguments, and its acceptor is the last, so no tie is broken in its favour.
    const body = String.raw`EXTENDS Voting CONSTANT n
      Bug == TRUE /\ \E k \in Ballot, x \in Value : ${conjuncts.map((text) => `(${text})`).join(' /\\ ')}
      S == Init /\ [][Next \/ Bug]_<<votes, maxBal>>
      I == INSTANCE Voting
      P(i) == INSTANCE Voting WITH votes <- <<votes>>[i], maxBal <- <<maxBal>>[i]
      R == ${property}`;
    return check({ M: module('M', body) }, `CONSTANT n = c ${paxosCfg()}`);
  };
  const keep = [canVote, add, 'UNCHANGED maxBal'];
  const replace = [canVote, "votes' = [votes EXCEPT ![n] = {<<k, x>>}]", raise];

  it.each([
    ['a vote keeps the promise', keep, /action VoteFor\(c, 0, v\), but `maxBal' =/],
    [
      'a vote ignores the promise',
      ['maxBal[n] > k', add, 'UNCHANGED maxBal'],
      /VoteFor\(c, 0, v\), but `maxBal\[a\] <= b`/,
    ],
    [
      'a vote promises too much',
      [canVote, add, "maxBal' = [maxBal EXCEPT ![n] = k + 1]"],
      /^no .* maxBal\[c\] from 0 to 1.*VoteFor\(c, 0/,
    ],
    [
      'a vote clears the promise',
      [canVote, 'maxBal[n] = k', add, "maxBal' = [maxBal EXCEPT ![n] = -1]"],
      /^no .*changes maxBal\[c\] from 0 to -1.*VoteFor\(c, 0, v/,
    ],
    [
      'a vote replaces the earlier one',
      replace,
      /^no .*changes votes\[c\] from \{<<0, v>>\} to \{<<1, v>>\}.*\(c, 1/,
    ],
    [
      'a vote is for both values',
      [canVote, "votes' = [votes EXCEPT ![n] = {k} \\X Value]", raise],
      /^no .*changes votes\[c\].*\(c, 0/,
    ],
    [
      'a vote is for no value',
      [canVote, "votes' = [votes EXCEPT ![n] = {<<k, n>>}]", raise],
      /^no .*changes votes\[c\].*\(c, 0/,
    ],
    [
      'a restart loses the votes',
      [hasVoted, "votes' = [votes EXCEPT ![n] = {}]", 'UNCHANGED maxBal'],
      /^no .*changes votes\[c\] from \{<<0, v>>\} to \{\};.*\(c, /,
    ],
    [
      'a restart loses the promise',
      ["maxBal' = [maxBal EXCEPT ![n] = -1]", 'UNCHANGED votes'],
      /^no .*changes maxBal\[c\] from 0 to -1;.*IncreaseMaxBal\(c, /,
    ],
    [
      'a promise loses the votes',
      [hasVoted, 'k > maxBal[n]', "votes' = [votes EXCEPT ![n] = {}]", raise],
      /^no .*changes votes\[c\].*IncreaseMaxBal\(c, 1/,
    ],
    [
      'a promise is made for all',
      ["maxBal' = [m \\in Acceptor |-> k]", 'UNCHANGED votes'],
      /^no .*maxBal\[a\].*maxBal\[c\].*IncreaseMaxBal/,
    ],
    ['a promise is lowered', [raise, 'UNCHANGED votes'], /effect of IncreaseMaxBal\(c, 0\)/],
  ])('%s', async (_, conjuncts, message) => {
    for (const property of ['I!Spec', 'Spec', '\\A i \\in {1} : P(i)!Spec']) {
      const { counterexample } = await refine(conjuncts, property);
      expect(counterexample?.abstractStep?.message, property).toMatch(message);
    }
  });

  it('accepts the correct vote', async () => {
    expect((await refine([canVote, add, raise])).verdict).toBe('holds');
  });
});

describe('a false assumption of an instance', () => {
  const A = module(
    'A',
    "CONSTANT K VARIABLE x ASSUME Set == K\nIsBit == x \\in BOOLEAN\nNext == x' = ~x\nSpec == IsBit /\\ [][Next]_x",
  );
  const B = module('B', 'CONSTANT K VARIABLE x I == INSTANCE A\nSpec == I!Spec');
  const checkWith = (claim: string, K: string): Promise<CheckResult> =>
    check(
      { A, B, M: module('M', `CONSTANT K VARIABLE x\nS == x = TRUE /\\ [][x' = ~x]_x\n${claim}`) },
      `CONSTANT K = ${K} SPECIFICATION S PROPERTY Spec`,
    );

  it.each([
    'I == INSTANCE A Spec == I!Spec',
    'I == INSTANCE A Spec == [][I!Next]_x',
    'I == INSTANCE B Spec == I!Spec',
    'I(p) == INSTANCE A Spec == \\A p \\in {1} : I(p)!Spec',
    'Spec == LET I == INSTANCE A IN I!Spec',
    'INSTANCE A',
    'I == INSTANCE A Spec == []I!IsBit',
    "I == INSTANCE A ASSUME I!Set \\/ TRUE Spec == [][x' = ~x]_x",
  ])('fails %s', async (claim) => {
    expect((await checkWith(claim, 'FALSE')).violation).toEqual({
      kind: 'assumption',
      name: expect.stringContaining('Set of A'),
    });
    expect((await checkWith(claim, 'TRUE')).verdict).toBe('holds');
  });

  it.each([
    "I == INSTANCE A Spec == [][x' = ~x]_x",
    'I == INSTANCE A J == INSTANCE A WITH K <- TRUE Spec == J!Spec',
    'I(p) == INSTANCE A WITH K <- p Spec == I(TRUE)!Spec',
  ])('does not matter if the model does not use it: %s', async (claim) => {
    expect((await checkWith(claim, 'FALSE')).verdict).toBe('holds');
  });

  it('fails if the specification itself is that of the instance', async () => {
    const M = module(
      'M',
      'CONSTANTS Value, Acceptor, Quorum, Ballot VARIABLES votes, maxBal\nV == INSTANCE Voting S == V!Spec R == V!C!Spec',
    );
    expect((await check({ M }, paxosCfg('{a}, {b}'))).violation?.kind).toBe('assumption');
    expect((await check({ M }, paxosCfg())).verdict).toBe('holds');
  });
});
