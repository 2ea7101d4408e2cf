import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { compileModel, exploreEngine, loadModules } from '../index.js';

const inner = String.raw`---- MODULE Inner ----
EXTENDS Integers
VARIABLES a, b
Small(n) == n < 2
Fits == Small(a)
Can(A) == ENABLED A
CanSet(v, n) == ENABLED (v' = n /\ v' > v)
Apart == ENABLED (a' = 1 /\ b' = 2)
Grows == ENABLED <<a' = a + 1 /\ Fits' /\ UNCHANGED b>>_<<a, b>>
ByAction == Can(b' = b + 1 /\ a' = a)
ByVariable == CanSet(b, 5)
ByLet == LET Big == a > 0 IN ENABLED (a' \in {0, 1} /\ Big')
Twice == ENABLED (a' = a - 5 /\ b' = b /\ Grows')
Step == a' = 1 /\ b' = 2
Composed == ENABLED (Step \cdot Step)
Both == [][Step \cdot Step]_a
====`;

const middle = String.raw`---- MODULE Middle ----
VARIABLE c
K == INSTANCE Inner WITH a <- c, b <- c
Outside == ENABLED K!Step
Sets == ENABLED (c' = 7)
====`;

/** The outcome of a search in which x counts from 0 to 2. */
async function endingOf(units: string, check: string = 'INVARIANT'): Promise<string> {
  const root = String.raw`---- MODULE Root ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
${units}
====`;
  const texts: Readonly<Record<string, string>> = { Root: root, Inner: inner, Middle: middle };
  const modules = await loadModules('Root', async (name) => texts[name]);
  const config = parseConfig(`INIT Init NEXT Next ${check} P`);
  return (await exploreEngine(compileModel({ modules, root: 'Root', config }).engine)).ending.type;
}

const claims = (i: string): string =>
  [
    `${i}!Apart`,
    `(${i}!Grows <=> x = 0)`,
    ...['ByAction', 'ByVariable', 'ByLet', 'Twice'].map((name) => `${i}!${name}`),
  ].join(' /\\ ');

it.each([
  ['a constant', `I == INSTANCE Inner WITH a <- x, b <- 0\nP == ${claims('I')}`],
  ['the same variable', `I == INSTANCE Inner WITH a <- x, b <- x\nP == ${claims('I')}`],
  ['an expression', `I == INSTANCE Inner WITH a <- 2 * x, b <- x - x\nP == ${claims('I')}`],
  ['definitions of the same names', `a == x\nb == 0\nI == INSTANCE Inner\nP == ${claims('I')}`],
  ['parameters', `I(u, v) == INSTANCE Inner WITH a <- u, b <- v\nP == ${claims('I(x, 1)')}`],
  ['a bound name', `P == \\A n \\in 0..1 : LET I == INSTANCE Inner WITH a <- x, b <- n IN ${claims('I')}`],
  [
    'a variable of another instance',
    `M == INSTANCE Middle WITH c <- x + 0\nP == M!Sets /\\ ${claims('M!K')}`,
  ],
])('ENABLED ranges over variables that are mapped to %s', async (_, units) => {
  expect(await endingOf(units)).toBe('complete');
});

it.each([
  String.raw`I == INSTANCE Inner WITH a <- x, b <- x  P == ~ENABLED I!Step`,
  String.raw`I == INSTANCE Inner WITH a <- x, b <- 1 + 0  P == ~ENABLED I!Step`,
  String.raw`M == INSTANCE Middle WITH c <- 0  P == ~M!Outside`,
])('ENABLED outside an instance applies after substitution: %s', async (units) => {
  expect(await endingOf(units)).toBe('complete');
});

it('passes actions and variables to ENABLED by name', async () => {
  const units = String.raw`Can(A) == ENABLED A  Up(v) == ENABLED (v' = 1 /\ v' > v)  P == Can(x' = 7) /\ (Up(x) <=> x = 0)`;
  expect(await endingOf(units)).toBe('complete');
});

it('composes actions over the variables of the instance within ENABLED', async () => {
  expect(await endingOf('I == INSTANCE Inner WITH a <- x, b <- x  P == I!Composed')).toBe('complete');
});

it('rejects a composition outside ENABLED if the instance maps two variables to one', async () => {
  const ending = endingOf('I == INSTANCE Inner WITH a <- x, b <- x  P == I!Both', 'PROPERTY');
  await expect(ending).rejects.toMatchObject({ code: 'tla-unsupported' });
});
