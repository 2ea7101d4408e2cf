import { expect, it } from 'vitest';
import { parseModule } from '../parse/module.js';
import { starterConfig } from './names.js';

it.each([
  [String.raw`\E i \in Item : x' = i`, '{item1, item2}'],
  [String.raw`x \in [Item -> BOOLEAN]`, '{item1, item2}'],
  [String.raw`x \in [BOOLEAN -> Item]`, '{item1, item2}'],
  [String.raw`x \in SUBSET Item`, '{item1, item2}'],
  [String.raw`x = Item \cup {0}`, '{item1, item2}'],
  [String.raw`x \in 1..Item`, '3'],
  [String.raw`x \in Item..9`, '3'],
  [String.raw`x \in Items /\ x < Item`, '3'],
  ['x = [a |-> Item]', '3'],
  ['x = CASE x > 0 -> Item', '3'],
  [String.raw`x < Item \* x \in Item`, '3'],
])('the suggested cfg file gives the constant of `%s` the value %s', async (formula, value) => {
  const module = await parseModule(
    `---- MODULE M ----\nCONSTANT Item\nVARIABLE x\nNext == ${formula}\n====`,
    'M.tla',
  );
  expect(starterConfig(new Map([['M', module]]), 'M')).toBe(`CONSTANT Item = ${value} INIT Init NEXT Next`);
});
