// Follows a test's imports in search of `assert(value, error)`. A wrong match only costs time, so a doubt counts as one.
import { existsSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, isAbsolute, resolve } from 'node:path';
import { getOrCreate } from '@synod/state-space/internal';
import { isOwn, sourceOf } from './location.js';

/** Reading more would take longer than the debugger does. */
const maxFiles = 500;
const assertImports = /\b(?:from|import|require)[\s(]*['"](?:node:)?assert(?:\/strict)?['"]/g;
const imports = /\b(?:from|import|require)[\s(]*['"]([^'"\s]+)['"]/g;
const computedImport = /\b(?:import|require)\(\s*[^'"\s]/;
const testTools = /^(?:@?synod|@?vitest|@jest|chai|fast-check)(?:\/|$)/;
const suffixes = ['.js', '.ts', '.mjs', '.mts', '.cjs', '.cts', '.jsx', '.tsx', '/index.js', '/index.ts'];
/** The arguments of a call with no message, or with a string. */
const plainArguments = /(?:[^(),]|\((?:[^()]|\([^()]*\))*\))*(?:\)|,\s*['"`)])/.source;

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
  const text = sourceOf(file);
  const isUsers = !file.includes('node_modules');
  if (mayCallWithError(text) || (isUsers && computedImport.test(text))) return 'suspect';
  const require = createRequire(file);
  const files: string[] = [];
  for (const [, specifier = ''] of text.matchAll(imports)) {
    if (isBuiltin(specifier) || testTools.test(specifier)) continue;
    try {
      files.push(require.resolve(specifier));
    } catch (error) {
      const stem = resolve(dirname(file), specifier.replace(/\.[cm]?jsx?$/, ''));
      // A package may name one that is not installed. In the user's code, that is a path alias.
      const isOptional = !isUsers && Object(error).code === 'MODULE_NOT_FOUND';
      if (specifier.startsWith('.'))
        files.push(...suffixes.map((suffix) => stem + suffix).filter(existsSync));
      else if (!isOptional) return 'suspect';
    }
  }
  return files.filter((path) => !/\.(?:json|node)$/.test(path));
}

/** Looks for a call whose message may be no string, under any name that the import could give the function. */
function mayCallWithError(text: string): boolean {
  const names = [...text.matchAll(assertImports)].flatMap(({ index }) => {
    const before = text.slice(Math.max(0, index - 300), index);
    const declaration = before.split(/\b(?:import|export|const|let|var)\s/).at(-1) ?? '';
    return ['ok', 'strict', ...(declaration.match(/\w+/g) ?? [])];
  });
  return names.length > 0 && new RegExp(`\\b(?:${names.join('|')})\\((?!${plainArguments})`).test(text);
}
