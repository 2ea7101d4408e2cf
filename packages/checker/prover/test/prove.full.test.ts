import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { prove } from '../dist/index.js';
import { type Files, moduleFile, proveFiles, runs, theoremOf, withFiles } from './support.js';

const lockServer = (extra = ''): Files =>
  moduleFile(
    'LockServer',
    String.raw`
CONSTANT Client
VARIABLES isFree, granted, holders, released
vars == <<isFree, granted, holders, released>>
TypeOK == isFree \in BOOLEAN /\ granted \subseteq Client /\ holders \subseteq Client /\ released \subseteq Client
Init == isFree = TRUE /\ granted = {} /\ holders = {} /\ released = {}
Grant(c) == isFree /\ isFree' = FALSE /\ granted' = granted \cup {c} /\ UNCHANGED <<holders, released>>
Enter(c) == c \in granted /\ granted' = granted \ {c} /\ holders' = holders \cup {c} /\ UNCHANGED <<isFree, released>>
Leave(c) == c \in holders /\ holders' = holders \ {c} /\ released' = released \cup {c} /\ UNCHANGED <<isFree, granted>>
Reclaim(c) == c \in released /\ released' = released \ {c} /\ isFree' = TRUE /\ UNCHANGED <<granted, holders>>
Spec == Init /\ [][\E c \in Client : Grant(c) \/ Enter(c) \/ Leave(c) \/ Reclaim(c)]_vars
Mutex == \A c, e \in holders : c = e
NeverReleased == released = {}
${extra}`,
  );

describe('vacuity', () => {
  test('contradictory assumptions prove nothing', async () => {
    const result = await proveFiles(
      moduleFile(
        'M',
        String.raw`CONSTANT S
ASSUME S # {} /\ \A v \in S : v \notin S
THEOREM FALSE`,
      ),
    );
    expect(result).toMatchObject({ verdict: 'unknown', message: expect.stringContaining('contradictory') });
  });

  test('an unsatisfiable Init proves nothing', async () => {
    const result = await proveFiles(
      moduleFile(
        'M',
        String.raw`VARIABLE x
THEOREM x \in Nat /\ x < 0 /\ [][x' = x]_x => [](x = 7)`,
      ),
    );
    expect(result).toMatchObject({
      verdict: 'unknown',
      message: expect.stringContaining('initial predicate'),
    });
  });
});

test('a refinement proof checks the assumptions of the abstract module, and fails if one is false', async () => {
  const { theorems, verdict } = await proveFiles({
    ...moduleFile(
      'Concrete',
      String.raw`
CONSTANT K
VARIABLE x
ASSUME K \in Nat
Spec == x = 0 /\ [][x' = x + K + 1]_x
Good == INSTANCE Abstract WITH Min <- K + 1
Bad == INSTANCE Abstract WITH Min <- K
THEOREM First == Spec => Good!Spec
THEOREM Second == Spec => Bad!Spec`,
    ),
    ...moduleFile(
      'Abstract',
      String.raw`
CONSTANT Min
VARIABLE x
ASSUME Positive == Min > 0
Spec == x = 0 /\ [][x' >= x + Min]_x`,
    ),
  });
  expect(theorems.slice(0, 3)).toMatchObject([
    { name: 'Good!Positive', outcome: 'proved' },
    { name: 'First', outcome: 'proved' },
    { name: 'Bad!Positive', outcome: 'failed', counterexample: { constants: { K: 0 } } },
  ]);
  expect(verdict).toBe('failed');
});

test('a module with pc, a numeric constant and majorities is proved without a type invariant', async () => {
  const result = await proveFiles(
    moduleFile(
      'M',
      String.raw`
CONSTANTS Node, Limit
VARIABLES pc, count
vars == <<pc, count>>
Init == pc = [n \in Node |-> "idle"] /\ count = 0
Start(n) == pc[n] = "idle" /\ count < Limit /\ pc' = [pc EXCEPT ![n] = "busy"] /\ count' = count + 1
Stop(n) == pc[n] = "busy" /\ pc' = [pc EXCEPT ![n] = "done"] /\ UNCHANGED count
Next == \E n \in Node : Start(n) \/ Stop(n)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Majorities == {Q \in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}
THEOREM Bounded == Spec => [](count >= 0 /\ \A n \in Node : pc[n] # "idle" => count \in 1..Limit)
THEOREM Both == Spec => [](count >= 0) /\ <>(count < 0)
THEOREM Live == Spec => <>(count < 0)
THEOREM Intersect == \A P, Q \in Majorities : P \cap Q # {}`,
    ),
  );
  expect(result.theorems).toMatchObject([
    { outcome: 'proved', hasLiveness: false, assuming: ['Limit \\in Int'] },
    { outcome: 'proved', hasLiveness: true },
    { outcome: 'not attempted', hasLiveness: true },
    { outcome: 'proved', assuming: expect.arrayContaining(['IsFiniteSet(Node)']) },
  ]);
  expect(result.verdict).toBe('proved');
});

