import { key, parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { compileModel, evaluator, loadModules, type Modules } from '../src/index.js';

function moduleWith(definitions: string): Promise<Modules> {
  const text = `---- MODULE T ----
EXTENDS Integers, TLC, Randomization
VARIABLE x
${definitions}
Init == x = K
Next == UNCHANGED x
====`;
  return loadModules('T', (name) => Promise.resolve(name === 'T' ? text : undefined));
}

/** Compiles the module, and returns the value of `x` in its initial state. */
function initialValue(modules: Modules): string {
  const { engine } = compileModel({ modules, root: 'T', config: parseConfig('INIT Init NEXT Next') });
  const values: string[] = [];
  engine.init(() => values.push(...engine.decode(engine.successor, 0).map((value) => key(value))));
  return values.join();
}

it.each([
  'K == RandomElement(1..1000000)',
  'K == RandomSubset(3, 1..1000000)',
  'K == RandomElement([1..20 -> SUBSET (1..4)])',
  'K[i \\in 1..3] == RandomElement(1..1000000)',
  'K[i \\in 0..3] == IF i = 0 THEN 0 ELSE K[i - 1] + RandomElement(1..1000000)',
  'K == {s \\in SUBSET (1..6) : RandomElement(BOOLEAN)}',
  'Roll(n) == RandomElement(1..n)\nK == <<Roll(1000), Roll(1000)>>',
])('a random constant has the same value in every engine and in the evaluator: %s', async (definitions) => {
  const modules = await moduleWith(definitions);
  const value = initialValue(modules);
  expect(initialValue(modules)).toBe(value);
  expect(key(evaluator(modules, 'T', {}).evaluate('K', undefined))).toBe(value);
});

it('random constants are independent of each other, and of the order of evaluation', async () => {
  const modules = await moduleWith(`A == RandomElement(1..1000000)
B == RandomElement(1..1000000)
K == <<A, RandomElement(1..1000000), B, RandomElement(1..1000000)>>`);
  const spec = evaluator(modules, 'T', {});
  spec.evaluate('B', undefined);
  const value = spec.evaluate('K', undefined);
  expect(key(value)).toBe(initialValue(modules));
  expect(new Set(value as readonly number[]).size).toBe(4);
});

it('a random function has independent values for different arguments and in different evaluations', async () => {
  const modules = await moduleWith(`Draw(n) == [i \\in 1..n |-> RandomElement(1..1000000)]
K == LET f == Draw(3) IN <<f[1], f[2], f[3], Draw(3)[1]>>`);
  expect(new Set(evaluator(modules, 'T', {}).evaluate('K', undefined) as readonly number[]).size).toBe(4);
});
