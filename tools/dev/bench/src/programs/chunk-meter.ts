// Logs the CPU time of each chunk of a parallel search. Every thread loads it, the workers as the search's `module`.
import { getEnvironmentData, isMainThread, setEnvironmentData } from 'node:worker_threads';

/** Imports a module of the compiler's build that the package does not export. */
export async function compilerModule<Module>(path: string): Promise<Module> {
  const url = new URL(`../../../../../packages/checker/compiler/dist/${path}.js`, import.meta.url);
  return (await import(url.href)) as Module;
}

export function threadMs(): number {
  // On Linux, this brings the thread's time up to date. Otherwise it is up to a tick old.
  process.cpuUsage();
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/** In `log.control`: the number of the round, and the number of chunks so far. */
export const field = { round: 0, chunks: 1 } as const;

interface Log {
  readonly control: Int32Array;
  /** The round and the time of each chunk. */
  readonly chunks: Float64Array;
}

if (isMainThread)
  setEnvironmentData('log', {
    control: new Int32Array(new SharedArrayBuffer(8)),
    chunks: new Float64Array(new SharedArrayBuffer(2 ** 26)),
  });
export const log = getEnvironmentData('log') as Log;

/** This thread's time in chunks. */
export const own = { ms: 0 };

interface Tickets {
  take: (this: Tickets, run: (...chunk: unknown[]) => void) => boolean;
  offer: (this: Tickets, plan: unknown) => void;
}

const { prototype } = (await compilerModule<{ Tickets: { prototype: Tickets } }>('search/round')).Tickets;
const { take, offer } = prototype;
prototype.offer = function (plan): void {
  Atomics.add(log.control, field.round, 1);
  offer.call(this, plan);
};
prototype.take = function (run): boolean {
  return take.call(this, (...chunk) => {
    const startedAt = threadMs();
    const at = 2 * Atomics.add(log.control, field.chunks, 1);
    log.chunks[at] = Atomics.load(log.control, field.round);
    run(...chunk);
    own.ms += log.chunks[at + 1] = threadMs() - startedAt;
  });
};

export const load: unknown = (await compilerModule<{ load: unknown }>('load-program')).load;