test('two halves of a set need not intersect, and an infinite constant is not assumed to be finite', async () => {
  const result = await proveFiles(
    moduleFile(
      'M',
      String.raw`
CONSTANT Node
ASSUME IsFiniteSet(Node) /\ Node # {}
THEOREM \A P, Q \in {H \in SUBSET Node : 2 * Cardinality(H) >= Cardinality(Node)} : P \cap Q # {}`,
    ),
  );
  expect(result.theorems).toMatchObject([{ outcome: 'failed' }]);
  const infinite = moduleFile(
    'M',
    'CONSTANT S\nASSUME S = Nat\nTHEOREM Cardinality(S) >= 0 /\\ IsFiniteSet(S)',
  );
  expect((await proveFiles(infinite)).verdict).toBe('unknown');
});

test('a reachable violation is a behaviour, and a counterexample to induction is one step', async () => {
  const result = await proveFiles(lockServer(), { invariants: ['NeverReleased', 'Mutex'] });
  const [reachable, induction] = result.theorems.map(({ counterexample }) => counterexample);
  expect(reachable).toMatchObject({ kind: 'reachable', violated: 'NeverReleased' });
  expect(reachable?.states.map(({ action }) => action)).toEqual([undefined, 'Grant', 'Enter', 'Leave']);
  expect(induction).toMatchObject({
    kind: 'induction',
    violated: 'Mutex',
    states: [{}, { action: 'Enter' }],
  });
  expect(theoremOf(result, 'Mutex').reason).toContain('Strengthen the invariant');
});

describe('infer', () => {
  test('prints conjuncts that make mutual exclusion inductive, and does not prove a false invariant', async () => {
    const files = { ...lockServer(), 'LockServer.cfg': 'CONSTANT Client = {c1, c2, c3}\nSPECIFICATION Spec' };
    const result = await proveFiles(files, { invariants: ['NeverReleased', 'Mutex'], infer: true });
    expect(result.theorems.map(({ outcome }) => outcome)).toEqual(['failed', 'proved']);
    const pasted = ['Mutex', ...(theoremOf(result, 'Mutex').inferred ?? [])].map((text) => `  /\\ ${text}`);
    const strengthened = lockServer(`Strong ==\n${pasted.join('\n')}`);
    expect((await proveFiles(strengthened, { invariants: ['Strong'] })).verdict).toBe('proved');
  });

  // This takes half a minute, so it runs only when SYNOD_RUNS is raised, as in `npm run trials`.
  test.runIf(runs(1) > 1)('proves the two-phase commit example', { tags: 'optional' }, async () => {
    const example = (name: string): URL =>
      new URL(`../../../../examples/two-phase-commit/${name}`, import.meta.url);
    const options = { invariants: ['Consistent'], infer: true, cfg: example('MCTwoPhase.cfg') };
    const { verdict, theorems } = await prove(example('TwoPhase.tla'), options);
    expect(verdict).toBe('proved');
    expect(theorems[0]?.inferred?.length).toBeGreaterThan(0);
  });
});

test('solver strategies are recorded next to the module, and wrong ones do not affect the results', async () => {
  const files = moduleFile(
    'M',
    String.raw`
CONSTANTS S, R
ASSUME R \subseteq S \X S /\ \A u \in S : \E v \in S : <<u, v>> \in R
THEOREM Path == \A u \in S : \E v, w \in S : <<u, v>> \in R /\ <<v, w>> \in R
THEOREM Loop == \A u \in S : <<u, u>> \in R`,
  );
  const strategies = await withFiles(files, async (root) => {
    await prove(root, { record: true, theorems: ['Path'] });
    const text = readFileSync(root.replace(/tla$/, 'proof.json'), 'utf8');
    return (JSON.parse(text) as { strategies: Record<string, string> }).strategies;
  });
  expect(Object.entries(strategies)).toEqual([
    [expect.stringContaining('Path'), expect.stringMatching(/, round 1$/)],
  ]);
  const [goal = ''] = Object.keys(strategies);
  const wrong = { [goal]: 'all, round 0', [goal.replaceAll('Path', 'Loop')]: 'all, round 1' };
  const { theorems } = await proveFiles({
    ...files,
    'M.proof.json': JSON.stringify({ version: 1, strategies: wrong }),
  });
  expect(theorems.map(({ outcome }) => outcome)).toEqual(['proved', 'failed']);
});

test('aborting keeps the finished results, and leaves the others unknown', async () => {
  const controller = new AbortController();
  const result = await proveFiles(moduleFile('M', 'THEOREM 1 < 2\nTHEOREM 2 < 3'), {
    signal: controller.signal,
    onResult: () => controller.abort(),
  });
  expect(result.theorems).toMatchObject([
    { outcome: 'proved' },
    { outcome: 'unknown', reason: 'The proof was interrupted.' },
  ]);
  expect(result.verdict).toBe('unknown');
});

test('a behaviour does not refute a theorem that has a premise which the prover cannot use', async () => {
  const body = String.raw`VARIABLE x
THEOREM x = 0 /\ [][x' = x + 1]_x /\ ~<>(x = 2) => [](x < 2)`;
  expect((await proveFiles(moduleFile('M', body))).theorems).toMatchObject([{ outcome: 'unknown' }]);
});
