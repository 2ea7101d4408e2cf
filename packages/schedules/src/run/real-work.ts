import { AsyncResource, executionAsyncId } from 'node:async_hooks';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { Job } from './event-loop.js';
import { captureStack, locationText } from './location.js';
import { isImport, isReal, type Suspect, wasSynchronous } from './resources.js';
import { Sandbox } from './sandbox.js';

type Resource = Omit<Suspect, 'stack'>;

/** Only catches work that never ends. */
const maxWaitMs = 30_000;
/** The rest of an escaped run has real timers, so it may take far too long. */
const windDownMs = 10_000;

/** Node's loader does not reveal who imports. */
export const firstImport: string = 'the first import of a module';

/** Follows work that runs on the real event loop, and all that it starts. */
export class RealWork {
  static readonly running: Set<RealWork> = new Set();

  /** The callbacks that belong to the work. */
  readonly ids: Set<number> = new Set();
  readonly resources: Map<number, Resource> = new Map();
  /** Whether code of the scenario has run outside its sandbox. */
  hasResumedScenario = false;
  readonly sandbox: Sandbox;

  constructor(sandbox: Sandbox) {
    this.sandbox = sandbox;
    RealWork.running.add(this);
  }

  get pending(): readonly Resource[] {
    return [...this.resources.values()].filter(isPending);
  }

  onInit(id: number, type: string, resource: object): void {
    if (!this.ids.has(executionAsyncId())) return;
    this.ids.add(id);
    if (type === 'Timeout' && isAlarm()) return;
    if (type !== 'PROMISE' && isReal(type, resource)) this.resources.set(id, { type, resource });
  }

  onCallback(id: number): void {
    if (this.sandbox.resources.owns(id)) {
      this.hasResumedScenario = true;
      this.ids.add(id);
    }
    const called = this.resources.get(id);
    if (called !== undefined && isRequest(called)) this.resources.delete(id);
  }

  /** Fails the run if this work caused the error that Node is reporting. */
  claims(title: string, cause: unknown): boolean {
    const id = executionAsyncId();
    const isOwn = this.ids.has(id) || this.sandbox.resources.owns(id);
    if (isOwn) this.sandbox.tasks.fail(title, cause);
    return isOwn;
  }

  close(): void {
    RealWork.running.delete(this);
    // Nothing will clear these, so they would keep the process alive.
    for (const { type, resource } of this.pending)
      if (type === 'Timeout') (resource as NodeJS.Timeout).unref();
  }
}

/** The run whose code is executing, in its sandbox or as real work. */
export function currentSandbox(): Sandbox | undefined {
  return Sandbox.active ?? currentWork()?.sandbox;
}

export function currentWork(): RealWork | undefined {
  return [...RealWork.running].find(({ ids }) => ids.has(executionAsyncId()));
}

/** Emscripten's SIGALRM, with which PGlite flushes its statistics when idle. No user can await it. */
function isAlarm(): boolean {
  return /setitimer_js.*\n.*wasm:/.test(String(captureStack().stack));
}

/** A request has one callback. Timers and handles can have any number. */
function isRequest({ resource }: Resource): boolean {
  return !('hasRef' in resource);
}

function isPending(entry: Resource): boolean {
  const { type, resource } = entry;
  if (isRequest(entry)) return type !== 'FILEHANDLE' && type !== 'DIRHANDLE' && !wasSynchronous(entry);
  return '_destroyed' in resource ? resource._destroyed !== true : (resource as NodeJS.Timeout).hasRef();
}

/** Runs the work of `perform`. It is one step of the schedule only if nothing of it is left afterwards. */
export async function runToCompletion(job: Job, sandbox: Sandbox): Promise<void> {
  const scope = job.runInAsyncScope(() => new AsyncResource('SynodWork'));
  const work = new RealWork(sandbox);
  work.ids.add(scope.asyncId());
  sandbox.isPerforming = true;
  const hasFinished = await settlesInTime(scope.runInAsyncScope(() => job.work?.()));
  job.workPath = `${work.ids.size} ${sandbox.isContended}`;
  // Read first, so that the result does not depend on how quickly a request completes.
  const requests = work.pending.filter(isRequest);
  await nextTurn();
  sandbox.isPerforming = false;
  work.close();
  const escape = (reason: string): void => sandbox.escape(`the step "${job.label}" ${reason}`);
  const pending = [...requests, ...work.pending];
  if (!hasFinished)
    escape(
      `did not finish in ${maxWaitMs / 1000} s. It cannot wait for another task, or for a lock that one holds`,
    );
  else if (work.hasResumedScenario)
    escape('resumed other code of the scenario. Return a result, and act on it after perform()');
  else if (pending[0] !== undefined)
    escape(
      `left work running (${pending[0].type}). Await all that it starts, and open connections before the search`,
    );
}

function settlesInTime(work: unknown): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, maxWaitMs, false);
    void Promise.allSettled([work]).then(() => {
      clearTimeout(timer);
      return resolve(true);
    });
  });
}

/**
 * Lets the work that escaped a run finish, if it could be one-time initialization, such as a first import. Returns its
 * name, or undefined if it is anything else or leaves something running.
 */
export async function finishInitialization(sandbox: Sandbox): Promise<string | undefined> {
  const { escapes, compilations } = sandbox.resources;
  const requests = [...escapes].filter(([, { type }]) => type !== 'PROMISE');
  const first = requests[0]?.[1] ?? compilations[0];
  if (first === undefined || !requests.every(([, entry]) => isRequest(entry))) return undefined;
  const work = new RealWork(sandbox);
  for (const [id, entry] of requests) work.resources.set(id, entry);
  const start = performance.now();
  const isBusy = (): boolean =>
    work.pending.some(isRequest)
      ? performance.now() - start < maxWaitMs
      : work.pending.length > 0 &&
        sandbox.tasks.unfinished.length > 0 &&
        performance.now() - start < windDownMs;
  sandbox.isWindingDown = true;
  for (const job of sandbox.loop.io) job.runInAsyncScope(() => sandbox.queue(job));
  await settlesInTime(Promise.allSettled(compilations.map(({ resource }) => Promise.resolve(resource))));
  do await sleep(1);
  while (isBusy());
  sandbox.isWindingDown = false;
  work.close();
  if (sandbox.tasks.unfinished.length > 0) return undefined;
  // A timer may be the module's own.
  if (work.pending.some(({ type }) => type !== 'Timeout' && type !== 'Immediate')) return undefined;
  return isImport(first.stack) ? firstImport : `the initialization${locationText(first.stack)}`;
}
