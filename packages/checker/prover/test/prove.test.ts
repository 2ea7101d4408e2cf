// Tests of `prove` whose results do not depend on the solver's answer.
import { describe, expect, test } from 'vitest';
import { type ProveOptions, prove } from '../dist/index.js';
import { parseSolverResult } from '../src/smt/solver.js';
import { moduleFile, proveFiles } from './support.js';

const counter = String.raw`VARIABLE x
Next == x' = x + 1
Spec == x = 0 /\ [][Next]_x
Inv == x >= 0`;

describe('does not prove', () => {
  test.for([
    ['ENABLED', 'ENABLED Next', 9],
    ['recursive', 'LET f[n \\in Nat] == IF n = 0 THEN 0 ELSE f[n - 1] IN f[1] = 0', 50],
    ['temporal formula', 'Spec => []Inv \\/ [](x < 0)', 17],
    ['non-constant set `{x}`', 'Spec => \\A v \\in {x} : [](x = v)', 26],
    ['known form of liveness', 'Spec => [](x < 2 /\\ <>(x = 3))', 17],
    ['known form of liveness', 'Spec => \\E n \\in {1, 2} : [](x < n) /\\ <>(x = 3)', 17],
    ['known form of liveness', 'Spec => (x = 2 ~> FALSE)', 17],
    ['premise', '[]Inv => []Inv', 9],
    ['quantifier around a specification', '\\A n \\in Nat : Spec => [](x >= n)', 9],
    ['ASSUME', 'ASSUME Spec PROVE []Inv', 1],
  ] as const)(
    'an unsupported construct, and reports its location: %s',
    async ([construct, formula, column]) => {
      const { verdict, theorems } = await proveFiles(moduleFile('M', `${counter}\nTHEOREM ${formula}`));
      expect(verdict).toBe('unknown');
      expect(theorems).toMatchObject([
        {
          reason: expect.stringContaining(construct),
          at: { file: expect.stringMatching(/M\.tla$/), line: 7, column },
        },
      ]);
    },
  );

  test('a module that has only liveness theorems, or none', async () => {
    const live = await proveFiles(moduleFile('M', `${counter}\nTHEOREM Spec => (x = 0 ~> x = 1)`));
    expect(live).toMatchObject({
      verdict: 'unknown',
      theorems: [{ outcome: 'not attempted', hasLiveness: true }],
    });
    expect(await proveFiles(moduleFile('M', counter))).toMatchObject({ verdict: 'unknown', theorems: [] });
  });

  test('a theorem whose proof times out', async () => {
    // Fermat's theorem for cubes is true, and Z3 cannot prove it, so the result does not depend on the machine.
    const files = moduleFile('M', 'THEOREM \\A a, b, c \\in Nat \\ {0} : a^3 + b^3 # c^3');
    expect(await proveFiles(files, { timeoutMs: 1, rounds: 5 })).toMatchObject({
      verdict: 'unknown',
      theorems: [{ reason: expect.stringMatching(/^The proof timed out\./) }],
    });
  });

  test('a theorem after the signal has been aborted', async () => {
    const result = await proveFiles(moduleFile('M', counter), {
      invariants: ['Inv'],
      signal: AbortSignal.abort(),
    });
    expect(result).toMatchObject({
      verdict: 'unknown',
      theorems: [{ reason: 'The proof was interrupted.' }],
    });
  });
});

describe('rejects', () => {
  test.for([
    [{ invariant: 'Inv' }, 'unknown-option'],
    [{ invariants: [] }, 'options'],
    [{ invariants: ['Inv /\\ TRUE'] }, 'options'],
    [{ invariants: ['Inv'], theorems: ['T'] }, 'options'],
    [{ specification: 'Spec' }, 'options'],
    [{ rounds: 0 }, 'options'],
    [{ timeoutMs: Number.NaN }, 'options'],
    [{ invariants: ['Missing'] }, 'tla-unknown-name'],
    [{ invariants: ['Inv'], specification: 'Missing' }, 'tla-unknown-name'],
    [{ theorems: ['Missing'] }, 'tla-unknown-name'],
    [{ invariants: ['Next'] }, 'tla-level'],
    [{ invariants: ['Inv'], infer: true }, 'no-file'],
  ] as const)('the options %j with error code %s', async ([options, code]) => {
    await expect(proveFiles(moduleFile('M', counter), options as ProveOptions)).rejects.toMatchObject({
      code,
    });
  });

  test.for(['Missing.tla', 'package.json'])('the file %s', async (file) => {
    await expect(prove(file)).rejects.toMatchObject({ code: 'no-file' });
  });

  test.for(['{', '{}', 'null'])('the malformed solver strategy file %s', async (text) => {
    const files = { ...moduleFile('M', counter), 'M.proof.json': text };
    await expect(proveFiles(files)).rejects.toMatchObject({ code: 'proof-hints' });
  });
});

describe("the solver's output", () => {
  test.for([
    ['unsat\n(error "model is not available")\n', 'unsat'],
    ['unknown\n', 'unknown'],
    ['(error "line 9: canceled")\nunsat\n', 'unknown'],
    ['(error "out of memory")\n', 'unknown'],
  ] as const)('%j means %s', ([output, status]) => {
    expect(parseSolverResult(output).status).toBe(status);
  });

  test.for(['(error "line 3: unknown constant x")\nunsat\n', 'unsupported\nunsat\n', ''])(
    '%j is an error',
    (output) => {
      expect(() => parseSolverResult(output)).toThrow(expect.objectContaining({ code: 'solver' }));
    },
  );

  test('has the requested values in order', () => {
    expect(parseSolverResult('sat\n((x (- 1))\n ((f a (- 2)) true)\n (y _a$1))').values).toEqual([
      '-1',
      'true',
      '_a$1',
    ]);
  });
});
