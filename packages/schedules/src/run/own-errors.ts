// `assert(value, error)` throws the caller's error, and calls nothing that can be replaced. Only a breakpoint sees it.
import { dirname, resolve } from 'node:path';
import { runInThisContext } from 'node:vm';
import { noteFailure } from './assertions.js';
import { isOwn, sourceOf } from './location.js';

const hookName = 'synod.failedAssertion';
const assertImports = /^.*['":]assert(?:\/strict)?['"].*/gm;
const aliasedImport = /\b(?:from|import|require)[\s(]*['"](?:[@~]\/|#)/;
const relativeImports = /\b(?:from|import|require)[\s(]*['"](\.[^'"]*?)(?:\.[cm]?[jt]sx?)?['"]/g;
const suffixes = ['.js', '.ts', '.mjs', '.mts', '.cjs', '.cts', '.jsx', '.tsx', '/index.js', '/index.ts'];

/** Returns the function that stops watching. */
export async function watchOwnErrors(testFiles: readonly string[]): Promise<(() => void) | undefined> {
  if (!process.features.inspector || !mayPassOwnError(testFiles)) return undefined;
  const { Session } = await import('node:inspector');
  const session = new Session();
  const scripts: string[] = [];
  const condition = `globalThis[Symbol.for('${hookName}')](message)`;
  // Under Jest, Node has another global object than this module.
  Reflect.set(runInThisContext('globalThis'), Symbol.for(hookName), noteFailure);
  session.connect();
  session.on('Debugger.scriptParsed', ({ params: { url, scriptId } }) => {
    if (url === 'node:internal/assert/utils') scripts.push(scriptId);
  });
  // A session in the same thread answers at once.
  session.post('Debugger.enable');
  for (const scriptId of scripts)
    session.post('Debugger.searchInContent', { scriptId, query: 'throw message' }, (_, { result }) => {
      for (const { lineNumber } of result)
        session.post('Debugger.setBreakpoint', { location: { scriptId, lineNumber }, condition });
    });
  return () => session.disconnect();
}

/** The debugger is slow to start, and deoptimizes WebAssembly, so most tests go without it. */
function mayPassOwnError(testFiles: readonly string[]): boolean {
  const files = new Set(testFiles.filter((file) => !file.includes('node_modules')));
  for (const file of files) {
    if (isOwn(file)) continue;
    const text = sourceOf(file);
    if (mayCallWithError(text) || aliasedImport.test(text)) return true;
    for (const [, stem] of text.matchAll(relativeImports))
      for (const suffix of suffixes) files.add(resolve(dirname(file), stem + suffix));
  }
  return false;
}

/** Looks for a call whose message may be no string, under any imported name. A wrong match only costs time. */
function mayCallWithError(text: string): boolean {
  const names = text
    .match(assertImports)
    ?.join()
    .match(/\w+/g)
    ?.filter((name) => name !== 'require');
  return (
    names !== undefined &&
    new RegExp(`\\b(?:ok|strict|${names.join('|')})\\([^;]*?,\\s*[a-z_$]`, 'i').test(text)
  );
}
