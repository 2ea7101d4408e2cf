// How the results of obligations become the outcomes of theorems and the verdict, with a stand-in for Z3.
import { Checklist } from '@synod/checklist/internal';
import { describe, expect, test } from 'vitest';
import type { CrossCheckResult } from '../dist/cross-check.js';
import type { TheoremResult } from '../dist/index.js';
import { verdictOf } from '../dist/module.js';
import { discharge } from '../dist/proof/discharge.js';
import { formulaObligations } from '../dist/proof/formula-obligations.js';
import type { Obligation } from '../dist/proof/obligation.js';
import { selectTasks } from '../dist/select.js';
import { Session } from '../dist/session.js';
import type { Solver } from '../dist/smt/solver.js';
import { claimsOf, proveTheorem } from '../dist/theorem.js';
import { smallSolver, solve } from './small-solver.js';
import { moduleFile, sourceOf } from './support.js';

const { raw } = String;

/** x counts from 0 to 3. */
const counter = raw`VARIABLE x
Init == x = 0
Next == x < 3 /\ x' = x + 1
Spec == Init /\ [][Next]_x`;

interface Options {
  readonly definitions?: string;
  readonly solver?: Solver;
  readonly rounds?: number;
  readonly hints?: ReadonlyMap<string, string>;
  /** The result of the cross-check, by the index of the theorem. */
  readonly crossChecks?: readonly CrossCheckResult[];
}

/** Proves theorems in order, as T0, T1 and so on. */
async function run(formulas: readonly string[], options: Options = {}) {
  const { definitions = counter, solver = smallSolver(), hints = new Map(), crossChecks = [] } = options;
  const lines = [definitions, ...formulas.map((formula, index) => `THEOREM T${index} == ${formula}`)];
  const source = await sourceOf(moduleFile('M', lines.join('\n')));
  const queries: string[] = [];
  const session = new Session(source, {
    solver,
    rounds: options.rounds ?? 1,
    hints,
    recorded: new Map(),
    onProgress: () => {},
    onProved: (proved) => void queries.push(...proved.map(({ text }) => text)),
  });
  const checklist = new Checklist();
  const theorems: TheoremResult[] = [];
  for (const [index, task] of (await selectTasks(source, {})).entries()) {
    const result = crossChecks[index];
    const context = { session, checklist, inferenceConfig: undefined, crossCheck: result && (() => result) };
    theorems.push(await proveTheorem(context, task, claimsOf(source.theory, task)));
  }
  const conclusion = checklist.conclude();
  return {
    session,
    queries,
    theorems,
    outcomes: theorems.map(({ outcome }) => outcome),
    verdict: verdictOf(conclusion),
    waivers: conclusion.unchecked.flatMap(({ waiver }) => waiver ?? []),
  };
}

/** Proves what is true, but never finds a counterexample. */
function withoutModels(): Solver {
  const solver = smallSolver();
  return {
    ...solver,
    check: async (query) => {
      const result = await solver.check(query);
      return result.status === 'unsat' ? result : { status: 'unknown', values: [] };
    },
  };
}

const [holds, fails] = ['Spec => [](x <= 3)', 'Spec => [](x <= 2)'];
const unsupported = 'Spec => [](ENABLED Next)';
const liveness = 'Spec => <>(x = 3)';

describe('a false theorem fails, and its true twin is proved', () => {
  test.for([
    [fails, holds],
    ['Spec => [](x > 0)', 'Spec => [](x >= 0)'],
    [raw`Spec => [](x >= 0) /\ [](x <= 2)`, raw`Spec => [](x >= 0) /\ [](x <= 3)`],
    [raw`Spec => x = 1 /\ [](x <= 3)`, raw`Spec => x = 0 /\ [](x <= 3)`],
    [raw`Spec => [](x <= 3) /\ [][x' < x]_x`, raw`Spec => [](x <= 3) /\ [][x' > x]_x`],
    [raw`Spec => [](x <= 2) /\ [][x' > x]_x`, raw`Spec => [](x <= 3) /\ [][x' = x + 1]_x`],
    [raw`Spec => \A n \in {3, 2} : [](x <= n)`, raw`Spec => \A n \in {3, 4} : [](x <= n)`],
    ['Spec => [](x = 1 => [](x = 1))', 'Spec => [](x = 1 => [](x >= 1))'],
    [raw`x \in Nat => x > 0`, raw`x \in Nat => x >= 0`],
    [raw`\A n \in Nat : \E m \in Nat : m < n`, raw`\A n \in Nat : \E m \in Nat : m <= n`],
    [raw`x \in Nat => 4 \div x >= 0`, raw`x \in Nat => 4 \div (x + 1) >= 0`],
    [raw`(Init => x = 1) /\ (${holds})`, raw`(Init => x = 0) /\ (${holds})`],
  ] as const)('%s', async ([wrong, right]) => {
    expect(await run([wrong])).toMatchObject({ outcomes: ['failed'], verdict: 'failed' });
    expect(await run([right])).toMatchObject({ outcomes: ['proved'], verdict: 'proved' });
  });
});

