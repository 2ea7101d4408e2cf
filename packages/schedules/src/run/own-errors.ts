// `assert(value, error)` throws the caller's error, and calls nothing that can be replaced. Only a breakpoint sees it.
import { runInThisContext } from 'node:vm';
import { mayPassOwnError } from './assert-calls.js';
import { noteFailure } from './assertions.js';

const hookName = 'synod.failedAssertion';

/** Returns the function that stops watching. */
export async function watchOwnErrors(testFiles: readonly string[]): Promise<(() => void) | undefined> {
  // The debugger is slow to start, and deoptimizes WebAssembly, so most tests go without it.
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
