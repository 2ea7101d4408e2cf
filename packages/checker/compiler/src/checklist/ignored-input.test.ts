import { Checklist } from '@synod/checklist/internal';
import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { loadModules } from '../resolve/load-modules.js';
import { listIgnoredInput } from './ignored-input.js';

const library: Readonly<Record<string, string>> = {
  Abs: 'CONSTANT K ASSUME K > 0 Limit == 3 Bounded == K < Limit',
  Ext: 'EXTENDS Abs',
  Mid: 'CONSTANT J A == INSTANCE Abs WITH K <- J - 1',
  Huge: String.raw`CONSTANT K ASSUME (\A n \in Nat : n + K > n) /\ K > 0`,
  Writer: 'EXTENDS TLC ASSUME TLCSet(1, 0)',
};

const algorithm = '(* --algorithm A { { skip } } *) Termination == <>TRUE Live == Termination';

it.each([
  ['INSTANCE Abs WITH K <- 1', '', []],
  ['INSTANCE Abs WITH K <- 0', '', ['instance-assumption']],
  ['CONSTANT K I == INSTANCE Ext', 'CONSTANT K = 0', ['instance-assumption']],
  ['I == INSTANCE Mid WITH J <- 2', '', []],
  ['I == INSTANCE Mid WITH J <- 1', '', ['instance-assumption']],
  ['P == LET I == INSTANCE Abs WITH K <- 0 IN I!Bounded', '', ['instance-assumption']],
  ['I(p) == INSTANCE Mid WITH J <- 2', '', []],
  ['I(p) == INSTANCE Mid WITH J <- 1', '', ['instance-assumption']],
  ['I(p) == INSTANCE Mid WITH J <- p', '', ['unevaluated-assumption']],
  ['VARIABLE x I == INSTANCE Huge WITH K <- 1', '', ['unevaluated-assumption']],
  ['I == INSTANCE Huge WITH K <- 0', '', ['instance-assumption']],
  ['I == INSTANCE Writer', '', ['unevaluated-assumption']],
  ['Max == 1', 'CONSTANT Max = 2 a = a', []],
  ['Max == 1', 'CONSTANT Mxa = 2', ['unused-override']],
  ['I == INSTANCE Abs WITH K <- 1', 'CONSTANT Limit = 9', ['unused-override']],
  ['INSTANCE Abs WITH K <- 1 Nine == 9', 'CONSTANT Limit <- Nine', ['unused-override']],
  ['INSTANCE Abs WITH K <- 1 Nine == 9', 'CONSTANT Limit <- [Abs]Nine', []],
  ['INSTANCE Abs WITH K <- 1 Nine == 9 P == Limit > 3', 'CONSTANT Limit <- Nine', []],
  ['INSTANCE Abs WITH K <- 1 P == TRUE', 'CONSTANT Bounded <- P INVARIANT Bounded', []],
  [`(* PlusCal options (sf, -termination) *) ${algorithm}`, '', ['pluscal-option']],
  [`(* PlusCal options (termination) *) ${algorithm}`, 'PROPERTY Live', []],
  [`(* PlusCal options (wf) *) ${algorithm}`, '', []],
])('%s with the cfg file "%s" has the waivers %j', async (root, cfg, expected) => {
  const modules = await loadModules('Root', async (name) => {
    const body = name === 'Root' ? root : library[name];
    if (body === undefined) return undefined;
    const text = `---- MODULE ${name} ----\n${body.startsWith('EXTENDS') ? '' : 'EXTENDS Integers'}\n${body}\n====`;
    return { text, file: `${name}.tla` };
  });
  const checklist = new Checklist();
  listIgnoredInput(checklist, modules, 'Root', parseConfig(cfg));
  expect(checklist.conclude().unchecked.map(({ waiver }) => waiver)).toEqual(expected);
});
