// Replaces Node's sources of nondeterminism.
import { AsyncResource, createHook } from 'node:async_hooks';
import { ChildProcess } from 'node:child_process';
import dgram from 'node:dgram';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { runInThisContext } from 'node:vm';
import { BroadcastChannel, MessagePort, Worker } from 'node:worker_threads';
import zlib from 'node:zlib';
import { type Clock, createClock } from '@sinonjs/fake-timers';
import { InputError } from '@synod/tla';
import { watchAssertions } from './assertions.js';
import { captureStack } from './location.js';
import { replaceOutput } from './output.js';
import { replaceRandomness } from './randomness.js';
import { currentWork, RealWork } from './real-work.js';
import { activeSandbox, type Callable, define, type Replacement, replace, restoreAll } from './replace.js';
import { realWorkText } from './resources.js';
import { Sandbox } from './sandbox.js';
import { adoptTimer, Timer, type TimerKind, timeoutSignal, timerPromise } from './timers.js';

const startTime = Date.UTC(2030, 0, 1);
/** `performance.now()` is never 0 in a real program, and some code takes 0 for "not set". */
const uptimeMs = 1000;

const hook = createHook({
  init(id, type, triggerId, resource: object) {
    const sandbox = Sandbox.active;
    if (sandbox === undefined) for (const work of RealWork.running) work.onInit(id, type, resource);
    else if (type !== 'Timeout' || sandbox.resources.isUntracked || !adoptTimer(sandbox, resource))
      sandbox.resources.onInit(id, type, triggerId, resource);
  },
  before(id) {
    if (Sandbox.active !== undefined) Sandbox.active.resources.onCallback(id);
    else for (const work of RealWork.running) work.onCallback(id);
  },
});
let searches = 0;
let installedTimers: readonly unknown[] = [];

/** Runs a search with the globals replaced. Concurrent searches share the replacements. */
export async function withGlobals<Result>(search: () => Promise<Result>): Promise<Result> {
  // These are the marks of vitest's and Jest's fake timers, and of those of node:test.
  if (currentTimers().some((timer) => 'clock' in timer || timer.name.includes('#createTimer')))
    throw new InputError('fake-timers', 'assertSchedules has its own clock. Turn off the fake timers first.');
  try {
    if (searches++ === 0) install();
    return await search();
  } finally {
    if (--searches === 0) uninstall();
  }
}

/** Whether another fake clock has taken over, whose timers the scheduler cannot see. */
export function areTimersReplaced(): boolean {
  return currentTimers().some((timer, index) => timer !== installedTimers[index]);
}

function currentTimers(): readonly { readonly name: string }[] {
  return [setTimeout, setInterval, setImmediate, queueMicrotask, Reflect.get(process, 'nextTick')];
}

function install(): void {
  // Mocks of fetch use Response, whose first use compiles WebAssembly in the background.
  Reflect.get(globalThis, 'Response');
  replaceTimers();
  replaceClocks();
  replaceRandomness();
  watchUntrackedWork();
  interceptErrors();
  watchAssertions();
  replaceOutput();
  installedTimers = currentTimers();
  syncBuiltinESMExports();
  hook.enable();
}

function uninstall(): void {
  hook.disable();
  restoreAll();
  syncBuiltinESMExports();
}

function timerSetter(kind: TimerKind): Replacement {
  return (sandbox, [callback, ...args], callOriginal) => {
    // Node throws its usual error.
    if (typeof callback !== 'function') return callOriginal();
    const delay = kind === 'immediate' ? undefined : args.shift();
    const timer: Timer = new Timer(sandbox, kind, () => Reflect.apply(callback, timer, args), delay);
    return timer;
  };
}

/** As in Node, clearTimeout does not cancel an immediate. */
function timerClearer(clearsImmediates: boolean): Replacement {
  return (sandbox, [handle], callOriginal) => {
    const timer = Timer.find(sandbox, handle);
    if (timer === undefined) callOriginal();
    else if (timer._onImmediate === clearsImmediates) timer.close();
  };
}

function replaceTimers(): void {
  for (const owner of [globalThis, timers]) {
    replace(owner, ['setTimeout'], timerSetter('timeout'));
    replace(owner, ['setInterval'], timerSetter('interval'));
    replace(owner, ['setImmediate'], timerSetter('immediate'));
    replace(owner, ['clearTimeout', 'clearInterval'], timerClearer(false));
    replace(owner, ['clearImmediate'], timerClearer(true));
  }
  replace(timerPromises, ['setTimeout'], (sandbox, args) => timerPromise(sandbox, 'timeout', args));
  replace(timerPromises, ['setImmediate'], (sandbox, args) =>
    timerPromise(sandbox, 'immediate', [0, ...args]),
  );
  replace(timerPromises.scheduler, ['yield'], (sandbox) => timerPromise(sandbox, 'immediate', []));
  replace(timerPromises.scheduler, ['wait'], (sandbox, [delay, options]) =>
    timerPromise(sandbox, 'timeout', [delay, undefined, options]),
  );
  replace(AbortSignal, ['timeout'], (sandbox, [delay], callOriginal) =>
    Number.isInteger(delay) && Number(delay) >= 0 ? timeoutSignal(sandbox, delay) : callOriginal(),
  );
}