describe('the worst result decides', () => {
  test.for([
    [[holds, holds], 'proved'],
    [[holds, liveness], 'proved'],
    [[holds, unsupported], 'unknown'],
    [[unsupported, holds], 'unknown'],
    [[liveness, unsupported], 'unknown'],
    [[holds, fails], 'failed'],
    [[fails, holds], 'failed'],
    [[unsupported, fails], 'failed'],
  ] as const)('%j is %s, as theorems or as conjuncts', async ([formulas, verdict]) => {
    expect(await run(formulas)).toMatchObject({ verdict });
    const conjunction = formulas.map((formula) => `(${formula})`).join(raw` /\ `);
    expect(await run([conjunction])).toMatchObject({ outcomes: [verdict], verdict });
  });

  test.for([
    [holds, 'proved', []],
    [raw`Spec => [](x <= 3) /\ <>(x = 4)`, 'proved', []],
    ['Spec => x = 0', 'unknown', ['initial-states-only']],
  ] as const)('%s is %s, with the doubts %j', async ([formula, verdict, waivers]) => {
    expect(await run([formula])).toMatchObject({ verdict, waivers });
  });
});

test.for([
  [holds, []],
  [raw`Spec => [](x <= 3) /\ <>(x = 3)`, ['<>(x = 3)']],
  [raw`Spec => \A n \in {3} : [](x <= n) /\ <>(x = n)`, ['<>(x = n)']],
  [raw`Spec => LET n == 3 IN [](x <= n) /\ <>(x = n)`, ['<>(x = n)']],
] as const)('%s is proved without its liveness conjuncts %j', async ([formula, conjuncts]) => {
  expect((await run([formula])).theorems).toMatchObject([
    {
      outcome: 'proved',
      hasLiveness: conjuncts.length > 0,
      skipped: conjuncts.map((text) => ({ formula: text })),
    },
  ]);
});

test('a theorem fails even if the smallest models have no counterexample', async () => {
  // The premise needs z >= 3. A literal above 1 would extend the integers of the smallest models.
  const premise = raw`x \in Nat /\ y \in Nat /\ z \in Nat /\ 0 < x /\ x < y /\ y < z`;
  const options = { definitions: 'VARIABLES x, y, z' };
  expect(await run([`${premise} => z < x`], options)).toMatchObject({ verdict: 'failed' });
  expect(await run([`${premise} => x < z`], options)).toMatchObject({ verdict: 'proved' });
});

describe('only `unsat` is a proof', () => {
  test('a goal that is neither proved nor refuted leaves the verdict unknown', async () => {
    const solver = withoutModels();
    expect(await run([holds], { solver })).toMatchObject({ verdict: 'proved' });
    // The first has a single goal, and the second has several that are first tried in one query.
    for (const formula of [
      fails,
      raw`Spec => [](x >= 0 /\ x <= 2 /\ x <= 3)`,
      raw`x \in Nat => 4 \div x >= 0`,
    ])
      expect(await run([formula], { solver })).toMatchObject({ outcomes: ['unknown'], verdict: 'unknown' });
  });

  test('a query that one round leaves undecided is retried in the next', async () => {
    const small = smallSolver();
    const solver: Solver = {
      ...small,
      check: async (query) => {
        const result = await small.check(query);
        return result.status === 'unsat' && query.seed === 0 ? { status: 'unknown', values: [] } : result;
      },
    };
    expect(await run([holds], { solver })).toMatchObject({ verdict: 'unknown' });
    expect(await run([holds], { solver, rounds: 2 })).toMatchObject({ verdict: 'proved' });
  });

  test('the queries that a proof rests on are handed out, and each is unsatisfiable', async () => {
    const { queries } = await run([holds]);
    expect(new Set(queries.map((text) => solve(text).status))).toEqual(new Set(['unsat']));
    expect((await run([fails])).queries).toEqual([]);
  });

  test('a recorded strategy is tried, not trusted', async () => {
    const hints = new (class extends Map<string, string> {
      override get = (): string => 'all, round 1';
    })();
    expect(await run([fails], { hints })).toMatchObject({ verdict: 'failed' });
    expect(await run([holds], { hints })).toMatchObject({ verdict: 'proved' });
  });

  test.for([
    [raw`ASSUME N \in Nat /\ N < 0`, 'x = N', 'unknown'],
    [raw`ASSUME N \in Nat`, raw`x = N /\ x < 0`, 'unknown'],
    [raw`ASSUME N \in Nat`, 'x = N', 'proved'],
  ] as const)('with %s and the initial predicate %s, the verdict is %s', async ([assume, init, verdict]) => {
    const definitions = `${counter}\nCONSTANT N\n${assume}`;
    expect(await run([raw`${init} /\ [][Next]_x => [](x >= 0)`], { definitions })).toMatchObject({ verdict });
  });
});

