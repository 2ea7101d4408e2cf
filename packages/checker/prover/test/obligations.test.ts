// Each obligation is decided with every hypothesis that any strategy may use. A false claim must leave an invalid one, so
// these tests fail if an obligation is missing, or if it assumes too much.
import type { Formula } from '@synod/compiler';
import { describe, expect, test } from 'vitest';
import { type Encoding, withEncoding } from '../dist/encode/encoding.js';
import { splitTheorem } from '../dist/proof/claim.js';
import { type Background, encodeConstants } from '../dist/proof/constants.js';
import { formulaObligations } from '../dist/proof/formula-obligations.js';
import type { Obligation, Problem } from '../dist/proof/obligation.js';
import { safetyObligations } from '../dist/proof/safety-obligations.js';
import type { SafetyClaim } from '../dist/session.js';
import { scriptOf } from '../dist/smt/script.js';
import { not } from '../dist/smt/term.js';
import { solve } from './small-solver.js';
import { moduleFile, sourceOf } from './support.js';

const { raw } = String;

function isValid(background: Background, obligation: Obligation): boolean {
  const { scenario, goal, lemmas = [], actionLemmas = [] } = obligation;
  const terms = [
    ...scenario.assumptions,
    ...scenario.hypotheses,
    ...scenario.path.guards,
    ...(obligation.extraHypotheses ?? []),
    ...(obligation.earlier ?? []),
    ...(obligation.definedness ?? []),
    obligation.inductionHypothesis ?? true,
    ...[...lemmas, ...actionLemmas]
      .filter(({ condition }) => condition === undefined || isValid(background, condition))
      .map(({ term }) => term),
    not(goal),
  ];
  const axioms = background.evaluator.encoding.axiomsFor(terms);
  return solve(scriptOf([...terms, ...axioms]).text()).status === 'unsat';
}

function invalidIn(build: (encoding: Encoding) => Problem): readonly Obligation[] {
  const uses = { sets: new Set<string>(), integers: new Set<string>(), finite: new Set<string>() };
  const { background, obligations } = withEncoding(uses, build);
  return obligations.filter((obligation) => !isValid(background, obligation));
}

type Goal = 'provedInvariants' | 'lemmas' | 'actionLemmas' | 'inductive' | 'implied' | 'initial' | 'steps';

/** The parts of a module with the variable x, and the goals, in TLA+. */
type Setup = Partial<Record<Goal | 'declarations' | 'premise' | 'init' | 'next', string>>;

/** The invalid obligations, each as its kind and its place: an action, or else the kind of its scenario. */
async function invalidSafety(setup: Setup): Promise<readonly string[]> {
  const { declarations = '', premise = 'TRUE', init = 'x = 0', next = 'UNCHANGED x', ...texts } = setup;
  const lines = [
    'VARIABLE x',
    declarations,
    `Next == ${next}`,
    raw`THEOREM (${premise}) /\ (${init}) /\ [][Next]_x => []TRUE`,
    ...Object.values(texts).map((text) => `THEOREM ${text}`),
  ];
  const { theory } = await sourceOf(moduleFile('M', lines.join('\n')));
  const [theorem, ...formulas] = theory.theorems.map(({ lower }) => lower());
  const [{ system }] = splitTheorem(theory, theorem as Formula) as [SafetyClaim];
  const given = Object.keys(texts).map((name, index) => {
    const formula = formulas[index];
    return [name, [/lemmas/i.test(name) ? { name, formula } : formula]] as const;
  });
  const goals = { provedInvariants: [], lemmas: [], actionLemmas: [], ...Object.fromEntries(given) };
  const invalid = invalidIn((encoding) =>
    safetyObligations(encodeConstants(encoding, theory, system.premises), system, {
      ...goals,
      hidden: new Map(),
    }),
  ).map(({ kind, scenario }) => `${kind} ${scenario.kind === 'step' ? scenario.path.label : scenario.kind}`);
  return [...new Set(invalid)];
}

