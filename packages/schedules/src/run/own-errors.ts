// `assert(value, error)` throws the caller's error, and calls nothing that can be replaced. Only a breakpoint sees it.
import { mayPassOwnError } from './assert-calls.js';
import { noteFailure } from './assertions.js';
import { attachDebugger, type Debugger, realGlobal } from './debugger.js';
import { testRunner } from './test-runner.js';

const hookName = 'synod.failedAssertion';

interface Watch {
  readonly stop?: () => void;
  /** Whether such a call may run unseen. */
  readonly lacksDebugger?: boolean;
}

export async function watchOwnErrors(callers: readonly string[]): Promise<Watch> {
  const { entries } = testRunner();
  // The debugger slows promises by a third, so a test whose imports have no such call goes without it.
  const isNeeded = entries === undefined || mayPassOwnError([...entries, ...callers]);
  if (!isNeeded) return {};
  const attached = await attachDebugger();
  if (attached === undefined) return { lacksDebugger: true };
  Reflect.set(realGlobal, Symbol.for(hookName), noteFailure);
  setBreakpoint(attached);
  return { stop: attached.detach };
}

/** V8 refuses a second breakpoint in the same place, so this may be repeated. */
function setBreakpoint({ session, scripts }: Debugger): void {
  const scriptId = scripts.find(({ url }) => url === 'node:internal/assert/utils')?.scriptId;
  if (scriptId === undefined) return;
  const condition = `globalThis[Symbol.for('${hookName}')](message)`;
  session.post('Debugger.searchInContent', { scriptId, query: 'throw message' }, (_, { result }) => {
    for (const { lineNumber } of result)
      session.post('Debugger.setBreakpoint', { location: { scriptId, lineNumber }, condition });
  });
}
