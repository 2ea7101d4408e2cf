import { key, mapping, modelValue, set, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { loadSpec, moduleOf, paxosOneConstants } from '../../test/support.js';
import { type Conjunct, type Evaluator, evaluator, type State } from '../index.js';

const [a1, v1, None] = ['a1', 'v1', 'None'].map(modelValue) as [symbol, symbol, symbol];

/** A state of Paxos with one acceptor. */
function paxosState(maxBal: number, maxVBal: number, maxVal: TlaValue, msgs: readonly TlaValue[]): State {
  return {
    maxBal: mapping([[a1, maxBal]]),
    maxVBal: mapping([[a1, maxVBal]]),
    maxVal: mapping([[a1, maxVal]]),
    msgs: set(msgs),
  };
}

/** Formats conjuncts as `line: text {bindings} (note)`, with their causes indented below them. */
function lines(conjuncts: readonly Conjunct[], indent = ''): string[] {
  return conjuncts.flatMap(({ place, text, bindings, note, because }) => [
    `${indent}${place.line}: ${text} {${Object.entries(bindings)
      .map(([name, value]) => `${name} = ${key(value)}`)
      .join(', ')}}${note === undefined ? '' : ` (${note})`}`,
    ...lines(because, `${indent}  `),
  ]);
}

function failingConjuncts(
  spec: Evaluator,
  action: string,
  parameters: readonly TlaValue[],
  before: State,
  after: State,
): string[] {
  const explanation = spec.explainStep(action, parameters, before, after);
  return explanation.holds ? ['holds'] : lines(explanation.conjuncts);
}

const m1a = { type: '1a', bal: 0 };
const m2a = { type: '2a', bal: 0, val: v1 };
const m2b = { type: '2b', acc: a1, bal: 0, val: v1 };
const vote: readonly [State, State] = [
  paxosState(0, -1, None, [m1a, m2a]),
  paxosState(0, 0, v1, [m1a, m2a, m2b]),
];

describe('explaining a step of Paxos', () => {
  it('accepts a valid step', async () => {
    const spec = evaluator(await loadSpec('Paxos'), 'Paxos', paxosOneConstants);
    expect(failingConjuncts(spec, 'Phase2b', [a1], ...vote)).toEqual(['holds']);
  });

  it('names exactly the guard that was changed', async () => {
    const modules = await loadSpec('Paxos', (_, text) =>
      text.replace('m.bal >= maxBal[a]\n      /\\ maxBal', 'm.bal > maxBal[a]\n      /\\ maxBal'),
    );
    const spec = evaluator(modules, 'Paxos', paxosOneConstants);
    const explanation = spec.explainStep('Phase2b', [a1], ...vote);
    expect(explanation.holds).toBe(false);
    expect(explanation).toMatchObject({
      conjuncts: [
        {
          text: 'm.bal > maxBal[a]',
          place: { file: 'specs/Paxos.tla', line: 117, column: 10 },
          bindings: { a: a1, m: m2a },
          because: [],
        },
      ],
    });
    expect(explanation).toHaveProperty('conjuncts.length', 1);
  });

  it.each([
    ['maxVBal EXCEPT ![a] = m.bal', 'maxVBal EXCEPT ![a] = -1', 119],
    ['m.type = "2a"\n      /\\ m.bal >=', 'm.type = "2b"\n      /\\ m.bal >=', 116],
    ['acc |-> a, bal |-> m.bal, val |-> m.val])', 'acc |-> a, bal |-> 1, val |-> m.val])', 121],
  ])('names the conjunct in which %s was changed to %s', async (from, to, line) => {
    const modules = await loadSpec('Paxos', (_, text) => text.replace(from, to));
    const explanation = evaluator(modules, 'Paxos', paxosOneConstants).explainStep('Phase2b', [a1], ...vote);
    expect(explanation).toMatchObject({ holds: false, conjuncts: [{ place: { line } }] });
    expect(explanation).toHaveProperty('conjuncts.length', 1);
  });

  it('names the quantifier whose set is empty', async () => {
    const spec = evaluator(await loadSpec('Paxos'), 'Paxos', paxosOneConstants);
    const start = paxosState(-1, -1, None, []);
    expect(failingConjuncts(spec, 'Phase1b', [a1], start, start)).toEqual([
      '81: \\E m \\in msgs {a = a1} (msgs is empty)',
    ]);
  });

  it('names an operator call, with the failing conjunct of its body below it', async () => {
    const spec = evaluator(await loadSpec('Paxos'), 'Paxos', paxosOneConstants);
    const start = paxosState(-1, -1, None, []);
    expect(failingConjuncts(spec, 'Phase1a', [0], start, start)).toEqual([
      '73: Send([type |-> "1a", bal |-> b]) {b = 0}',
      '  67: msgs\' = msgs \\cup {m} {m = [bal |-> 0, type |-> "1a"]} (left is {}, right is {[bal |-> 0, type |-> "1a"]})',
    ]);
  });

  it('names the variables that violate UNCHANGED, and the witness that violates ~ \\E', async () => {
    const spec = evaluator(await loadSpec('Paxos'), 'Paxos', paxosOneConstants);
    const [before, after] = vote;
    expect(
      failingConjuncts(spec, 'Phase2a', [0, v1], before, { ...after, msgs: before['msgs'] ?? [] }),
    ).toEqual([
      '96: ~ \\E m \\in msgs : m.type = "2a" /\\ m.bal = b {b = 0, v = v1, m = [bal |-> 0, type |-> "2a", val |-> v1]}',
      '102: \\E m \\in Q1b {b = 0, v = v1, Q = {a1}, a = a1} (Q1b is empty)',
      '108: UNCHANGED <<maxBal, maxVBal, maxVal>> {b = 0, v = v1} (maxVBal changes, maxVal changes)',
    ]);
  });

  it('covers every disjunct of Next', async () => {
    const spec = evaluator(await loadSpec('Paxos'), 'Paxos', paxosOneConstants);
    const [before] = vote;
    const explanation = spec.explainStep('Next', [], before, { ...before, msgs: set([]) });
    const named = explanation.holds ? [] : explanation.conjuncts.map(({ text }) => text);
    expect(named).toEqual(['Phase1a(b)', 'Phase2a(b, v)', 'Phase1b(a)', 'Phase2b(a)']);
  });
});

describe('explaining a formula', () => {
  const state = { x: 1, y: [2, 3] };
  const explainFormula = async (formula: string, units = ''): Promise<string[]> => {
    const spec = await moduleOf(`${units}${units === '' ? '' : '\n'}D ==\n  ${formula}`);
    const { holds, conjuncts } = spec.explainValue('D', state);
    return [String(holds), ...lines(conjuncts)];
  };

  it.each<readonly [string, readonly string[]]>([
    ['x = 2', ['false', '6: x = 2 {} (left is 1, right is 2)']],
    ['/\\ x = 1\n  /\\ x > 1\n  /\\ y[1] = 2', ['false', '7: x > 1 {}']],
    [
      '/\\ x = 2\n  /\\ y[9] = 1\n  /\\ x < 1',
      ['false', '6: x = 2 {} (left is 1, right is 2)', '8: x < 1 {}'],
    ],
    ['x > 1 \\/ x < 1', ['false', '6: x > 1 {}', '6: x < 1 {}']],
    ['x > 1 \\/ x = 1', ['true', '6: x = 1 {}']],
    ['\\A a \\in 1..3, b \\in {2} : a < b', ['false', '6: a < b {a = 2, b = 2}']],
    ['\\A a \\in 1..3 : a > 0', ['true', '6: \\A a \\in 1..3 {}']],
    ['\\A a \\in {} : a > 0', ['true', '6: \\A a \\in {} {} ({} is empty)']],
    ['\\E a \\in 1..3 : a > 5 /\\ a > 2', ['false', '6: a > 5 {a = 3}']],
    ['\\E a \\in 1..3 : a > 0 /\\ a > 2 /\\ a < 0', ['false', '6: a < 0 {a = 3}']],
    ['\\E a \\in 1..3 : a > 1 /\\ a > 0', ['true', '6: a > 1 {a = 2}', '6: a > 0 {a = 2}']],
    ['\\E a \\in 1..20000 : a = 15000', ['true', '6: a = 15000 {a = 15000}']],
    // A `\A` that partly holds ranks no closer to TRUE than one that does not hold at all.
    [
      '\\E a \\in 1..2 : IF a = 2 THEN x = 1 /\\ a = 5 ELSE \\A b \\in {3} : x = 1 /\\ b = 4',
      ['false', '6: a = 5 {a = 2} (left is 2, right is 5)'],
    ],
    ['x = 1 => y[1] = 5', ['false', '6: x = 1 => y[1] = 5 {} (left is 2, right is 5)']],
    ['x = 1 => /\\ x > 0\n          /\\ y[1] = 5', ['false', '7: y[1] = 5 {} (left is 2, right is 5)']],
    ['x = 2 => FALSE', ['true', '6: x = 2 => FALSE {}']],
    ['IF x = 1 THEN x > 5 ELSE TRUE', ['false', '6: x > 5 {}']],
    ['LET a == x + 1 IN a > 5', ['false', '6: a > 5 {}']],
    ['~ (x = 1)', ['false', '6: ~ (x = 1) {}']],
    ['x > 1 \\* not so', ['false', '6: x > 1 {}']],
  ])('%s', async (formula, expected) => {
    expect(await explainFormula(formula)).toEqual(expected);
  });

  it('descends into definitions', async () => {
    expect(await explainFormula('Op(x) /\\ Zero', 'Op(a) == a > 0 /\\ a > 1\nZero == x = 0')).toEqual([
      'false',
      '8: Op(x) {}',
      '  5: a > 1 {a = 1}',
      '8: Zero {}',
      '  6: x = 0 {} (left is 1, right is 0)',
    ]);
  });

  it('does not descend into library modules', async () => {
    const spec = await moduleOf('D == (1 :> 2) \\sqsubseteq (1 :> 1)', {}, 'Integers, TLC, Bags');
    expect(lines(spec.explainValue('D', state).conjuncts)).toEqual(['5: (1 :> 2) \\sqsubseteq (1 :> 1) {}']);
  });

  it('breaks a tie in favour of the witness that fails at a later conjunct', async () => {
    const spec = await moduleOf('D == \\E a \\in 1..2 : (a = 2) /\\ (a = 3) /\\ (a # 2)');
    expect(lines(spec.explainValue('D', state).conjuncts)).toEqual([
      '5: (a = 3) {a = 2} (left is 2, right is 3)',
      '5: (a # 2) {a = 2}',
    ]);
  });

  it.each([
    '\\A d \\in c..3 : d = 0',
    '\\A e \\in {1} : \\A d \\in c..3 : d = 0',
    '~ \\E d \\in c..3 : d # 0',
    'c > 0 => c > 0 /\\ \\A d \\in c..3 : d = 0',
  ])('then prefers the witness with the fewest counterexamples: %s', async (body) => {
    const spec = await moduleOf(`D == \\E c \\in 1..3 : ${body}`);
    expect(spec.explainValue('D', state).conjuncts).toMatchObject([{ bindings: { c: 3, d: 3 } }]);
  });

  it('ignores an error beyond the first counterexample', async () => {
    const spec = await moduleOf('D == \\E c \\in 1..2 : \\A d \\in c..9 : y[d] = 0');
    expect(spec.explainValue('D', state).conjuncts).toMatchObject([{ bindings: { c: 1, d: 1 } }]);
  });

  it('blames the vote that a leader ignored, and not the one that it adopted', async () => {
    const spec = evaluator(await loadSpec('Voting'), 'Voting', {
      Acceptor: set([1, 2]),
      Quorum: set([set([1, 2])]),
      Value: set(['tea', 'milk']),
      Ballot: set([0, 1, 2]),
    });
    const votes = [set([[1, 'milk']]), set([[0, 'tea']])];
    const { conjuncts } = spec.explainGuards('VoteFor', [1, 2, 'tea'], { votes, maxBal: [2, 2] });
    expect(lines(conjuncts).at(-1)).toContain('~ VotedFor(a, b, v) {a = 1, b = 1, v = "milk"}');
  });
});

describe('instances, operator arguments, ENABLED and recursion', () => {
  const counter = `---- MODULE Counter ----
EXTENDS Naturals
CONSTANT Step
VARIABLE count
Up == /\\ count < 5
      /\\ count' = count + Step
====`;
  const units = `Next(v) == v' = v + 1 /\\ y' = 0
Up(n) == Next(x + n)
I(s) == INSTANCE Counter WITH count <- x * 10, Step <- s
Both(P(_), a) == P(a) /\\ P(a + 1)
Twice == Both(LAMBDA a : a > x, 1)
Far == /\\ x > 3
       /\\ x' = x
       /\\ y' = y
Can == ENABLED Far
RECURSIVE Below(_, _)
Below(s, n) == s = <<>> \\/ (Head(s) < n /\\ Below(Tail(s), n))
All == Below(<<1, 5>>, 4)
Then == (x' = x + 1 /\\ UNCHANGED y) \\cdot (x' = x * 2 /\\ UNCHANGED y)`;
  const [before, after] = [
    { x: 1, y: 2 },
    { x: 2, y: 3 },
  ];

  it.each<readonly [string, readonly TlaValue[], readonly string[]]>([
    ['Up', [1], ['6: Next(x + n) {n = 1}', "  5: y' = 0 {v = 2} (left is 3, right is 0)"]],
    ['I!Up', [3], ['5: count < 5 {I!s = 3}', "6: count' = count + Step {I!s = 3} (left is 20, right is 13)"]],
    ['Then', [], ["17: (x' = x + 1 /\\ UNCHANGED y) \\cdot (x' = x * 2 /\\ UNCHANGED y) {}"]],
  ])('%s is explained in a step', async (action, parameters, expected) => {
    const spec = await moduleOf(units, { Counter: counter });
    expect(failingConjuncts(spec, action, parameters, before, after)).toEqual(expected);
  });

  it.each<readonly [string, readonly string[]]>([
    ['Twice', ['9: Both(LAMBDA a : a > x, 1) {}', '  8: P(a) {a = 1}']],
    ['Can', ['13: ENABLED Far {}', '  13: Far {}', '    10: x > 3 {}']],
    [
      'All',
      [
        '16: Below(<<1, 5>>, 4) {}',
        '  15: s = <<>> {s = <<1, 5>>, n = 4} (left is <<1, 5>>, right is <<>>)',
        '  15: Below(Tail(s), n) {s = <<1, 5>>, n = 4}',
        '    15: s = <<>> {s = <<5>>, n = 4} (left is <<5>>, right is <<>>)',
        '    15: Head(s) < n {s = <<5>>, n = 4}',
      ],
    ],
  ])('%s is explained in a state', async (name, expected) => {
    const spec = await moduleOf(units, { Counter: counter });
    expect(lines(spec.explainValue(name, before).conjuncts)).toEqual(expected);
  });

  it('evaluates action composition over a step', async () => {
    const spec = await moduleOf(units, { Counter: counter });
    expect([3, 4].map((x) => spec.holds('Then', [], before, { x, y: 2 }))).toEqual([false, true]);
  });
});

describe('the guards of an action', () => {
  it('hold if the action is enabled', async () => {
    const spec = evaluator(await loadSpec('Paxos'), 'Paxos', paxosOneConstants);
    expect(spec.explainGuards('Phase1b', [a1], paxosState(-1, -1, None, [m1a])).holds).toBe(true);
  });

  it('are named if false, with the closest witness', async () => {
    const spec = evaluator(await loadSpec('Paxos'), 'Paxos', paxosOneConstants);
    const { holds, conjuncts } = spec.explainGuards('Phase1b', [a1], paxosState(0, -1, None, [m1a]));
    expect(holds).toBe(false);
    expect(conjuncts.map(({ text, bindings }) => [text, bindings['m']])).toEqual([
      ['m.bal > maxBal[a]', m1a],
    ]);
  });

  it('report an empty quantifier domain', async () => {
    const spec = evaluator(await loadSpec('Paxos'), 'Paxos', paxosOneConstants);
    const { conjuncts } = spec.explainGuards('Phase1b', [a1], paxosState(-1, -1, None, []));
    expect(conjuncts.map(({ text, note }) => [text, note])).toEqual([['\\E m \\in msgs', 'msgs is empty']]);
  });

  it('treat conditions on the next state as true, even under ~ and =>', async () => {
    const text = "A == /\\ x > 1\n     /\\ ~ (x' = 5)\n     /\\ x' > 7 => x = 2\n     /\\ UNCHANGED x\n";
    const spec = await moduleOf(text);
    expect(spec.explainGuards('A', [], { x: 2, y: 0 }).holds).toBe(true);
    expect(spec.explainGuards('A', [], { x: 1, y: 0 }).conjuncts.map((conjunct) => conjunct.text)).toEqual([
      'x > 1',
    ]);
  });
});