const nat = raw`x \in Nat`;
const integer = raw`x \in Int`;

/** A name, the invalid obligation, a setup that has it, and the change that makes every obligation valid. */
type Case = readonly [string, string, Setup, Setup];

const safetyCases: Readonly<Record<string, readonly Case[]>> = {
  'an inductive invariant': [
    ['holds initially', 'holds initial', { inductive: nat, init: 'x = -1' }, { init: 'x = 1' }],
    [
      'holds in each branch of Init',
      'holds initial',
      { inductive: nat, init: raw`x = 0 \/ x = -1 \/ x = 1` },
      { init: raw`x = 0 \/ x = 2 \/ x = 1` },
    ],
    [
      'is not assumed initially',
      'holds initial',
      { inductive: raw`${nat} /\ x < 3`, init: raw`x \in 0..3` },
      { init: raw`x \in 0..2` },
    ],
    ['is preserved', 'holds Next', { inductive: nat, next: "x' = x - 1" }, { next: "x' = x + 1" }],
    [
      'is preserved by each action',
      'holds Down',
      {
        inductive: nat,
        declarations: "Up == x' = x + 1\nDown == x' = x - 1",
        next: raw`Up \/ Down \/ UNCHANGED x`,
      },
      { next: raw`Up \/ (x > 0 /\ Down) \/ UNCHANGED x` },
    ],
    [
      'is preserved by the ELSE branch',
      'holds Next',
      { inductive: nat, next: "IF x > 0 THEN x' = 0 ELSE x' = x - 1" },
      { next: "IF x = 0 THEN x' = 0 ELSE x' = x - 1" },
    ],
    [
      'is preserved for each witness',
      'holds Next',
      { inductive: nat, next: raw`\E d \in 0..2 : x' = x + 1 - d` },
      { next: raw`\E d \in 0..1 : x' = x + 1 - d` },
    ],
    [
      'has conjuncts that do not assume each other in the next state',
      'holds Next',
      { inductive: raw`${nat} /\ x < 3 /\ x + 1 < 4`, next: "x' = x + 1" },
      { next: raw`x < 2 /\ x' = x + 1` },
    ],
    [
      'has conjuncts with \\A and \\E that do not assume themselves',
      'holds Next',
      { inductive: raw`${nat} /\ \E a \in Nat : \A b \in 0..x : a + b < 3`, next: "x' = x + 1" },
      { next: raw`x < 2 /\ x' = x + 1` },
    ],
    [
      'does not give the next state its type',
      'defined Next',
      { inductive: nat, next: "x' = TRUE" },
      { next: "x' = 1" },
    ],
    [
      'does not bound an unassigned variable',
      'holds Next',
      { inductive: nat, next: 'x > 0' },
      { next: raw`x > 0 /\ x' = x` },
    ],
    [
      'may use a proved invariant, and must still be proved',
      'holds Next',
      { provedInvariants: integer, inductive: 'x # 1', next: "x' = x + 2" },
      { provedInvariants: nat },
    ],
    [
      'holds initially, also after a proved invariant',
      'holds initial',
      { provedInvariants: nat, inductive: 'x > 0' },
      { init: 'x = 1' },
    ],
    [
      'may use an ASSUME',
      'holds Next',
      { inductive: nat, declarations: 'CONSTANT N\nASSUME N \\in Int', next: "x' = x + N" },
      { declarations: 'CONSTANT N\nASSUME N \\in Nat' },
    ],
    [
      'may use a constant premise',
      'holds Next',
      { inductive: nat, declarations: 'CONSTANT N\nASSUME N \\in Int', next: "x' = x + N" },
      { premise: 'N > 0' },
    ],
  ],
  'a goal without induction': [
    [
      'follows from the proved invariants',
      'holds state',
      { provedInvariants: nat, implied: 'x > 0' },
      { implied: 'x > -1' },
    ],
    [
      'does not follow from Init',
      'holds state',
      { provedInvariants: nat, implied: raw`x >= 0 /\ x = 0` },
      { provedInvariants: raw`x \in {0}` },
    ],
    [
      'is checked initially',
      'holds initial',
      { provedInvariants: nat, initial: 'x = 1' },
      { initial: 'x = 0' },
    ],
    [
      'is checked in each step',
      'holds Next',
      { provedInvariants: nat, steps: "[x' > x]_x", next: raw`x' = x + 1 \/ x' = 0` },
      { next: raw`x' = x + 1 \/ x' = x` },
    ],
    [
      'is checked in a stuttering step',
      'holds stuttering',
      { provedInvariants: nat, steps: "x' > x", next: "x' = x + 1" },
      { steps: "[x' > x]_x" },
    ],
  ],
  'well-definedness is required': [
    [
      'of an ASSUME, which may use only those before it',
      'defined constants',
      { inductive: nat, declarations: 'CONSTANT N\nASSUME N \\in Nat\nASSUME 4 \\div N >= 0\nASSUME N > 0' },
      { declarations: 'CONSTANT N\nASSUME N \\in Nat\nASSUME N > 0\nASSUME 4 \\div N >= 0' },
    ],
    [
      'of Init',
      'defined constants',
      { inductive: integer, init: raw`\E d \in 0..2 : x = 4 \div d` },
      { init: raw`\E d \in 1..2 : x = 4 \div d` },
    ],
    [
      'of Next',
      'defined state',
      { inductive: integer, next: raw`x' = 4 \div x` },
      { next: raw`x > 0 /\ x' = 4 \div x` },
    ],
    [
      'of the invariant, which may use only the conjuncts before it',
      'defined state',
      { inductive: raw`${nat} /\ 4 \div x >= 0 /\ x > 0`, init: 'x = 1' },
      { inductive: raw`${nat} /\ x > 0 /\ 4 \div x >= 0` },
    ],
    [
      'of an implied invariant',
      'defined state',
      { provedInvariants: nat, implied: raw`4 \div x >= 0 /\ x >= 0` },
      { implied: raw`4 \div (x + 1) >= 0` },
    ],
    [
      'of an initial goal',
      'defined initial',
      { provedInvariants: nat, initial: raw`4 \div x >= 0`, init: raw`x \in 0..1` },
      { init: raw`x \in 1..2` },
    ],
    [
      'of an action property',
      'defined Next',
      { provedInvariants: nat, steps: raw`[4 \div x' >= 0]_x`, next: raw`x' \in 0..1` },
      { next: raw`x' \in 1..2` },
    ],
  ],
  'an inferred type': [
    // Only the inferred type makes this goal depend on Next.
    [
      'needs a well-defined Next, for an implied invariant',
      'defined state',
      { implied: integer, next: raw`x' = 4 \div x` },
      { next: raw`x > 0 /\ x' = 4 \div x` },
    ],
  ],
  // The lemmas are taken as proved, whether or not they are true.
  'a lemma': [
    [
      'keeps a premise that is not known',
      'holds state',
      { provedInvariants: nat, lemmas: 'x > 2 => x # 2', implied: 'x # 2' },
      { lemmas: `${nat} => x # 2` },
    ],
    [
      'is unusable where it is not well defined',
      'holds state',
      { provedInvariants: nat, lemmas: raw`4 \div x >= 0 /\ x # 2`, implied: 'x # 2' },
      { lemmas: raw`4 \div (x + 1) >= 0 /\ x # 2` },
    ],
    [
      'may be used for an action property',
      'holds Next',
      { provedInvariants: integer, next: raw`x' \in Int`, lemmas: 'x # 1', steps: "[x' # 0]_x" },
      { lemmas: 'x # 0' },
    ],
    [
      'about steps may be used in induction',
      'holds Next',
      { inductive: nat, next: raw`x' \in Int`, actionLemmas: "x' >= x - 1" },
      { actionLemmas: "x' >= x" },
    ],
    [
      'about steps is not defined thanks to the goal',
      'holds Next',
      {
        inductive: raw`${nat} /\ 4 \div (x + 1) \in Int`,
        next: raw`x' \in Int`,
        actionLemmas: raw`4 \div (x' + 1) >= 0 /\ x' >= x`,
      },
      { actionLemmas: raw`4 \div (x + 1) >= 0 /\ x' >= x` },
    ],
  ],
};

