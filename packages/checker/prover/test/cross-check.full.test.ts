import { describe, expect, test } from 'vitest';
import type { ProofResult, ProveOptions } from '../dist/index.js';
import { moduleFile, proveFiles } from './support.js';

const counter = String.raw`CONSTANT N
ASSUME N # 7
VARIABLE x
Step == 1
Back == -1
Three == 3
Spec == x = 0 /\ [][x < N /\ x' = x + Step]_x
Down == x = 0 /\ [][x > -N /\ x' = x - 1]_x
Small == x < 2
Slow == x' < 2
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)`;

const proveWith = (theorems: string, cfg: string, options?: ProveOptions): Promise<ProofResult> =>
  proveFiles({ ...moduleFile('M', `${counter}\n${theorems}`), 'M.cfg': cfg }, options);

const uncheckedKinds = ({ unchecked = [] }: ProofResult): readonly unknown[] =>
  unchecked.map(({ kind }) => kind);

describe('a violation in the model of the cfg file', () => {
  test('overrules a proof before its result is reported', async () => {
    // The first theorem makes the prover assume that N is an integer.
    const outcomes: string[] = [];
    const result = await proveWith(
      'THEOREM N + 0 = N\nTHEOREM N \\in Int',
      'CONSTANT N = n SPECIFICATION Spec',
      {
        onResult: ({ outcome }) => outcomes.push(outcome),
      },
    );
    expect(outcomes).toEqual(['proved', 'failed']);
    expect(result.verdict).toBe('failed');
  });

  test.for(['CONSTANT N = 3 SPECIFICATION Spec', 'CONSTANT N <- Three SPECIFICATION Down'])(
    'refutes a theorem that cannot be translated: %s',
    async (cfg) => {
      const { theorems } = await proveWith('THEOREM Spec => [](Sum(x) < 6)', cfg);
      const states = [0, 1, 2, 3].map((x) => ({ values: { x } }));
      expect(theorems).toMatchObject([
        { counterexample: { kind: 'reachable', constants: { N: 3 }, states } },
      ]);
    },
  );

  test.for(['CONSTRAINT Small', 'ACTION_CONSTRAINT Slow'])('is not sought beyond %s', async (constraint) => {
    const result = await proveWith(
      'THEOREM Spec => [](Sum(x) < 6)',
      `CONSTANT N = 3 SPECIFICATION Spec ${constraint}`,
    );
    expect(result.verdict).toBe('unknown');
  });
});

describe('a true theorem is proved', () => {
  const theorem = 'THEOREM N > 0 => (Spec => [](x \\in 0..N))';

  test.for([
    ['is for another specification', 'CONSTANT N = 3 SPECIFICATION Down', []],
    ['has very many states', 'CONSTANT N = 1000000000 SPECIFICATION Spec', []],
    ['lists an invariant that fails', 'CONSTANT N = 3 SPECIFICATION Spec INVARIANT Small', ['invariant']],
    ['violates an ASSUME', 'CONSTANT N = 7 SPECIFICATION Spec', ['search']],
    ['violates a premise', 'CONSTANT N <- Back SPECIFICATION Spec', ['search']],
    ['overrides a definition', 'CONSTANT N = 4 Step <- Three SPECIFICATION Spec', ['search']],
    ['lacks a constant', 'SPECIFICATION Spec', ['search']],
    ['is malformed', 'CONSTANT N = {', ['search']],
  ] as const)('if the cfg file %s', async ([, cfg, expected]) => {
    const result = await proveWith(theorem, `${cfg} CHECK_DEADLOCK FALSE`);
    expect([result.verdict, uncheckedKinds(result)]).toEqual(['proved', expected]);
  });
});

describe('the time limit interrupts one endless evaluation', () => {
  const endless = String.raw`\A a, b, c \in 1..100000 : a + b + c > x`;

  test.for([
    ['in the cross-check', `THEOREM Spec => [](x \\in 0..1 => ${endless})`, {}],
    [
      'while inference samples states',
      String.raw`THEOREM Far == x = 0 /\ [][x' = 2 * x]_x => [](x < 2)`,
      { infer: true },
    ],
  ] as const)('%s', async ([, theorem, options]) => {
    const cfg = 'CONSTANT N = 3 SPECIFICATION Spec CONSTRAINT Endless';
    const result = await proveWith(`Endless == ${endless}\n${theorem}`, cfg, { ...options, timeoutMs: 5000 });
    expect(result.theorems).toMatchObject([
      { outcome: 'unknown', reason: expect.stringMatching(/^The proof timed out\./) },
    ]);
  });
});
