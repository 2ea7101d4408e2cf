import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { compileModel, exploreEngine, loadModules } from '../index.js';

/** Like a trace specification: the step that advances `l` is conjoined with an `A \cdot B` that does not mention `l`. */
const text = `---- MODULE Lines ----
EXTENDS Integers
VARIABLES x, l
Init == x = 0 /\\ l = 0
Up(n) == x' = x + n
Twice(n) == n > 0 /\\ x' = 2 * x
Next ==
  /\\ l < 3
  /\\ l' = l + 1
  /\\ LET n == l + 1 IN Up(n) \\/ Up(n) \\cdot Twice(n)
Allowed == [][\\E n \\in 1..3 : Up(n) \\/ Up(n) \\cdot Twice(n)]_x
Forbidden == [][\\E n \\in 1..3 : Up(n)]_x
====`;

it.each([
  ['Allowed', 'complete', 15],
  ['Forbidden', 'property', undefined],
])('A \\cdot B may omit variables that are assigned elsewhere: %s', async (property, type, states) => {
  const modules = await loadModules('Lines', async (name) => (name === 'Lines' ? text : undefined));
  const config = parseConfig(`INIT Init NEXT Next PROPERTY ${property} CHECK_DEADLOCK FALSE`);
  const { engine } = compileModel({ modules, root: 'Lines', config });
  const { ending, distinct } = await exploreEngine(engine);
  // TLC finds the same number, with -Dtlc2.tool.impl.Tool.cdot=true.
  expect([ending.type, ending.type === 'complete' ? distinct : undefined]).toEqual([type, states]);
});

const nested = `---- MODULE Nested ----
EXTENDS Integers
VARIABLES x, l
Init == x = 0 /\\ l = 0
Up == x' = x + 1
Twice == x' = 2 * x
Add == x' = x + l
Next == l < 3 /\\ l' = l + 1 /\\ ((Up \\cdot Add) \\cdot Twice)
Values == x = <<0, 2, 8, 22>>[l + 1]
Allowed == [][(Up \\cdot Add) \\cdot Twice]_x
Forbidden == [][(Up \\cdot Up) \\cdot Twice]_x
Enabled == l < 3 => ENABLED Next
====`;

it.each([
  ['INVARIANT Values Enabled', 4],
  ['PROPERTY Allowed', 4],
  ['PROPERTY Forbidden', 'property'],
])('a composition nested in the first action may omit the same variables: %s', async (check, outcome) => {
  const modules = await loadModules('Nested', async (name) => (name === 'Nested' ? nested : undefined));
  const config = parseConfig(`INIT Init NEXT Next ${check} CHECK_DEADLOCK FALSE`);
  const { ending, distinct } = await exploreEngine(compileModel({ modules, root: 'Nested', config }).engine);
  expect(ending.type === 'complete' ? distinct : ending.type).toBe(outcome);
});
