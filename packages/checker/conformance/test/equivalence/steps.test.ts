import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { count, counterModule, outcome, writeModule } from './module.js';

const counter = { initial: { n: 0 }, reduce: count };

it('passes a correct reducer, and prints nothing', async () => {
  const report = await assertEquivalent(
    writeModule(`${counterModule}\nSmall == n < 4`, 'INVARIANT Small'),
    counter,
  );
  expect(report).toMatchObject({
    states: 4,
    transitions: 6,
    programStates: 4,
    invariants: ['Small'],
    unchecked: [],
  });
  expect(console.warn).not.toHaveBeenCalled();
});

it('sends a parameter that is forbidden in every state, and explains the failure', async () => {
  const module = writeModule(
    String.raw`CONSTANTS User, Admin VARIABLE status
Init == status = "draft"
Submit(u) == status = "draft" /\ status' = "submitted"
Approve(u) == u \in Admin /\ status = "submitted" /\ status' = "approved"
Next == \E u \in User : Submit(u) \/ Approve(u)`,
    'CONSTANTS User = {admin, guest} Admin = {admin}',
  );
  const check = (approvers: unknown[]) =>
    assertEquivalent(module, {
      initial: { status: 'draft' },
      reduce(state, { type, u }) {
        if (type === 'Submit') return state.status === 'draft' ? { status: 'submitted' } : state;
        return state.status === 'submitted' && approvers.includes(u) ? { status: 'approved' } : state;
      },
    });
  expect(await outcome(check(['admin']))).toBe('passed');
  expect((await outcome(check(['admin', 'guest']))).replaceAll(/\S*M\.tla/g, 'M.tla')).toMatchInlineSnapshot(`
    "diverges: M.tla: the program takes the step Approve(guest), which the model does not have here

    events:
      1. { type: 'Submit', u: 'admin' }
      2. { type: 'Approve', u: 'guest' }

    state before the last event:
      { status: 'submitted' }

    - specification
    + program

      {
    -   status: 'submitted',
    +   status: 'approved',
      }

    false conjunct: u \\in Admin  at M.tla:6
          u: guest"
  `);
});

it('matches an unchanged state with a disabled step and with a stuttering step, but not with a real one', async () => {
  const module = writeModule(String.raw`VARIABLE status
Init == status = "sent"
Deliver == status = "sent" /\ status' = "unread"
Read == status # "sent" /\ status' = "read"
Next == Deliver \/ Read`);
  const check = (table: Record<string, string>) =>
    assertEquivalent(module, {
      initial: { status: 'sent' },
      reduce: ({ status }, { type }) => ({ status: table[`${type} ${status}`] ?? status }),
    });
  expect(await outcome(check({ 'Deliver sent': 'unread', 'Read unread': 'read' }))).toBe('passed');
  expect(await outcome(check({ 'Deliver sent': 'unread' }))).toMatch(
    /^diverges.*ignores Read.*false conjunct: status' = "read"/s,
  );
});

it('sends the actions that Next chooses, and neither their groups nor their helpers', async () => {
  const module = writeModule(String.raw`VARIABLE n
Init == n = 0
Set(to) == n' = to
Raise(u) == (u = "admin" \/ n > 5) /\ IF n = 0 THEN Set(n + 1) ELSE Set(n)
Reset == Set(0)
User(u) == n < 9 /\ (Raise(u) \/ Reset)
Next == \E u \in {"admin", "guest"} : User(u)`);
  const check = (admins: unknown[]) =>
    assertEquivalent(module, {
      initial: { n: 0 },
      reduce: ({ n }, { type, u }) => ({ n: type === 'Reset' ? 0 : admins.includes(u) ? 1 : n }),
    });
  expect(await outcome(check(['admin']))).toBe('passed');
  expect(await outcome(check(['admin', 'guest']))).toContain('takes the step Raise("guest")');
});

