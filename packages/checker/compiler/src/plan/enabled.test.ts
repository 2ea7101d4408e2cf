import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { compileModel, loadModules, type Temporal } from '../index.js';

const texts: Readonly<Record<string, string>> = {
  Low: `---- MODULE Low ----
EXTENDS Integers
VARIABLES a, b
Step == a' = 1 - a /\\ UNCHANGED b
Fair == WF_<<a, b>>(Step)
====`,
  High: `---- MODULE High ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Next == x' = 1 - x
L == INSTANCE Low WITH a <- x % 2, b <- x \\div 2
Fair == L!Fair
====`,
};

const isFair = (one: Temporal): one is Temporal & { readonly type: 'fair' } => one.type === 'fair';

it('ENABLED quantifies over all variables of an instance, even if the model has fewer', async () => {
  const modules = await loadModules('High', async (name) => texts[name]);
  const config = parseConfig('INIT Init NEXT Next PROPERTY Fair');
  const { engine } = compileModel({ modules, root: 'High', config });
  const { atoms, liveness } = engine.behaviour?.() ?? { atoms: undefined, liveness: [] };
  const atom = liveness.map(({ formula }) => formula).find(isFair)?.atom ?? -1;
  engine.init(() => expect(atoms?.enabled(atom, engine.successor, 0)).toBe(true));
  expect.assertions(1);
});
