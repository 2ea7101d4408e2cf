import { captureStack, hasFile, locationText, ownerOf } from './location.js';

interface Spawn {
  readonly label: string;
  readonly caller: NodeJS.CallSite | undefined;
  readonly stack: Error;
  /** Whether the promise comes from a handler or a `Promise.all`. */
  readonly isDerived?: true;
}

interface Join {
  readonly text: string;
  /** Whether a mock has returned the promise, probably by accident, and no third task is left to race with. */
  readonly isSerial: boolean;
}

interface Wait {
  readonly task: string;
  readonly awaited: object;
  /** The result of the reaction. */
  readonly promise: object;
  readonly callers: readonly NodeJS.CallSite[];
  readonly liveTasks: number;
}

/** Finds the tasks that wait for a task which they have spawned, and so never race with it. */
export class Joins {
  /** By the place of the call of `spawn`. */
  readonly found: Map<string, Join> = new Map();
  /** `Promise.all` creates its result just before it reacts to the elements. */
  lastCreated: object = {};
  readonly #spawns = new WeakMap<object, Spawn>();

  noteSpawn(result: object, label: string, callers: readonly NodeJS.CallSite[]): void {
    this.#spawns.set(result, { label, caller: callers.find(hasFile), stack: captureStack() });
  }

  noteWait({ task, awaited, promise, callers, liveTasks }: Wait): void {
    const spawn = this.#spawns.get(awaited);
    if (spawn === undefined) return;
    const caller = callers.find(hasFile);
    const isAwait = caller === callers[0];
    if (ownerOf(caller) !== undefined && !isAwait) {
      const isCombined = callers.some(
        (site) => !hasFile(site) && site.getFunctionName()?.startsWith('all') === true,
      );
      const isBesideSpawn = caller?.getFileName() === spawn.caller?.getFileName();
      this.#spawns.set(isCombined ? this.lastCreated : promise, {
        ...spawn,
        ...(isBesideSpawn && { caller }),
        isDerived: true,
      });
      return;
    }
    const isExplicit = functionOf(caller) === functionOf(spawn.caller);
    // A task that awaits or returns its own `Promise.all` means to.
    if (spawn.isDerived === true && (isExplicit || ownerOf(caller) === undefined)) return;
    const place = locationText(spawn.stack);
    const text = `task "${task}" waits for the promise of spawn("${spawn.label}"). If it should not, write "void spawn(…)"`;
    const earlier = this.found.get(place);
    const isSerial = !isExplicit && liveTasks === 2 && earlier?.isSerial !== false;
    this.found.set(place, { text: earlier?.text ?? text, isSerial });
  }
}

function functionOf(site: NodeJS.CallSite | undefined): string {
  return `${site?.getFileName()}:${site?.getEnclosingLineNumber()}:${site?.getEnclosingColumnNumber()}`;
}
