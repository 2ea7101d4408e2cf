import type { Module } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';

/**
 * The tokens of the standard modules in source order, including the modules that they depend on. TLC reads these
 * modules like any other, so "a" sorts before "b" in any specification that extends Naturals.
 */
const standardModuleTokens: ReadonlyMap<string, string> = new Map([
  ['Naturals', 'Nat a b CHOOSE n'],
  ['Integers', 'EXTENDS Naturals Int a 0'],
  ['Reals', 'EXTENDS Integers Real a b CHOOSE m Infinity i r'],
  [
    'Sequences',
    'LOCAL INSTANCE Naturals Seq S 1 n Nat Len s CHOOSE t i IF THEN ELSE Append e Head Tail CASE SubSeq m SelectSeq Test LET F 0 IN',
  ],
  [
    'FiniteSets',
    'LOCAL INSTANCE Naturals Sequences IsFiniteSet S seq Seq s n 1 Len Cardinality LET CS T IF THEN 0 ELSE CHOOSE x IN',
  ],
  [
    'TLC',
    'LOCAL INSTANCE Naturals Sequences FiniteSets Print out val PrintT Assert IF THEN ELSE CHOOSE v JavaTime n Nat TLCGet i TLCSet' +
      ' d e x f g Permutations S w SortSeq s Op LET Perm p 1 Len j IN RandomElement Any ToString a b TLCEval',
  ],
  [
    'Bags',
    'EXTENDS TLC LOCAL INSTANCE Naturals IsABag B n Nat 0 BagToSet SetToBag S e 1 BagIn EmptyBag B1 B2 IF THEN ELSE LET IN d Sum f' +
      ' DSum elt CHOOSE BagUnion SubBag RemoveFromDom x y Combine BagSet i Biggest Range r s RSB BB BagOfAll F BagCardinality CopiesIn',
  ],
]);

/** The keywords that TLC interns before it reads any module. */
const languageKeywords = 'SUBSET UNION DOMAIN STRING FALSE TRUE BOOLEAN'.split(' ');

/**
 * Names and strings in the order in which TLC first encounters them, which is how it orders strings and model values:
 * first those of the cfg file, then the tokens of the root module and its dependencies (standard modules included),
 * then the string literals of the user's modules, with the root's last.
 */
export function stringsInTlcOrder(
  modules: Modules,
  root: string,
  configStrings: readonly string[] = [],
): readonly string[] {
  const closure = moduleClosure(modules, root);
  const tokens = closure.flatMap((name) => {
    const module = modules.get(name);
    return module === undefined ? standardTokens(name) : moduleTokens(module);
  });
  const strings = closure.toReversed().flatMap((name) => {
    const module = modules.get(name);
    return module === undefined ? [] : matches(module, /"(?:[^"\\]|\\.)*"/g).map(unquoted);
  });
  return [...new Set([...configStrings, ...languageKeywords, ...tokens, ...strings])];
}

/** The root module and its transitive dependencies, breadth first. */
function moduleClosure(modules: Modules, root: string): readonly string[] {
  const closure = new Set([root]);
  for (const name of closure) {
    const needs = modules.get(name)?.needs.map((needed) => needed.name);
    for (const needed of needs ?? standardTokens(name).filter((token) => standardModuleTokens.has(token)))
      closure.add(needed);
  }
  return [...closure];
}

function standardTokens(standardModule: string): readonly string[] {
  return standardModuleTokens.get(standardModule)?.split(' ') ?? [];
}

/**
 * The names, numbers and keywords of a module, except MODULE, which TLC does not intern. Strings, and operators such
 * as `\in`, are skipped.
 */
function moduleTokens(module: Module): readonly string[] {
  const tokens = matches(module, /"(?:[^"\\]|\\.)*"|\\(?:[a-z]+|EE?|AA?)\b|[A-Za-z0-9_]+/g);
  return tokens.filter((token) => !/^["\\]|^MODULE$/.test(token));
}

function matches(module: Module, pattern: RegExp): readonly string[] {
  return module.code.join('\n').match(pattern) ?? [];
}

/** The value of a string literal. */
function unquoted(literal: string): string {
  return literal
    .slice(1, -1)
    .replace(/\\(.)/g, (_, escaped: string) => ({ t: '\t', n: '\n', f: '\f', r: '\r' })[escaped] ?? escaped);
}
