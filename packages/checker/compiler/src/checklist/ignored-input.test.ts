import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { loadModules } from '../resolve/load-modules.js';
import { falsePremises } from './assumptions.js';
import { findIgnoredInput, terminationOption } from './ignored-input.js';

const library: Readonly<Record<string, string>> = {
  Abs: 'CONSTANT K ASSUME K > 0 Limit == 3 Bounded == K < Limit',
  Ext: 'EXTENDS Abs',
  Mid: 'CONSTANT J A == INSTANCE Abs WITH K <- J - 1',
  Huge: String.raw`CONSTANT K ASSUME (\A n \in Nat : n + K > n) /\ K > 0 Bounded == TRUE`,
  Writer: 'EXTENDS TLC ASSUME TLCSet(1, 0) Bounded == TRUE',
};

const algorithm = '(* --algorithm A { { skip } } *) Termination == <>TRUE Live == Termination';

it.each([
  ['INSTANCE Abs WITH K <- 1', 'INVARIANT Bounded', []],
  ['INSTANCE Abs WITH K <- 0', 'INVARIANT Bounded', ['false']],
  ['INSTANCE Abs WITH K <- 0', '', []],
  ['CONSTANT K I == INSTANCE Ext P == I!Bounded', 'CONSTANT K = 0 CONSTRAINT P', ['false']],
  ['I == INSTANCE Mid WITH J <- 2 P == I!A!Bounded', 'INIT P', []],
  ['I == INSTANCE Mid WITH J <- 1 P == I!A!Bounded', 'INIT P', ['false']],
  ['I == INSTANCE Mid WITH J <- 1 P == I!A!Bounded', '', []],
  ['P == LET I == INSTANCE Abs WITH K <- 0 IN I!Bounded', 'INIT P', ['false']],
  ['I(p) == INSTANCE Mid WITH J <- 2 P == I(0)!A!Bounded', 'INIT P', []],
  ['I(p) == INSTANCE Mid WITH J <- 1 P == I(0)!A!Bounded', 'INIT P', ['false']],
  ['I(p) == INSTANCE Mid WITH J <- p P == I(2)!A!Bounded', 'INIT P', ['waived']],
  ['INSTANCE Huge WITH K <- 1', 'INIT Bounded', ['waived']],
  ['INSTANCE Huge WITH K <- 0', 'INIT Bounded', ['false']],
  ['INSTANCE Writer', 'INIT Bounded', ['waived']],
  ['Max == 1', 'CONSTANT Max = 2 a = a', []],
  ['Max == 1', 'CONSTANT Mxa = 2', ['unused-override']],
  ['I == INSTANCE Abs WITH K <- 1', 'CONSTANT Limit = 9', ['unused-override']],
  ['INSTANCE Abs WITH K <- 1 Nine == 9', 'CONSTANT Limit <- Nine', ['unused-override']],
  ['INSTANCE Abs WITH K <- 1 Nine == 9', 'CONSTANT Limit <- [Abs]Nine', []],
  ['INSTANCE Abs WITH K <- 1 Nine == 9 P == Limit > 3', 'CONSTANT Limit <- Nine', []],
  ['INSTANCE Abs WITH K <- 1 P == TRUE', 'CONSTANT Bounded <- P INVARIANT Bounded', []],
  [`(* PlusCal options (sf, -termination) *) ${algorithm}`, '', ['undecided']],
  [`(* PlusCal options (termination) *) ${algorithm}`, 'PROPERTY Live', []],
  [`(* PlusCal options (wf) *) ${algorithm}`, '', []],
])('%s with the cfg file "%s" has the findings %j', async (root, cfg, expected) => {
  const modules = await loadModules('Root', async (name) => {
    const body = name === 'Root' ? root : library[name];
    if (body === undefined) return undefined;
    const text = `---- MODULE ${name} ----\n${body.startsWith('EXTENDS') ? '' : 'EXTENDS Integers'}\n${body}\n====`;
    return { text, file: `${name}.tla` };
  });
  const model = [modules, 'Root', parseConfig(cfg)] as const;
  const remarks = [...findIgnoredInput(...model), ...terminationOption(...model)];
  const findings = [
    ...falsePremises(...model).map(() => 'false'),
    ...remarks.map(({ waiver, status }) => waiver ?? status),
  ];
  expect(findings).toEqual(expected);
});
