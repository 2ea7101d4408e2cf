import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { promiseHooks } from 'node:v8';
import { Joins } from './joins.js';
import {
  callersOf,
  captureStack,
  hasFile,
  isUsersCode,
  locationText,
  ownerOf,
  placeOf,
  userLocationText,
} from './location.js';
import { currentSandbox, runToCompletion } from './real-work.js';
import { Sandbox } from './sandbox.js';

/** An `await`, a `then`, a returned promise, or a call from a callback. */
interface Site {
  readonly stack: Error;
  readonly isUsers: boolean;
  /** Whether it has resumed in a later turn, so that other tasks could run meanwhile. */
  hasYielded?: boolean;
  /** Whether it has resumed in the same turn, while other work was waiting. */
  hasExcluded?: boolean;
  /** Whether it awaits a mock, or is followed by another call that takes no turn, as a read is by a write. */
  mayBeIo?: boolean;
}

/** In stack traces. */
export const maxCost: number = 20_000;
/** In frames. It must reach through a database driver. */
const maxDepth = 100;

/** Searches share it, because each new one would give Node's resources another shape, which slows every later run. */
const taskStorage = new AsyncLocalStorage<string>();
let observedRuns = 0;

/** Observes where the code waits. That takes a stack trace for each promise, so only a few runs are observed. */
export class AwaitObserver {
  readonly joins: Joins = new Joins();
  /** The label of the task whose code is running. */
  readonly task: AsyncLocalStorage<string> = taskStorage;
  /** The number of stack traces so far. */
  cost = 0;
  readonly #sites = new Map<string, Site>();
  readonly #mocked = new WeakSet<object>();
  /** The calls of mocks that follow an await. If such a promise is returned, no code of the user waits for it. */
  readonly #calls = new WeakMap<object, Site | undefined>();
  readonly #onResume = new WeakMap<object, () => void>();
  /** Has every pending promise. */
  readonly #onSettle = new WeakMap<object, () => void>();
  /** The await whose continuation is running, until that creates a promise. */
  #resumed: Site | undefined;
  #isInContinuation = false;
  #hasTaskYielded = false;

  /** The places of the awaits across which no other task could take a turn. Many calls of a library rightly take none, such as a lock's. */
  get atomicAwaits(): readonly string[] {
    const all = [...this.#sites.values()].filter(
      (site) => site.hasExcluded === true && site.hasYielded !== true,
    );
    const suspects = all.filter(
      ({ isUsers, mayBeIo }) => isUsers && (mayBeIo === true || !this.#hasTaskYielded),
    );
    if (suspects.length > 0 || this.#hasTaskYielded)
      return suspects.map(({ stack }) => userLocationText(stack));
    return all.map(({ stack }) => locationText(stack));
  }

  /** Returns the function that stops observing. */
  observe(sandbox: Sandbox): () => void {
    const { tasks, loop } = sandbox;
    const init = (promise: object, parent: object | undefined): void => {
      if (currentSandbox() !== sandbox || tasks.liveCount + loop.io.length === 0) return;
      if (this.cost > maxCost) return;
      const callers = callersOf(init);
      const owner = ownerOf(callers.find(hasFile));
      // An await wraps a query builder in a promise of its own.
      const mayWrapQuery = parent !== undefined && sandbox.isPerforming;
      if ((owner === 'user' || owner === 'mock') && !mayWrapQuery) this.#mocked.add(promise);
      this.cost += 1;
      if (this.#resumed !== undefined && this.#mocked.has(promise))
        this.#calls.set(promise, this.#siteOf(callers.filter(hasFile).slice(1).findLast(isUsersCode)));
      this.#noteNextCall(promise, owner !== undefined, sandbox);
      if (parent === undefined) this.joins.lastCreated = promise;
      if (parent !== undefined) this.#noteWait(promise, parent, callers, sandbox);
    };
    const settled = (promise: object): void => {
      this.#onSettle.get(promise)?.();
      this.#onSettle.delete(promise);
    };
    // Inside `perform`, a callback that starts more work stands for an await.
    const initResource = (): void => {
      // Other tests run meanwhile.
      if (currentSandbox() !== sandbox) return;
      const callers = this.#callersInWork(initResource, sandbox);
      const site = isFirstCall(callers) ? undefined : this.#siteOf(callers.find(isUsersCode));
      if (site === undefined) return;
      site.hasExcluded = true;
      site.mayBeIo = true;
    };
    const stop = promiseHooks.createHook({
      init,
      before: (promise) => this.#onResume.get(promise)?.(),
      after: () => {
        this.#isInContinuation = false;
        // A query that is returned starts only in a later microtask.
        if (!sandbox.isPerforming) this.#resumed = undefined;
      },
      settled,
    });
    const callbacks = createHook({ init: initResource }).enable();
    observedRuns += 1;
    return () => {
      stop();
      callbacks.disable();
      if (--observedRuns === 0) taskStorage.disable();
    };
  }

  /** Empty unless the work of `perform` is running, outside an await's continuation, while other work is waiting. */
  #callersInWork(hook: (...args: never[]) => void, sandbox: Sandbox): readonly NodeJS.CallSite[] {
    const isContendedWork = sandbox.isPerforming && Sandbox.active === undefined && sandbox.isContended;
    if (!isContendedWork || this.#isInContinuation || this.cost > maxCost) return [];
    const callers = callersOf(hook, maxDepth);
    const isInEngine = callers.some((caller) => caller.getFileName()?.startsWith('wasm:') === true);
    return isInEngine ? [] : callers;
  }

  #noteNextCall(promise: object, isProgram: boolean, { loop, isPerforming }: Sandbox): void {
    const site = isProgram ? this.#resumed : undefined;
    const { turn } = loop;
    if (isProgram || !isPerforming) this.#resumed = undefined;
    this.#onSettle.set(promise, () => {
      if (site !== undefined) site.mayBeIo ||= loop.turn === turn;
    });
  }

  #noteWait(promise: object, awaited: object, callers: readonly NodeJS.CallSite[], sandbox: Sandbox): void {
    const { loop, isContended, tasks } = sandbox;
    const { turn } = loop;
    const task = this.task.getStore();
    const isCaller = task !== undefined || tasks.liveCount === 0;
    const site = this.#siteOf(callers.find(hasFile)) ?? this.#calls.get(awaited);
    if (task !== undefined)
      this.joins.noteWait({ task, awaited, promise, callers, liveTasks: tasks.liveCount });
    this.#onResume.set(promise, () => {
      // The hook also runs when a wrapper adopts a thenable. Its parent is the waiting function's own promise, still pending.
      if (this.#onSettle.has(awaited)) return;
      this.#hasTaskYielded ||= isCaller && loop.turn > turn;
      if (site === undefined) return;
      site.hasYielded ||= loop.turn > turn;
      site.hasExcluded ||= isContended;
      site.mayBeIo ||= this.#mocked.has(awaited);
      this.#isInContinuation = site.isUsers;
      if (site.isUsers) this.#resumed = site;
    });
  }

  #siteOf(caller: NodeJS.CallSite | undefined): Site | undefined {
    const owner = ownerOf(caller);
    const place = placeOf(caller);
    if (owner !== undefined && !this.#sites.has(place))
      this.#sites.set(place, { stack: captureStack(), isUsers: owner === 'user' });
    return this.#sites.get(place);
  }
}

/** Whether the stack begins with the call of the work of `perform`, and not with a callback. */
function isFirstCall(callers: readonly NodeJS.CallSite[]): boolean {
  return callers.some((caller) => hasFile(caller) && caller.getFunctionName() === runToCompletion.name);
}
