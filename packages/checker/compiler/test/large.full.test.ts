import { InputError } from '@synod/tla';
import { expect, it } from 'vitest';
import { operations } from '../src/builtins/table.js';
import { parseModule } from '../src/index.js';
import { enterTable, InternTable } from '../src/values/intern-table.js';
import { concrete, elementsOf } from '../src/values/primitives.js';
import { compiledUnits } from './support.js';

// Specifications that are larger than any written by hand.

it('an operator chain that overflows the stack is rejected as too large', async () => {
  const text = `---- MODULE M ----\nA == 1\nB == ${Array(3000).fill('1').join(' + ')}\n====`;
  const found: unknown = await parseModule(text, 'M.tla').catch((reason: unknown) => reason);
  // The stack size differs between versions of Node. With enough stack, the module parses.
  const parsed = { units: [{ name: 'A' }, { name: 'B' }] };
  const rejected = { code: 'tla-too-large', place: { file: 'M.tla', line: 3 } };
  expect(found).toMatchObject(found instanceof InputError ? rejected : parsed);
});

it('definitions that double at each level are rejected if they take actions as arguments', async () => {
  const doubled = Array.from({ length: 39 }, (_, i) => `D${i + 1}(A) == D${i}(A) \\/ D${i}(A)`).join('\n');
  await expect(
    compiledUnits(`D0(A) == A\n${doubled}\nNext == D39(x' = 1) /\\ UNCHANGED y`),
  ).rejects.toMatchObject({
    code: 'tla-too-large',
  });
});

it('SUBSET S is exempt from the limit of a million elements, as in TLC', () => {
  const previous = enterTable(new InternTable([]));
  const run = (name: string, ...values: unknown[]): never =>
    (operations.get(name) as unknown as { run: (...all: unknown[]) => never }).run(...values);
  const span = { file: 'M.tla', line: 3, column: 5, endLine: 3, endColumn: 9, text: 'here' };
  const subsets = run('SUBSET', run('..', 1, 20, span), span);
  expect(elementsOf(subsets, span)).toHaveLength(2 ** 20);
  expect(concrete(subsets, span)).toHaveProperty('items.length', 2 ** 20);
  expect(() => concrete(run('..', 1, 2 ** 20, span), span)).toThrow(/more than 1000000 elements/);
  enterTable(previous);
});
