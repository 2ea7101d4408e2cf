import { RecorderError } from './errors.js';

/** Maps each process name to its logical time: how many of that process's events are in the causal past. */
export type VectorClock = Readonly<Record<string, number>>;

/** Whether a process name is valid. `__proto__` is not safe as an object key. */
function isProcessName(name: string): boolean {
  return name !== '' && name !== '__proto__';
}

/**
 * Whether a value is a vector clock: an object that maps process names to non-negative integers. Check every clock from
 * an untrusted source.
 */
export function isVectorClock(value: unknown): value is VectorClock {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.entries(value).every(
    ([name, entry]) => isProcessName(name) && Number.isSafeInteger(entry) && (entry as number) >= 0,
  );
}

/** The mutable vector clock of a process. It only increases. */
export interface ProcessClock {
  /** Increments this process's own entry. */
  tick(): void;
  /** Merges the clock of another process. */
  merge(clock: VectorClock): void;
  now(): VectorClock;
}

export function createProcessClock(process: string, start: VectorClock = {}): ProcessClock {
  if (!isProcessName(process)) {
    throw new RecorderError('process', `invalid process name ${JSON.stringify(process)}.`);
  }
  // An object, because every event copies the clock, and copying a Map takes as long as serializing the event.
  const latest: Record<string, number> = { ...start };
  const timeOf = (name: string): number => (Object.hasOwn(latest, name) ? (latest[name] as number) : 0);
  return {
    tick: () => void (latest[process] = timeOf(process) + 1),
    merge(clock) {
      if (!isVectorClock(clock)) {
        const message =
          'received a message with an invalid vector clock; validate incoming clocks with isVectorClock.';
        throw new RecorderError('clock', message);
      }
      for (const name of Object.keys(clock)) {
        const count = clock[name] as number;
        if (count > timeOf(name)) latest[name] = count;
      }
    },
    now: () => ({ ...latest }),
  };
}