describe('a later theorem', () => {
  test.for([
    [fails, 'Spec => [](x # 3)'],
    ["Spec => [][x' < 3]_x", fails],
    [raw`x \in Nat => x > 0`, raw`x \in Nat => x # 0`],
  ] as const)('does not assume the failed or unproved %s', async (formulas) => {
    expect(await run(formulas)).toMatchObject({ outcomes: ['failed', 'failed'] });
    expect(await run(formulas, { solver: withoutModels() })).toMatchObject({
      outcomes: ['unknown', 'unknown'],
    });
  });

  // `x # 2` is true, but not inductive: it needs `x # 1` or `x = 0`.
  const stuck = raw`VARIABLE x
Init == x = 0
Next == x = 1 /\ x' = 2
Spec == Init /\ [][Next]_x`;
  const needsHelp = 'Spec => [](x # 2)';

  test('uses an invariant that was proved before it', async () => {
    const helper = 'Spec => [](x # 1)';
    const options = { definitions: stuck };
    expect(await run([helper, needsHelp], options)).toMatchObject({ outcomes: ['proved', 'proved'] });
    expect(await run([needsHelp, helper], options)).toMatchObject({
      theorems: [{ outcome: 'failed', counterexample: { kind: 'induction' } }, { outcome: 'proved' }],
    });
  });

  test.for(['TypeOK', 'Inv'])('uses the definition %s only if it can be proved', async (name) => {
    const withDefinition = (set: string) =>
      run([needsHelp], { definitions: `${stuck}\n${name} == x \\in ${set}` });
    expect(await withDefinition('{3}')).toMatchObject({ verdict: 'failed' });
    expect(await withDefinition('{0}')).toMatchObject({ verdict: 'proved' });
  });

  test.for([
    ['initial predicate', raw`x = 4 /\ [][Next]_x => [](x <= 3)`, holds, holds],
    ['next-state action', raw`Init /\ [][x' = x + 1]_x => [](x <= 3)`, holds, holds],
    [
      'action, for an action property',
      raw`Init /\ [][x' = x - 1]_x => [](x >= 0)`,
      "Spec => [][x' > x]_x",
      'Spec => [](x >= 0)',
    ],
    ['premise', 'Spec => [](x <= N)', raw`N >= 3 /\ Spec => [](x <= N)`, raw`Spec /\ N >= 4 => [](x <= N)`],
  ] as const)('does not use what was proved with another %s', async ([, wrong, first, right]) => {
    const options = { definitions: `${counter}\nCONSTANT N\nASSUME N \\in Nat` };
    expect(await run([first, wrong, right], options)).toMatchObject({
      outcomes: ['proved', 'failed', 'proved'],
    });
  });

  test('does not use a proof that the cross-check contradicts', async () => {
    const formulas = ['Spec => [](x # 1)', needsHelp];
    const violated = { kind: 'violated', diagnosis: { outcome: 'failed' } } as const;
    expect(await run(formulas, { definitions: stuck, crossChecks: [violated] })).toMatchObject({
      outcomes: ['failed', 'failed'],
    });
    const held = { kind: 'held', states: 1 } as const;
    expect(await run(formulas, { definitions: stuck, crossChecks: [held] })).toMatchObject({
      verdict: 'proved',
    });
  });
});