it('names a guard that is in Next', async () => {
  const module = writeModule(String.raw`VARIABLE n Init == n = 0 Up == n' = n + 1 Next == n < 2 /\ Up`);
  const upTo = (max: number) =>
    assertEquivalent(module, { initial: { n: 0 }, reduce: ({ n }) => ({ n: Math.min(max, n + 1) }) });
  expect(await outcome(upTo(2))).toBe('passed');
  expect(await outcome(upTo(3))).toContain('false conjunct: n < 2');
});

it('compares the initial states in both directions', async () => {
  const module = writeModule(counterModule.replace('n = 0', String.raw`n \in 0..1`));
  const from = (...starts: number[]) =>
    outcome(assertEquivalent(module, { initialStates: starts.map((n) => ({ n })), reduce: count }));
  expect(await from(1, 0, 1)).toBe('passed');
  expect(await from(0)).toContain('lacks an initial state');
  expect(await from()).toContain('lacks an initial state');
  expect(await from(0, 1, 2)).toContain(String.raw`false conjunct: n \in 0..1`);
});

it('agrees with the definition on random nondeterministic programs with hidden state', async () => {
  const allowed: Record<string, number[][]> = { A: [[1], [1, 2], [2]], B: [[], [0, 2], [0]] };
  const module = writeModule(String.raw`VARIABLE n
Init == n = 0
A == n' \in <<{1}, {1, 2}, {2}>>[n + 1]
B == n' \in <<{}, {0, 2}, {0}>>[n + 1]
Next == A \/ B`);
  // The program's states are 0..5, and the view of a state is its remainder modulo 3.
  const edit = fc.record({
    type: fc.constantFrom('A', 'B'),
    from: fc.nat(5),
    to: fc.subarray([0, 1, 2, 3, 4, 5], { maxLength: 2 }),
  });
  const verdicts = new Set<string>();
  await fc.assert(
    fc.property(edit, fc.constantFrom('equivalence', 'refinement'), async (change, mode) => {
      const successors = (id: number, { type }: { type: string }) =>
        type === change.type && id === change.from
          ? change.to
          : (allowed[type]?.[id % 3] ?? []).map((n) => (type === 'B' ? n + 3 : n));
      const reached = new Set([0]);
      let isCorrect = true;
      for (const id of reached) {
        for (const type of ['A', 'B']) {
          const normal = (ids: number[]) =>
            [...new Set((ids.length === 0 ? [id] : ids).map((to) => to % 3))].toSorted((a, b) => a - b);
          const actual = normal(successors(id, { type }));
          const expected = normal(allowed[type]?.[id % 3] ?? []);
          isCorrect &&=
            mode === 'refinement'
              ? actual.every((n) => n === id % 3 || expected.includes(n))
              : actual.join() === expected.join();
          for (const to of successors(id, { type })) reached.add(to);
        }
      }
      const result = await outcome(
        assertEquivalent(module, { initial: 0, successors, view: (id) => ({ n: id % 3 }) }, { mode }),
      );
      const moves = [...reached].some((id) => id % 3 !== 0);
      expect(result.split(':')[0]).toBe(isCorrect ? (moves ? 'passed' : 'inconclusive') : 'diverges');
      verdicts.add(`${mode} ${isCorrect}`);
    }),
    { numRuns: 60 },
  );
  expect(verdicts.size).toBe(4);
});

describe('refinement', () => {
  it('reports the steps that the program never takes', async () => {
    const module = writeModule(counterModule);
    const reduce: typeof count = (state, event) =>
      count(state, event).n === 3 ? state : count(state, event);
    expect(await outcome(assertEquivalent(module, { ...counter, reduce }))).toContain('ignores Up');
    const { untaken, unchecked } = await assertEquivalent(
      module,
      { ...counter, reduce },
      { mode: 'refinement' },
    );
    expect(untaken).toEqual([
      { action: 'Up', count: 1, total: 3, example: ['Up', 'Up', 'Up'] },
      { action: 'Down', count: 1, total: 3, example: ['Up', 'Up', 'Up', 'Down'] },
    ]);
    expect(unchecked).toHaveLength(2);
  });

  it('is inconclusive for a program that does nothing', async () => {
    const result = assertEquivalent(
      writeModule(counterModule),
      { initial: { n: 0 }, reduce: (state) => state },
      { mode: 'refinement' },
    );
    expect(await outcome(result)).toMatch(/^inconclusive.*takes no step/s);
  });
});