function replaceClocks(): void {
  const clock: Clock = createClock(startTime - uptimeMs);
  const read = (sandbox: Sandbox): number => (clock.now = startTime + sandbox.readClock());
  const forward = (owner: object | undefined, fake: unknown, names: readonly string[]): void => {
    for (const name of names) {
      replace(owner, [name], (sandbox, args) => {
        read(sandbox);
        return Reflect.apply(Reflect.get(fake as object, name), fake, args);
      });
    }
  };
  forward(Date, clock.Date, ['now']);
  forward(globalThis, clock, ['Date']);
  forward(performance, clock.performance, ['now']);
  forward(process.hrtime, clock.hrtime, ['bigint']);
  forward(process, clock, ['hrtime']);
  const fakeNow = clock.Temporal?.Now ?? {};
  // The fake functions call the real `timeZoneId`, which reads no clock.
  const readers = Object.keys(fakeNow).filter((name) => name !== 'timeZoneId');
  forward(Temporal.Now, fakeNow, readers);
  replace(process, ['uptime'], (sandbox) => (uptimeMs + sandbox.readClock()) / 1000);
  const construct = (original: DateConstructor, args: unknown[], target: Callable): object => {
    const sandbox = args.length === 0 ? activeSandbox() : undefined;
    return Reflect.construct(original, sandbox === undefined ? args : [read(sandbox)], target);
  };
  define(globalThis, 'Date', new Proxy(Date, { construct }));
  define(Date.prototype, 'constructor', Date);
}

/** These start background work, or use a channel that is already open, without creating an asynchronous resource. */
function watchUntrackedWork(): void {
  // Reading these opens them, which must not happen during a run.
  const outputs = new Set<unknown>([process.stdout, process.stderr]);
  // Inside `perform` such a call is allowed, and a resource shows it to the observer of awaits.
  const announce = (self: unknown): void => {
    if (currentWork() !== undefined && !outputs.has(self)) new AsyncResource('SynodCall').emitDestroy();
  };
  const watch = (title: string, owner: object | undefined, names: readonly string[]): void =>
    replace(
      owner,
      names,
      (sandbox, _, callOriginal, self) => {
        if (!outputs.has(self)) sandbox.escape(realWorkText(title, captureStack()));
        return callOriginal();
      },
      announce,
    );
  // A mock of fetch is not real I/O.
  if (/undici/i.test(String(globalThis.fetch))) watch('fetch', globalThis, ['fetch']);
  watch('a timer', Object.getPrototypeOf(timers.setTimeout(() => undefined).close()), ['refresh']);
  // All compression streams inherit from one base class.
  watch('zlib', Object.getPrototypeOf(Object.getPrototypeOf(Reflect.get(zlib, 'Gzip').prototype)), [
    '_transform',
  ]);
  watch('a socket', net.Socket.prototype, ['write', 'end']);
  // `once` calls `on`. So does the constructor of a socket, which a mock may never connect.
  const listening = ['on', 'addListener', 'prependListener'];
  replace(net.Socket.prototype, listening, (sandbox, _, callOriginal, self) => {
    if (!outputs.has(self) && !(self as net.Socket).pending)
      sandbox.escape(realWorkText('a socket', captureStack()));
    return callOriginal();
  });
  watch('a socket', dgram.Socket.prototype, ['send', ...listening]);
  watch('a child process', ChildProcess.prototype, ['kill', ...listening]);
  watch('a worker', Worker.prototype, listening);
  watch('postMessage', MessagePort.prototype, ['postMessage']);
  watch('postMessage', BroadcastChannel.prototype, ['postMessage']);
  watch('Atomics.waitAsync', Atomics, ['waitAsync']);
  replace(Reflect.get(globalThis, 'WebAssembly'), ['compile', 'instantiate'], (sandbox, _, callOriginal) => {
    const compilation = { type: 'WebAssembly', resource: callOriginal() as object, stack: captureStack() };
    sandbox.escape(realWorkText(compilation.type, compilation.stack));
    sandbox.resources.compilations.push(compilation);
    return compilation.resource;
  });
}

const errorTitles = new Map<unknown, string>([
  ['unhandledRejection', 'unhandled rejection'],
  ['uncaughtException', 'uncaught exception'],
]);

function emitUnlessClaimed(emit: Callable, self: unknown, args: unknown[]): unknown {
  const title = errorTitles.get(args[0]);
  if (title === undefined) return Reflect.apply(emit, self, args);
  const sandbox = activeSandbox();
  sandbox?.tasks.fail(title, args[1]);
  const isClaimed =
    sandbox !== undefined || [...RealWork.running].some((work) => work.claims(title, args[1]));
  return isClaimed || Reflect.apply(emit, self, args);
}

function interceptErrors(): void {
  // A listener would not keep the error from the test runner's listeners. Jest gives a test only a copy of `process`.
  const owner: object = runInThisContext('process');
  define(owner, 'emit', new Proxy(Reflect.get(owner, 'emit') as Callable, { apply: emitUnlessClaimed }));
  replace(Promise, ['race'], ({ tasks }, args, callOriginal) =>
    tasks.race(args[0], (entrants) => {
      args[0] = entrants;
      return callOriginal() as Promise<unknown>;
    }),
  );
}
