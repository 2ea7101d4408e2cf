// `assert(value, error)` throws the caller's error, and calls nothing that can be replaced. Only a breakpoint sees it.
import type { Session } from 'node:inspector';
import { runInThisContext } from 'node:vm';
import { mayPassOwnError } from './assert-calls.js';
import { noteFailure } from './assertions.js';
import { testRunner } from './test-runner.js';

const hookName = 'synod.failedAssertion';
const lastingSession = Symbol.for('synod.debuggerSession');

interface Watch {
  readonly stop?: () => void;
  /** Whether such a call may run unseen. */
  readonly lacksDebugger?: boolean;
}

export async function watchOwnErrors(callers: readonly string[]): Promise<Watch> {
  const { entries, mayCollectCoverage } = testRunner();
  // The debugger slows promises by a third, so a test whose imports have no such call goes without it.
  const isNeeded = entries === undefined || mayPassOwnError([...entries, ...callers]);
  if (!isNeeded) return {};
  if (!process.features.inspector || Reflect.has(process, 'permission')) return { lacksDebugger: true };
  const inspector = await import('node:inspector');
  // Under Jest, Node has another global object than this module.
  const realGlobal: object = runInThisContext('globalThis');
  Reflect.set(realGlobal, Symbol.for(hookName), noteFailure);
  if (lastingSession in realGlobal) return {};
  const session = new inspector.Session();
  setBreakpoint(session);
  if (!mayCollectCoverage) return { stop: () => session.disconnect() };
  // When the last debugger leaves, V8 forgets its block coverage, so untested branches would count as covered.
  Reflect.set(realGlobal, lastingSession, session);
  return {};
}

function setBreakpoint(session: Session): void {
  const scripts: string[] = [];
  const condition = `globalThis[Symbol.for('${hookName}')](message)`;
  session.connect();
  session.on('Debugger.scriptParsed', ({ params: { url, scriptId } }) => {
    if (url === 'node:internal/assert/utils') scripts.push(scriptId);
  });
  // A session in the same thread answers at once.
  session.post('Debugger.enable', { maxScriptsCacheSize: 0 });
  for (const scriptId of scripts)
    session.post('Debugger.searchInContent', { scriptId, query: 'throw message' }, (_, { result }) => {
      for (const { lineNumber } of result)
        session.post('Debugger.setBreakpoint', { location: { scriptId, lineNumber }, condition });
    });
}
