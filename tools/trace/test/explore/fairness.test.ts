import { expect, it } from 'vitest';
import { explore } from './in-process.js';

it('is inconclusive if fairness compares a set with a record, even if no loop depends on it', async () => {
  const definitions = `Init == x = {}
Put == x' = [item |-> 1]
Next == Put \\/ UNCHANGED x
Spec == Init /\\ [][Next]_x /\\ WF_<<x>>(Put)
Often == []<>(x # 3)`;
  const { status, stdout } = await explore(definitions, 'SPECIFICATION Spec PROPERTY Often');
  expect(status).toBe(2);
  expect(stdout).toMatch(/not checked[^]*Often/);
  const comparable = definitions.replace("x' = [item |-> 1]", "x' = {1}").replace('x # 3', 'x # {3}');
  expect(await explore(comparable, 'SPECIFICATION Spec PROPERTY Often')).toMatchObject({ status: 0 });
});