describe('the checks of the module', () => {
  it('fails on a violated invariant, although the program matches', async () => {
    const module = writeModule(`${counterModule}\nSmall == n < 3`, 'INVARIANT Small');
    expect(await outcome(assertEquivalent(module, counter))).toMatch(
      /^diverges.*invariant Small is violated.*n < 3/s,
    );
  });

  it.each([
    ['{-1, 1}', /^passed/],
    ['{1}', /^diverges.*Down/s],
  ])('checks the refinement of an instance with the steps %s', async (steps, expected) => {
    const Walk = String.raw`VARIABLE n Init == n = 0 Next == \E d \in ${steps} : n' = n + d Spec == Init /\ [][Next]_n`;
    const body = `${counterModule}\nW == INSTANCE Walk\nRefines == W!Spec`;
    expect(await outcome(assertEquivalent(writeModule(body, 'PROPERTY Refines', { Walk }), counter))).toMatch(
      expected,
    );
    expect(
      await outcome(assertEquivalent(writeModule(body, '', { Walk }), counter, { refines: ['W'] })),
    ).toMatch(expected);
  });

  it('claims no liveness for a refinement, and does not pass a conjunct that it cannot apply', async () => {
    const body = String.raw`${counterModule} Top == <>(n = 1) Fair == Init /\ [][Next]_n /\ WF_n(Up) Spec == Init /\ [][Next]_n /\ (n = 0 => [](n < 2))`;
    const { unchecked, properties } = await assertEquivalent(
      writeModule(body, 'SPECIFICATION Fair PROPERTY Top'),
      counter,
      { mode: 'refinement' },
    );
    expect([unchecked.map(({ name }) => name), properties]).toEqual([['Top'], []]);
    expect(await outcome(assertEquivalent(writeModule(body, 'SPECIFICATION Spec'), counter))).toMatch(
      /^inconclusive.*conjunct/s,
    );
  });

  it('excuses only the steps of the specification beyond a constraint', async () => {
    const module = writeModule(
      `VARIABLE n Init == n = 0 Up == n' = n + 1 Next == Up Bound == n < 3`,
      'CONSTRAINT Bound',
    );
    const atBound = (next: number) =>
      assertEquivalent(module, { initial: { n: 0 }, reduce: ({ n }) => ({ n: n === 2 ? next : n + 1 }) });
    expect((await atBound(3)).unchecked).toMatchObject([{ name: 'the steps beyond CONSTRAINT Bound' }]);
    expect(await outcome(atBound(2))).toBe('passed');
    expect(await outcome(atBound(4))).toMatch(/^diverges/);
  });

  it('compares every permutation under SYMMETRY', async () => {
    const module = writeModule(
      String.raw`CONSTANT P VARIABLE s Init == s = {} Add(p) == s' = s \cup {p} Next == \E p \in P : Add(p) Perms == Permutations(P)`,
      'CONSTANT P = {a, b} SYMMETRY Perms',
    );
    const report = await assertEquivalent(module, {
      initial: { s: new Set() },
      reduce: ({ s }, { p }) => ({ s: new Set(s).add(p) }),
    });
    expect(report).toMatchObject({ states: 4, unchecked: [] });
  });
});

