// A function that returns a query builder is on no stack when the query starts. Breakpoints still see its writes.
import type { Debugger, Profiler, Session } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { getOrCreate } from '@synod/state-space/internal';
import { attachDebugger } from './debugger.js';
import { ownerOfFile, pathOf, userLocationText } from './location.js';
import type { RealWork } from './real-work.js';
import { type Breakpoint, watchWrites } from './write-breakpoints.js';
import type { WriteSite } from './write-sites.js';

type Script = Debugger.ScriptParsedEventDataType;

/** In a clone, Synod's other packages are outside `node_modules`. */
const synodDirectories = ['../../../', '../../../../tools/'].map((path) =>
  fileURLToPath(new URL(path, import.meta.url)),
);
const sitesByText = new Map<string, readonly WriteSite[] | undefined>();
/** Each takes a few milliseconds to set and remove. */
const maxBreakpoints = 500;
/** In characters. To watch all of so little code is quicker than to ask V8 what has run. */
const smallProgram = 30_000;
/** Before Node 22, V8 omits a long function until it has run several times. */
const knowsWhatRan = Number.parseInt(process.versions.node, 10) >= 22;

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

  /** @param rerun runs the same code unobserved, because V8 forgets functions that have not run lately */
  async watch(observe: () => Promise<void>, rerun: () => Promise<void>): Promise<void> {
    const attached = await attachDebugger();
    if (attached === undefined) {
      this.gap = "they need Node's inspector, which this process cannot use";
      return observe();
    }
    try {
      const breakpoints = await this.#breakpointsIn(usersScripts(attached.scripts), attached.session, rerun);
      const isOverLimit = breakpoints.length > maxBreakpoints;
      if (isOverLimit)
        this.gap = `there are over ${maxBreakpoints} to watch. Give the search its own test file, on Node 22 or later`;
      const stop = watchWrites(isOverLimit ? [] : breakpoints, attached.session);
      await observe().finally(stop);
    } finally {
      attached.detach();
    }
  }

  async #breakpointsIn(
    scripts: readonly Script[],
    session: Session,
    rerun: () => Promise<void>,
  ): Promise<readonly Breakpoint[]> {
    if (scripts.length === 0) return [];
    const { writeSitesOf } = await import('./write-sites.js');
    const isSmall = scripts.reduce((sum, { length = 0 }) => sum + length, 0) <= smallProgram;
    const watchesAll = isSmall || !knowsWhatRan;
    if (!watchesAll) await rerun();
    const coverage = watchesAll ? undefined : coverageOf(session);
    const breakpoints: Breakpoint[] = [];
    for (const script of scripts) {
      if (breakpoints.length > maxBreakpoints) break;
      const text = textOf(script, session);
      const ranges =
        coverage === undefined
          ? [{ startOffset: 0, endOffset: text.length }]
          : executedRanges(coverage.get(script.scriptId) ?? [], text);
      if (ranges.length === 0) continue;
      const sites = getOrCreate(sitesByText, text, () => writeSitesOf(text));
      if (sites === undefined) this.gap = `${pathOf(script.url)} cannot be parsed`;
      for (const site of sites ?? [])
        if (
          ranges.some(({ startOffset, endOffset }) => startOffset <= site.offset && site.offset < endOffset)
        )
          breakpoints.push(breakpointAt(site, script));
    }
    return breakpoints;
  }
}

/** By script. Unlike precise coverage, this leaves the counters of the user's coverage tool alone. */
function coverageOf(session: Session): ReadonlyMap<string, readonly Profiler.FunctionCoverage[]> {
  const coverage = new Map<string, readonly Profiler.FunctionCoverage[]>();
  session.post('Profiler.getBestEffortCoverage', (_, { result }) => {
    for (const { scriptId, functions } of result) coverage.set(scriptId, functions);
  });
  return coverage;
}

/** The functions that have run, other than the module itself. They include their closures, which V8 may have forgotten. */
function executedRanges(
  functions: readonly Profiler.FunctionCoverage[],
  text: string,
): readonly Profiler.CoverageRange[] {
  return functions.flatMap(({ functionName, ranges }) =>
    ranges.filter(({ startOffset, count }) => {
      const isScript = startOffset === 0 && functionName === '';
      const isRunnersWrapper = /^[^)]*\b(?:__vite_ssr_import__|__dirname),/.test(text.slice(startOffset));
      return count > 0 && !isScript && !isRunnersWrapper;
    }),
  );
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

function breakpointAt({ start, condition }: WriteSite, script: Script): Breakpoint {
  const location = {
    scriptId: script.scriptId,
    lineNumber: script.startLine + start.line - 1,
    columnNumber: start.column + (start.line === 1 ? script.startColumn : 0),
  };
  return { location, condition };
}
