import { parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { compileModel, exploreEngine, loadModules } from '../index.js';

/** The number of distinct states, or the message of the error. */
async function explore(init: string, action: string): Promise<number | string> {
  const text = `---- MODULE Early ----
EXTENDS Integers
VARIABLES x, y
Read(c) == IF c THEN y' ELSE 0
Primed(c, v) == IF c THEN v' ELSE 0
RECURSIVE Deep(_), Down(_)
Down(n) == IF n = 0 THEN 0 ELSE Down(n - 1)
Deep(n) == IF n = 0 THEN 0 ELSE IF n > 9 THEN y' ELSE Deep(n - 1)
Init == ${init}
Next == x < 3 /\\ x' = x + 1 /\\ (y' = 0 \\/ ((${action}) /\\ y' = 0))
====`;
  const modules = await loadModules('Early', async (name) => (name === 'Early' ? text : undefined));
  const config = parseConfig('INIT Init NEXT Next CHECK_DEADLOCK FALSE');
  const { ending, distinct } = await exploreEngine(compileModel({ modules, root: 'Early', config }).engine);
  return 'error' in ending ? ending.error.message : distinct;
}

const init = 'x = 0 /\\ y = 0';

// The first disjunct of Next leaves a stale 0 in y', which would satisfy each of these actions.
describe.each([
  "IF (x = N /\\ y' = 0) THEN TRUE ELSE FALSE",
  'IF (x = N /\\ UNCHANGED y) THEN TRUE ELSE FALSE',
  'Read(x = N) = 0',
  'Down(Read(x = N)) = 0',
  'Primed(x = N, y) = 0',
  "LET next == y' IN (IF x = N THEN next ELSE 0) = 0",
  "y' = Read(x = N)",
  '\\E n \\in {Read(x = N)} : n = 0',
  '\\A n \\in {Read(x = N)} : n = 0 \\/ n = 1',
  "\\A n \\in {Read(x = N)} : y' = n",
  "(IF x = N THEN TRUE ELSE y' = 0) /\\ Read(x >= 1) = 0",
])('a conditional read of an unassigned variable: %s', (action) => {
  it('is harmless if its branch is not taken', async () => {
    expect(await explore(init, action.replace(/\bN\b/, '7'))).toBe(4);
  });

  it('is an error if its branch is taken', async () => {
    expect(await explore(init, action.replace(/\bN\b/, '2'))).toContain("y' is used before");
  });
});

it('checks conditional reads in the initial predicate', async () => {
  const early = (n: number): string => `x \\in 0..1 /\\ (IF x = ${n} THEN y ELSE 0) = 0 /\\ y = 0`;
  expect(await explore(early(7), 'TRUE')).toBe(4);
  expect(await explore(early(1), 'TRUE')).toContain('y is used before');
});

it('rejects a conditional read in a recursive operator', async () => {
  await expect(explore(init, 'Deep(x) = 0')).rejects.toMatchObject({ code: 'tla-unsupported' });
});
