// Follows a test's imports in search of `assert(value, error)`. A wrong match only costs time, so a doubt counts as one.
import { existsSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, isAbsolute, resolve } from 'node:path';
import { getOrCreate } from '@synod/state-space/internal';
import { isOwn, sourceOf } from './location.js';

/** Reading more would take longer than the debugger does. */
const maxFiles = 500;
const assertName = /['"](?:node:)?assert(?:\/strict)?['"]/.source;
/** Captures the bindings. */
const assertImports = new RegExp(
  `\\b(?:import|const|let|var)\\s([\\w$\\s{},:*]+?)(?:from|=[\\w$\\s(]*require\\()\\s*${assertName}\\)*(?![.()])`,
  'g',
);
const imports = /\b(?:from|import|require)[\s(]*['"]([^'"\s]+)['"]/g;
const hiddenImport =
  /\b(?:import|require)\((?!\s*['"][^'"]*['"]\s*[),])|\bvi\.(?:mock|doMock)\(|import\.meta\.glob|(?<!require ?= ?)createRequire\((?!\w*\)\.resolve)/;
const commentLines = /^[ \t]*(?:\/\/.*|\/?\*[ *](?:(?!\*\/).)*$)/gm;
const testTools = /^(?:@?synod|@?vitest|@jest|chai|fast-check)(?:\/|$)/;
const suffixes = ['.js', '.ts', '.mjs', '.mts', '.cjs', '.cts', '.jsx', '.tsx', '/index.js', '/index.ts'];
/** The functions of node:assert that can be watched without a debugger. */
const comparisons = /(?:\w*[eE]qual|\w*[tT]hrows?|\w*[rR]ejects?|\w*[mM]atch|fail|ifError|AssertionError)\b/
  .source;
const operand = /[^()[{,'"`/]|\[\w*\]|'[^'\\]*'|"[^"\\]*"/.source;
/** A call with no message, or with a string. */
const plainCall = `\\((?:${operand}|\\((?:${operand}|,|\\((?:${operand}|,)*\\))*\\))*(?:\\)|,\\s*['"\`)])`;

/** A file's imports, unless it may have such a call itself. */
type Scan = readonly string[] | 'suspect';

const scans = new Map<string, Scan>();

export function mayPassOwnError(testFiles: readonly string[]): boolean {
  const files = new Set(testFiles.filter((file) => isAbsolute(file) && !file.includes('node_modules')));
  for (const file of files) {
    const imported = isOwn(file) ? [] : getOrCreate(scans, file, () => scan(file));
    if (imported === 'suspect' || files.size > maxFiles) return true;
    for (const next of imported) files.add(next);
  }
  return false;
}

function scan(file: string): Scan {
  const text = sourceOf(file).replace(commentLines, '');
  const isUsers = !file.includes('node_modules');
  if (mayCallWithError(text) || hiddenImport.test(text)) return 'suspect';
  const require = createRequire(file);
  const files: string[] = [];
  for (const [, specifier = ''] of text.matchAll(imports)) {
    if (isBuiltin(specifier) || testTools.test(specifier)) continue;
    try {
      files.push(require.resolve(specifier));
    } catch (error) {
      const stem = resolve(dirname(file), specifier.replace(/\.[cm]?jsx?$/, ''));
      const found = specifier.startsWith('.')
        ? suffixes.map((suffix) => stem + suffix).filter(existsSync)
        : [];
      // A package may name one that is not installed. In the user's code, that is a path alias.
      const isOptional = !isUsers && Object(error).code === 'MODULE_NOT_FOUND';
      if (found.length === 0 && !isOptional) return 'suspect';
      files.push(...found);
    }
  }
  return files.filter((path) => !/\.(?:json|node)$/.test(path));
}

/** False only if every import of node:assert, and every use of its bindings, has a known form. */
function mayCallWithError(text: string): boolean {
  const bindings = [...text.matchAll(assertImports)].flatMap(
    ([, list = '']) => list.match(/[\w$]+(?=\s*(?:[,}]|$))/g) ?? [],
  );
  const rest = text.replace(assertImports, '');
  const names = bindings.filter((name) => !new RegExp(`^${comparisons}`).test(name));
  const knownUse = `(?:\\.(?:default|strict))*(?:\\.${comparisons}|(?:\\.ok)?\\)?${plainCall})`;
  const hasOtherUse = (name: string): boolean =>
    new RegExp(`(?<![\\w$.])${name.replaceAll('$', '\\$')}(?![\\w$]|${knownUse})`).test(rest);
  return new RegExp(`(?:from|\\()\\s*${assertName}`).test(rest) || names.some(hasOtherUse);
}
