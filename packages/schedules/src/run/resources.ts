import { AsyncResource, executionAsyncId } from 'node:async_hooks';
import { captureStack, locationText } from './location.js';

interface Suspect {
  readonly type: string;
  readonly resource: object;
  readonly stack: Error;
}

/** Finds the work that escapes one run, from the asynchronous resources that Node creates during it. */
export class ResourceTracker {
  /** The number of callbacks that have run, including promise reactions. */
  callbacks = 0;
  /** Set during a call of `console`. A test runner forwards the output with real I/O, for which the program does not wait. */
  isInConsole = false;
  readonly #consoleIds = new Set<number>();
  #firstId: number | undefined;
  /** Indexed from `#firstId`, because a Set would double the cost of a promise. */
  readonly #isOwn: boolean[] = [];
  /** By ID: real resources, and reactions to older promises that have not run yet. */
  readonly #suspects = new Map<number, Suspect>();

  get isPrinting(): boolean {
    return this.isInConsole || (this.#consoleIds.size > 0 && this.#consoleIds.has(executionAsyncId()));
  }

  onInit(id: number, type: string, triggerId: number, resource: object): void {
    this.#firstId ??= id;
    this.#isOwn[id - this.#firstId] = true;
    if (this.isPrinting) this.#consoleIds.add(id);
    else if (type === 'PROMISE' ? this.#isOlderPromise(triggerId) : isReal(type, resource))
      this.#suspects.set(id, { type, resource, stack: captureStack() });
  }

  onCallback(id: number): void {
    if (!this.isPrinting) this.callbacks += 1;
    if (this.#suspects.size > 0 && this.#suspects.get(id)?.type === 'PROMISE') this.#suspects.delete(id);
  }

  /** Describes the first escape. Call it when the run has ended. */
  finish(): string | undefined {
    const escapes = [...this.#suspects.values()].filter((suspect) => !wasSynchronous(suspect));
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
function isReal(type: string, resource: object): boolean {
  return type !== 'TickObject' && !(resource instanceof AsyncResource);
}

/** The synchronous functions of node:crypto and node:zlib create resources too, but give them no callback. */
function wasSynchronous({ type, resource }: Suspect): boolean {
  if (type === 'ZLIB') return !('cb' in resource);
  return type.endsWith('REQUEST') && 'run' in resource && !('ondone' in resource);
}

function describe({ type, stack }: Suspect): string {
  const location = locationText(stack);
  if (type === 'PROMISE')
    return `the code${location} waits for a promise from outside the schedule. Create it in the scenario, or await it first`;
  if (type === 'Timeout' || type === 'Immediate')
    return `a real timer was set${location}. Call the global timer functions, not a copy that was saved earlier`;
  return realWorkText(type, stack);
}

export function realWorkText(name: string, stack: Error): string {
  return `real I/O or background work (${name}) was started${locationText(stack)}. Mock it with pause()`;
}
