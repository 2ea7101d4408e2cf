import { AsyncResource, executionAsyncId } from 'node:async_hooks';
import { isAbsolute } from 'node:path';
import { captureStack, framesOf, locationText } from './location.js';

export interface Suspect {
  readonly type: string;
  readonly resource: object;
  readonly stack: Error;
}

const importText =
  'import() does real work each time under a loader such as tsx or vitest. If the code keeps the module, call it once before the search. Otherwise let Node load the importing file (in vitest, with server.deps.external)';
const isLoader = (file: string): boolean => file.startsWith('node:internal/modules/esm/');

/** Finds the work that escapes one run, from the asynchronous resources that Node creates during it. */
export class ResourceTracker {
  /** The number of callbacks that have run, including promise reactions. */
  callbacks = 0;
  #isUntracked = false;
  readonly #untrackedIds = new Set<number>();
  /** Background work that has no asynchronous resource. */
  readonly compilations: Suspect[] = [];
  #firstId: number | undefined;
  /** Indexed from `#firstId`, because a Set would double the cost of a promise. */
  readonly #isOwn: boolean[] = [];
  /** By ID: real resources, and reactions to older promises that have not run yet. */
  readonly #suspects = new Map<number, Suspect>();

  get isUntracked(): boolean {
    return this.#isUntracked || (this.#untrackedIds.size > 0 && this.#untrackedIds.has(executionAsyncId()));
  }

  onInit(id: number, type: string, triggerId: number, resource: object): void {
    this.#firstId ??= id;
    this.#isOwn[id - this.#firstId] = true;
    if (this.isUntracked || (type === 'Timeout' && isDateCache(resource))) this.#untrackedIds.add(id);
    else if (type === 'PROMISE' ? this.#isOlderPromise(triggerId) : isReal(type, resource))
      this.#suspects.set(id, { type, resource, stack: captureStack() });
  }

  onCallback(id: number): void {
    if (!this.isUntracked) this.callbacks += 1;
    if (this.#suspects.size > 0 && this.#suspects.get(id)?.type === 'PROMISE') this.#suspects.delete(id);
  }

  owns(id: number): boolean {
    return this.#isOwn[id - (this.#firstId ?? Infinity)] === true && !this.#untrackedIds.has(id);
  }

  /** By ID. */
  get escapes(): ReadonlyMap<number, Suspect> {
    return new Map([...this.#suspects].filter(([, suspect]) => !wasSynchronous(suspect)));
  }

  /** Calls a function with the real globals, and ignores the work that it starts. */
  untracked<Result>(call: () => Result): Result {
    this.#isUntracked = true;
    try {
      return call();
    } finally {
      this.#isUntracked = false;
    }
  }

  /** Describes the first escape. Call it when the run has ended. */
  finish(): string | undefined {
    const escapes = this.#suspects.size === 0 ? [] : [...this.escapes.values()];
    // The abandoned run will never clear its intervals, which would keep the process alive.
    for (const { type, resource } of escapes) if (type === 'Timeout') (resource as NodeJS.Timeout).unref();
    return escapes[0] && describe(escapes[0]);
  }

  /** A promise's trigger is the promise that it waits for or, if there is none, the running callback. */
  #isOlderPromise(triggerId: number): boolean {
    const index = triggerId - (this.#firstId as number);
    return (index < 0 || this.#isOwn[index] !== true) && triggerId !== executionAsyncId();
  }
}

/** An AsyncResource only carries a context. Any unknown type counts as real. */
export function isReal(type: string, resource: object): boolean {
  return type !== 'TickObject' && !(resource instanceof AsyncResource) && !isDateCache(resource);
}

/** node:http caches its Date header for a second, even for an injected request. */
function isDateCache(resource: object): boolean {
  const { _onTimeout: callback } = resource as { _onTimeout?: () => void };
  return callback?.name === 'resetCache' && String(captureStack().stack).includes('(node:internal/http:');
}

/** The synchronous functions of node:crypto and node:zlib create resources too, but give them no callback. */
export function wasSynchronous({ type, resource }: Omit<Suspect, 'stack'>): boolean {
  if (type === 'ZLIB') return !('cb' in resource);
  return type.endsWith('REQUEST') && 'run' in resource && !('ondone' in resource);
}

function describe({ type, stack }: Suspect): string {
  const location = locationText(stack);
  if (isImport(stack)) return realWorkText(type, stack);
  if (type === 'PROMISE' && location === '')
    return `the code waits for a promise from outside the schedule. Await it first. ${importText}`;
  if (type === 'PROMISE')
    return `the code${location} waits for a promise from outside the schedule. Create it in the scenario, or await it first`;
  if (type === 'Timeout' || type === 'Immediate')
    return `a real timer was set${location}. The code saved a timer function before the search. Load that module only in the scenario, with perform('load', () => import(…))`;
  return realWorkText(type, stack);
}

export function realWorkText(name: string, stack: Error): string {
  if (isImport(stack)) return importText;
  return `real I/O or background work (${name}) was started${locationText(stack)}. Mock it with pause(), wrap it in perform(), or do it once before the search`;
}

/** Whether the innermost frame, apart from Node's I/O and this package, is that of Node's loader. */
export function isImport(stack: Error): boolean {
  return isLoader(framesOf(stack).find(({ file }) => isLoader(file) || isAbsolute(file))?.file ?? '');
}
