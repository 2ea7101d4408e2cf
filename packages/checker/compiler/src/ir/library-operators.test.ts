import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { compileModel } from '../compile.js';
import { loadModules } from '../resolve/load-modules.js';
import { libraryOperatorOf } from './library-operators.js';
import { reachableFormulas } from './used-formulas.js';

const text = String.raw`---- MODULE T ----
EXTENDS Bags, FiniteSetsExt
VARIABLE x
One(e, B) == 1
Init == x = <<1>>
Next == UNCHANGED x
Inv == <<Max(DOMAIN x), Min(DOMAIN x), x (+) x, x (-) x, BagCardinality(x)>> # <<>>
====`;

async function recognized(overrides: string, files: Record<string, string> = {}): Promise<readonly string[]> {
  const modules = await loadModules('T', async (name) => ({ ...files, T: text })[name]);
  const config = parseConfig(`INIT Init NEXT Next INVARIANT Inv ${overrides}`);
  const { lowered } = compileModel({ modules, root: 'T', config, labels: true, asked: new Map() });
  return reachableFormulas(lowered.invariants.map(({ body }) => body)).flatMap((formula) =>
    formula.op === 'call' ? (libraryOperatorOf(formula.definition) ?? []) : [],
  );
}

it('recognizes the definitions in library/', async () => {
  expect(await recognized('')).toEqual(['Max', 'Min', 'addCopies', 'removeCopies', 'countCopies']);
});

it('recognizes none whose meaning the cfg file changes', async () => {
  expect(await recognized('CONSTANT CopiesIn <- One')).toEqual(['Max', 'Min', 'countCopies']);
});

it("recognizes none in the user's module of the same name", async () => {
  const FiniteSetsExt = '---- MODULE FiniteSetsExt ----\nMax(S) == 0\nMin(S) == 0\n====';
  expect(await recognized('', { FiniteSetsExt })).toEqual(['addCopies', 'removeCopies', 'countCopies']);
});
