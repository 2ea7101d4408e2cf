import { captureStack, hasFile, locationText } from './location.js';

interface Spawn {
  readonly label: string;
  readonly caller: NodeJS.CallSite | undefined;
  readonly stack: Error;
}

interface Join {
  readonly text: string;
  /** Whether the task says `await spawn(…)` itself. Otherwise a mock has probably returned that promise by accident. */
  readonly isExplicit: boolean;
}

/** Finds the tasks that wait for a task which they have spawned, and so never race with it. */
export class Joins {
  /** By the place of the call of `spawn`. */
  readonly found: Map<string, Join> = new Map();
  readonly #spawns = new WeakMap<object, Spawn>();

  noteSpawn(result: object, label: string, callers: readonly NodeJS.CallSite[]): void {
    this.#spawns.set(result, { label, caller: callers.find(hasFile), stack: captureStack() });
  }

  noteWait(task: string, awaited: object, callers: readonly NodeJS.CallSite[]): void {
    const spawn = this.#spawns.get(awaited);
    if (spawn === undefined) return;
    const caller = callers.find(hasFile);
    const isSameFile = caller?.getFileName() === spawn.caller?.getFileName();
    // A handler or a `Promise.all` beside the call is deliberate, and lets the tasks overlap.
    if (isSameFile && caller !== callers[0]) return;
    const isExplicit = isSameFile && functionOf(caller) === functionOf(spawn.caller);
    const place = locationText(spawn.stack);
    const text = `task "${task}" waits for the promise of spawn("${spawn.label}"). If it should not, write "void spawn(…)"`;
    if (!this.found.has(place)) this.found.set(place, { text, isExplicit });
  }
}

function functionOf(site: NodeJS.CallSite | undefined): string {
  return `${site?.getEnclosingLineNumber()}:${site?.getEnclosingColumnNumber()}`;
}