it.each([
  [{ initial: { n: 0 } }, {}, /^options.*"reduce"/],
  [{ ...counter, initialStates: [] }, {}, /^options.*exactly one/],
  [{ ...counter, veiw: count }, {}, /^unknown-option.*view/],
  [counter, { mode: 'refines' }, /^options.*mode/],
  [counter, { refines: ['Nothing'] }, /^refinement.*Nothing/],
  [counter, { maxStates: 2 }, /^limit/],
])('rejects invalid arguments (%#)', async (program, options: object, expected) => {
  expect(await outcome(assertEquivalent(writeModule(counterModule), program, options))).toMatch(expected);
});

it("fails if TLC's graph differs from the module that the program matches", async () => {
  // An export labels these steps Add, and the program receives Up.
  const module = writeModule(
    counterModule.replace(/Up == .*/, String.raw`Add == n' = n + 1 Up == n < 3 /\ Add`),
  );
  const withGraphUpTo = (max: number) => {
    const edge = (from: number, to: number, label: string) =>
      `${from} -> ${to} [label="${label}",color="black",fontcolor="black"];`;
    const lines = [
      'strict digraph DiskGraph {',
      'nodesep=0.35;',
      'subgraph cluster_graph {',
      'color="white";',
      '0 [label="n = 0",style = filled]',
    ];
    for (let n = 1; n <= max; n++)
      lines.push(edge(n - 1, n, 'Add'), `${n} [label="n = ${n}"];`, edge(n, n - 1, 'Down'));
    writeFileSync(`${module}.dot`, [...lines, '}', '}'].join('\n'));
    return outcome(assertEquivalent(module, counter, { graph: `${module}.dot` }));
  };
  expect(await withGraphUpTo(3)).toBe('passed');
  expect(await withGraphUpTo(2)).toMatch(/^diverges.*the module allows the step Add, but TLC does not/);
});

it('fails on an accepted parameter that only the range in Next forbids', async () => {
  const module = writeModule(String.raw`VARIABLE n Init == n = 0 Reset(u) == n' = 0 Raise(u) == n' = 1
Next == (\E u \in {"admin", "guest"} : Reset(u)) \/ \E u \in {"admin"} : Raise(u)`);
  const check = (admins: unknown[]) =>
    assertEquivalent(module, {
      initial: { n: 0 },
      reduce: ({ n }, { type, u }) => ({ n: type === 'Reset' ? 0 : admins.includes(u) ? 1 : n }),
    });
  expect((await check(['admin'])).unchecked).toEqual([]);
  expect(await outcome(check(['admin', 'guest']))).toMatch(/^diverges.*takes the step Raise\("guest"\)/);
  expect(await outcome(check([]))).toContain('events are Reset(u), Raise(u).');
});

it('lists an action that has no events', async () => {
  const module = writeModule(
    String.raw`${counterModule.replace('Next ==', "Set(i) == n' = i Next ==")} \/ \E i \in {} : Set(i)`,
  );
  expect((await assertEquivalent(module, counter)).unchecked).toMatchObject([{ name: 'the steps of Set' }]);
});

it('reports a wrong step rather than a later exception', async () => {
  const jumps = ({ n }: { n: number }) => (n === 3 ? JSON.parse('{') : { n: 3 });
  expect(await outcome(assertEquivalent(writeModule(counterModule), { ...counter, reduce: jumps }))).toMatch(
    /^diverges/,
  );
});

it('refuses a model with a growing sequence before it exhausts memory', async () => {
  const module = writeModule(`VARIABLE n Init == n = <<>> Next == n' = Append(n, 1)`);
  expect(await outcome(assertEquivalent(module, counter))).toMatch(/^limit.*n keeps growing/);
});

it.each<[string, object]>([
  ['successors must return an array', { initial: { n: 0 }, successors: () => ({ n: 1 }) }],
  ['snapshot returned undefined', { ...counter, snapshot: () => undefined }],
])('rejects a malformed program: %s', async (message, program) => {
  await expect(assertEquivalent(writeModule(counterModule), program as typeof counter)).rejects.toThrow(
    message,
  );
});