test.for(['lemmas', 'actionLemmas'])('one of the %s is assumed only if it is well defined', async (kind) => {
  const { session } = await run([], { solver: withoutModels() });
  const formula = await session.source.theory.parse(raw`x \in Nat => x > 0`);
  const problem = session.encode([], (background) => formulaObligations(background, 'T', formula, []));
  const [obligation] = problem.obligations as [Obligation];
  const outcomeWith = async (isDefined: boolean): Promise<string> => {
    const lemma = { name: 'L', term: obligation.goal, condition: { ...obligation, goal: isDefined } };
    const obligations = [{ ...obligation, [kind]: [lemma] }];
    return (await discharge({ ...problem, obligations }, { ...session.options, name: 'T' })).kind;
  };
  expect(await outcomeWith(false)).toBe('open');
  expect(await outcomeWith(true)).toBe('proved');
});

test('contradictory guards prove only the obligations of their own scenario', async () => {
  const { session } = await run([], { solver: withoutModels() });
  const formula = await session.source.theory.parse(raw`x \in Nat => x > 0`);
  const problem = session.encode([], (background) => formulaObligations(background, 'T', formula, []));
  const [wrong] = problem.obligations as [Obligation];
  const { scenario } = wrong;
  const dead = { ...wrong, scenario: { ...scenario, path: { ...scenario.path, guards: [false] } } };
  const outcomeOf = async (...obligations: Obligation[]): Promise<string> =>
    (await discharge({ ...problem, obligations }, { ...session.options, name: 'T' })).kind;
  expect(await outcomeOf(dead, { ...dead })).toBe('proved');
  expect(await outcomeOf(dead, wrong, { ...wrong })).toBe('open');
});

test('a cross-check that finds nothing does not prove a theorem', async () => {
  const options = { solver: withoutModels(), crossChecks: [{ kind: 'held', states: 4 }] } as const;
  expect(await run([fails], options)).toMatchObject({ verdict: 'unknown' });
  expect(await run([holds], options)).toMatchObject({ verdict: 'proved' });
});

test('[](P => []Q) needs more than Q in the state after P', async () => {
  expect(await run(['Spec => [](x = 0 => [](x <= 1))'])).toMatchObject({ verdict: 'unknown' });
  expect(await run(['Spec => [](x = 0 => [](x <= 3))'])).toMatchObject({ verdict: 'proved' });
});

test('a variable that the subscript omits may change in any step', async () => {
  const definitions = raw`VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x' = x + 1 /\ y' = y`;
  const withSubscript = (subscript: string) =>
    run([raw`Init /\ [][Next]_${subscript} => [](y = 0)`], { definitions });
  expect(await withSubscript('x')).toMatchObject({ verdict: 'unknown' });
  expect(await withSubscript('<<x, y>>')).toMatchObject({ verdict: 'proved' });
});

test('a behaviour that another temporal premise may exclude is no counterexample', async () => {
  expect(await run([raw`Spec /\ <>[](x = 0) => [](x <= 2)`])).toMatchObject({ verdict: 'unknown' });
  expect(await run([raw`Spec /\ WF_x(Next) => [](x <= 2)`])).toMatchObject({ verdict: 'failed' });
});

describe('side conditions', () => {
  test('[](P => []Q) needs a step that preserves one of them, and not only one step from P to Q', async () => {
    expect((await run(['Spec => [](x = 3 => [](x = 3))'])).outcomes).toEqual(['proved']);
    expect((await run([raw`Spec => [](x = 1 => [](x \in {1, 2}))`])).outcomes).toEqual(['unknown']);
  });

  test('a variable that Init does not assign can have any value', async () => {
    const definitions = raw`VARIABLES x, y
Init == x = 0
Spec == Init /\ [][UNCHANGED <<x, y>>]_<<x, y>>`;
    expect((await run(['Spec => [](x = 0)'], { definitions })).outcomes).toEqual(['proved']);
    expect((await run([raw`Spec => [](x = 0 /\ y = 0)`], { definitions })).outcomes).not.toEqual(['proved']);
  });

  test('a premise under a quantifier can give a variable its value', async () => {
    expect((await run([raw`\A k \in 0..2 : x = k => x + 1 <= 3`])).outcomes).toEqual(['proved']);
    expect((await run([raw`\A k \in 0..3 : x = k => x + 1 <= 3`])).outcomes).toEqual(['failed']);
  });
});
