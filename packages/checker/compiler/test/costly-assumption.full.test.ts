import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { falsePremises } from '../src/checklist/assumptions.js';
import { loadModules } from '../src/resolve/load-modules.js';

const refinement = (assumption: string, cap: number): Readonly<Record<string, string>> => ({
  Imp: `VARIABLE x\nA == INSTANCE Abs WITH Cap <- ${cap}, n <- x\nRefines == A!Spec`,
  Abs: String.raw`CONSTANT Cap
ASSUME Costly == ${assumption}
ASSUME Roomy == Cap >= 5
VARIABLE n
Spec == n = 0 /\ [][n < Cap /\ n' = n + 1]_n`,
});

it.each([
  [String.raw`\A a \in 1..100000, b \in 1..100000 : a * b > 0`, 2, ['Roomy']],
  [String.raw`\A a \in 1..100000, b \in 1..100000 : a * b > 0`, 5, []],
  // Only the last of a billion pairs refutes it.
  [String.raw`\A a, b \in 1..32000 : a + b < 64000`, 5, ['Costly']],
])('after %s, with Cap = %i, the false premises are %j', { timeout: 300_000 }, async (costly, cap, names) => {
  const bodies = refinement(costly, cap);
  const modules = await loadModules('Imp', async (name) => {
    if (bodies[name] === undefined) return undefined;
    return { text: `---- MODULE ${name} ----\nEXTENDS Naturals\n${bodies[name]}\n====`, file: `${name}.tla` };
  });
  const premises = falsePremises(modules, 'Imp', parseConfig('PROPERTY Refines'));
  expect(premises.map(({ name }) => name.split(' ')[2])).toEqual(names);
});
