// A function that returns a query builder is on no stack when the query starts. Breakpoints see its writes, whoever calls it.
import type { Debugger, Session } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { getOrCreate } from '@synod/state-space/internal';
import { attachDebugger } from './debugger.js';
import { captureStack, ownerOfFile, pathOf, userLocationText } from './location.js';
import { currentWork, type RealWork } from './real-work.js';
import type { WriteSite } from './write-sites.js';

type Script = Debugger.ScriptParsedEventDataType;

const hookName = 'synod.write';
/** In a clone, Synod's other packages are outside `node_modules`. */
const synodDirectories = ['../../../', '../../../../tools/'].map((path) =>
  fileURLToPath(new URL(path, import.meta.url)),
);
const sitesByHash = new Map<string, readonly WriteSite[] | undefined>();
/** V8 allows one breakpoint in a place, so concurrent searches share them. */
const breakpoints: string[] = [];
let watchers = 0;

/** The user's writes to shared state, in work of `perform` that also makes an asynchronous call. */
export class PerformedWrites {
  /** The work that has made such a call while other work was waiting. Without one, it rightly is a single step. */
  readonly waiting: Set<RealWork> = new Set();
  /** Why some writes could not be seen. */
  gap: string | undefined;

  get places(): readonly string[] {
    return [...new Map([...this.waiting].flatMap(({ writes }) => [...writes])).values()].map(
      userLocationText,
    );
  }

  async watch(observe: () => Promise<void>): Promise<void> {
    const attached = await attachDebugger();
    if (attached === undefined) {
      this.gap = "they need Node's inspector, which this process cannot use";
      return observe();
    }
    const { session, scripts, detach } = attached;
    watchers += 1;
    try {
      const { writeSitesOf } = await import('./write-sites.js');
      Reflect.set(globalThis, Symbol.for(hookName), noteWrite);
      for (const script of usersScripts(scripts)) {
        const sites = getOrCreate(sitesByHash, script.hash, () => writeSitesOf(textOf(script, session)));
        if (sites === undefined) this.gap = `${pathOf(script.url)} cannot be parsed`;
        for (const site of sites ?? []) setBreakpoint(site, script, session);
      }
      await observe();
    } finally {
      const unused = --watchers === 0 ? breakpoints.splice(0) : [];
      for (const breakpointId of unused) session.post('Debugger.removeBreakpoint', { breakpointId });
      detach();
    }
  }
}

function noteWrite(site: number, isWrite: () => boolean): void {
  const writes = currentWork()?.writes;
  if (writes?.has(site) === false && isWrite()) writes.set(site, captureStack());
}

/** Jest loads the scripts again for each test file, in a new context. */
function usersScripts(scripts: readonly Script[]): readonly Script[] {
  const all = scripts.filter(isUsers);
  const contexts = new Map(all.map(({ url, executionContextId }) => [url, executionContextId]));
  return all.filter(({ url, executionContextId }) => contexts.get(url) === executionContextId);
}

function isUsers({ url }: Script): boolean {
  const file = pathOf(url);
  return ownerOfFile(file) === 'user' && !synodDirectories.some((directory) => file.startsWith(directory));
}

/** As compiled. Empty if the script has been collected. */
function textOf({ scriptId }: Script, session: Session): string {
  let text = '';
  session.post('Debugger.getScriptSource', { scriptId }, (error, reply) => {
    if (error === null) text = reply.scriptSource;
  });
  return text;
}

function setBreakpoint({ start, condition }: WriteSite, script: Script, session: Session): void {
  const location = {
    scriptId: script.scriptId,
    lineNumber: script.startLine + start.line - 1,
    columnNumber: start.column + (start.line === 1 ? script.startColumn : 0),
  };
  const hook = `globalThis[Symbol.for('${hookName}')](${breakpoints.length}, () => ${condition})`;
  session.post('Debugger.setBreakpoint', { location, condition: hook }, (error, reply) => {
    if (error === null) breakpoints.push(reply.breakpointId);
  });
}