describe.for(Object.entries(safetyCases))('%s', ([, cases]) => {
  test.for(cases)('%s', async ([, invalid, setup, repair]) => {
    expect(await invalidSafety(setup)).toEqual([invalid]);
    expect(await invalidSafety({ ...setup, ...repair })).toEqual([]);
  });
});

test('each step must preserve an inferred type, even for a goal without induction', async () => {
  // The encoding gives `Tail(<<>>)` the length -1, which no sequence has.
  const setup = { implied: 'Len(x) >= 0', init: 'x = <<1>>' };
  expect(await invalidSafety({ ...setup, next: "x' = Tail(x)" })).toContain('shape Next');
  expect(await invalidSafety({ ...setup, next: raw`Len(x) > 0 /\ x' = Tail(x)` })).toEqual([]);
});

describe('a formula without temporal operators', () => {
  async function invalidKinds(formula: string): Promise<readonly string[]> {
    const { theory } = await sourceOf(moduleFile('M', `VARIABLE x\nTHEOREM ${formula}`));
    return theory.theorems.flatMap(({ lower }) =>
      invalidIn((encoding) =>
        formulaObligations(encodeConstants(encoding, theory, []), 'T', lower(), []),
      ).map(({ kind }) => kind),
    );
  }

  test.for([
    ['holds', raw`${nat} => x > 0`, raw`${nat} => x > -1`],
    ['holds', raw`${nat} => x > -1 /\ x # 2 /\ x # -1`, raw`${nat} => x > -1 /\ x # -2 /\ x # -1`],
    ['holds', raw`x = 1 \/ x = 0 \/ x = 2 => x > 0`, raw`x = 1 \/ x = 3 \/ x = 2 => x > 0`],
    ['holds', raw`${nat} => (x > 1 => x > 2)`, raw`${nat} => (x > 2 => x > 1)`],
    ['holds', raw`\A n \in {1, 0, 2} : x = n => x > 0`, raw`\A n \in {1, 3, 2} : x = n => x > 0`],
    ['holds', raw`\A m, n \in Nat : m <= n => m < n`, raw`\A m, n \in Nat : m < n => 0 < n`],
    ['holds', raw`${nat} /\ x' = x - 1 => (${nat})'`, raw`${nat} /\ x' = x + 1 => (${nat})'`],
    ['holds', raw`${nat} /\ x' = x + 1 => (x > 0 /\ x # 1)'`, raw`${nat} /\ x' = x + 1 => (x > 0 /\ x # 0)'`],
    ['holds', raw`${nat} => x' = x`, raw`${nat} /\ UNCHANGED x => x' = x`],
    ['defined', raw`${nat} /\ 4 \div x > 0 => x < 5`, raw`${nat} /\ 4 \div (x + 1) > 0 => x < 5`],
    ['defined', raw`${nat} => 4 \div x >= 0`, raw`${nat} /\ x > 0 => 4 \div x >= 0`],
    ['defined', raw`\A n \in 0..(4 \div 0) : n > 1 => n > 0`, raw`\A n \in 0..(4 \div 1) : n > 1 => n > 0`],
  ] as const)('has an invalid obligation `%s` in %s', async ([kind, wrong, right]) => {
    expect(await invalidKinds(wrong)).toEqual([kind]);
    expect(await invalidKinds(right)).toEqual([]);
  });
});
