import { join, resolve } from 'node:path';
import * as consensus from '@synod/consensus';
import * as paxos from '@synod/paxos';
import * as voting from '@synod/voting';
import ts from 'typescript6';
import { describe, expect, it } from 'vitest';

const root = resolve(import.meta.dirname, '../../../..');
const packages = { consensus, voting, paxos };
const indexOf = (name: string): string => join(root, 'packages', name, 'dist/index.d.ts');
const program = ts.createProgram(Object.keys(packages).map(indexOf), {
  module: ts.ModuleKind.NodeNext,
  lib: ['lib.es2023.d.ts'],
  types: [],
});
const checker = program.getTypeChecker();

/** Functions of the constants alone and helpers, which are not made with `define`. */
const unchecked = /Assumption$|^(?:assumeVoting|ballots|typeCorrect)$/;

function declaredExports(name: string): readonly ts.Symbol[] {
  const source = program.getSourceFile(indexOf(name));
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${name} is not built`);
  return checker.getExportsOfModule(module).map((symbol) => checker.getAliasedSymbol(symbol));
}

describe.each(Object.entries(packages))('synod/%s', (packageName, values) => {
  const symbols = declaredExports(packageName);

  it('declares every export, with a description for the editor', () => {
    const undescribed = symbols.filter((symbol) => symbol.getDocumentationComment(checker).length === 0);
    expect(undescribed.map(({ name }) => name)).toEqual([]);
    expect(symbols.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(values)));
  });

  it('answers a call without arguments with the declared signature', () => {
    expect.hasAssertions();
    for (const symbol of symbols) {
      const [signature] = checker.getTypeOfSymbol(symbol).getCallSignatures();
      // The text spells out the parameters that `Predicate` takes as a tuple.
      const text = signature === undefined ? '' : checker.signatureToString(signature);
      const parameters = text.match(/\w+(?=: )/g) ?? [];
      if (parameters.length === 0 || unchecked.test(symbol.name)) continue;
      expect(Reflect.get(values, symbol.name)).toThrow(`expected ${symbol.name}(${parameters.join(', ')})`);
    }
  });
});
