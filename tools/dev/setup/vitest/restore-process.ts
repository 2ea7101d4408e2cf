// Test files share a process. This setup file undoes what a file has left behind, so that the next one starts clean.
import { ChildProcess } from 'node:child_process';
import { Server, Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, vi } from 'vitest';

// Vitest evaluates a setup file again for every test file.
const key = Symbol.for('synod.restoreProcess');
const restore = ((globalThis as { [key]?: () => Promise<void> })[key] ??= recordProcess());

afterAll(restore);
// Hooks do not run for a file that fails to load, or whose tests are all skipped.
await restore();

/** Returns a function that restores the present state of the process. */
function recordProcess(): () => Promise<void> {
  const cancelTimers = trackTimers();
  const closeHandles = recordHandles();
  const restoreGlobals = recordGlobals();
  const restoreEnvironment = recordEnvironment();
  const [cwd, argv] = [process.cwd(), [...process.argv]];
  return async () => {
    vi.useRealTimers().restoreAllMocks().unstubAllEnvs().unstubAllGlobals();
    restoreGlobals();
    restoreEnvironment();
    process.chdir(cwd);
    process.argv = [...argv];
    process.exitCode = undefined;
    await closeHandles();
    // Last, because a closed connection may have scheduled a retry.
    cancelTimers();
  };
}

/** Returns a function that cancels the pending timers, except unreferenced ones, which libraries keep for their lifetime. */
function trackTimers(): () => void {
  const timers: WeakRef<NodeJS.Timeout>[] = [];
  for (const name of ['setTimeout', 'setInterval'] as const) {
    const tracked = new Proxy(globalThis[name], {
      apply(start, _, args) {
        const timer = Reflect.apply(start, undefined, args) as NodeJS.Timeout;
        timers.push(new WeakRef(timer));
        return timer;
      },
    });
    Object.assign(globalThis, { [name]: tracked });
  }
  return () => {
    for (const timer of timers.splice(0)) if (timer.deref()?.hasRef()) clearTimeout(timer.deref());
  };
}

/** The documented `getActiveResourcesInfo` returns only the handles' types. */
function activeHandles(): unknown[] {
  return (process as unknown as { _getActiveHandles(): unknown[] })._getActiveHandles();
}

/** Returns a function that ends the child processes, servers and connections that were opened since. */
function recordHandles(): () => Promise<void> {
  const initial = new Set(activeHandles());
  return async () => {
    const leaked = activeHandles().filter((handle) => !initial.has(handle));
    for (const handle of leaked) {
      if (handle instanceof ChildProcess) handle.kill('SIGKILL');
      else if (handle instanceof Server) handle.close();
      // A pipe has no port. It may be this process's standard output.
      else if (handle instanceof Socket && handle.localPort !== undefined) handle.destroy();
    }
    // Sockets emit `close` at the end of a turn of the event loop.
    if (leaked.length > 0) for (let turn = 0; turn < 2; turn++) await nextTurn();
  };
}

/** Vitest, and libraries that are loaded once per process, keep their state under symbols or names with underscores. */
function globalNames(): string[] {
  return Object.getOwnPropertyNames(globalThis).filter((name) => !name.startsWith('__'));
}

function recordGlobals(): () => void {
  const initial = Object.fromEntries(
    globalNames().map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name) ?? {}]),
  );
  return () => {
    for (const name of globalNames())
      if (!Object.hasOwn(initial, name)) Reflect.deleteProperty(globalThis, name);
    for (const [name, property] of Object.entries(initial)) {
      const current = Object.getOwnPropertyDescriptor(globalThis, name) ?? {};
      // Node replaces the getter of a lazily loaded global with its value; restoring the getter is harmless.
      if (!Object.is(current.value, property.value) || current.get !== property.get)
        Object.defineProperty(globalThis, name, property);
    }
  };
}

function recordEnvironment(): () => void {
  const { env } = process;
  const initial = { ...env };
  return () => {
    process.env = env;
    for (const name of Object.keys({ ...initial, ...env })) {
      // Vitest sets its own variables for each file.
      if (name.startsWith('VITEST')) continue;
      if (initial[name] === undefined) delete env[name];
      else if (env[name] !== initial[name]) env[name] = initial[name];
    }
  };
}
